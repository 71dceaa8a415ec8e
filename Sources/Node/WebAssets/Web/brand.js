// A node with --storefront serves the shop's own settings in place of this file.
export const brand = {};
