// The shop's settings, with what holds where it says nothing.
import { brand } from "../brand.js";
import { words } from "../words.js";

export const settings = { name: "Estoque", imageHosts: [], category: "category", filters: null, delivery: true, paymentUrl: null, ...brand };

for (const [language, texts] of Object.entries(brand.texts ?? {})) Object.assign(words[language], texts);

export function entitle(title) { document.title = title ? `${title} · ${settings.name}` : settings.name; }
