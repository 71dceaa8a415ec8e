// The shop's settings, with what holds where it says nothing.
import { brand } from "../brand.js";
import { replaceTexts } from "./text.js";

export const settings = { name: "Estoque", logo: null, imageHosts: [], fromFile: [], storefront: null, category: "category", filters: null, delivery: true, paymentUrl: null, ...brand };

replaceTexts(brand.texts ?? {});

export function entitle(title) { document.title = title ? `${title} · ${settings.name}` : settings.name; }
