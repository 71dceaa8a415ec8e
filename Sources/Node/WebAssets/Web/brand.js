// A node serves the shop's own name, logo and settings in place of this file, once there are any.
export const brand = {};
