// The description's examples, with the names of things that this cluster has.
import { uuid } from "../shared/api.js";

/** What the reader may not see, or what isn't there, leaves an example as it is written. */
const read = (path) => fetch(path, { cache: "no-store" }).then((answer) => (answer.ok ? answer.json() : {})).catch(() => ({}));
/** The holds that are taken here can be changed here. */
const cart = uuid();
let description;

/**
 * Finds an item in stock and its location, for a reader who may not see the history.
 * @returns {Promise<{sku: string, location: string} | undefined>}
 */
async function onSale() {
  const { items = [] } = await read("/v1/items?sort=newest&page_size=20");
  if (!items.length) return undefined;
  const { items: shown = [] } = await read(`/v1/availability?${new URLSearchParams(items.map(({ sku }) => ["sku", sku]))}`);
  const sku = shown.find((one) => one.available > 0)?.sku;
  if (!sku) return undefined;
  const { locations = [] } = await read(`/v1/items/${encodeURIComponent(sku)}/locations`);
  return { sku, location: locations.find((one) => one.status !== "OUT_OF_STOCK")?.location };
}

async function realNames() {
  const [{ items = [] }, { locations = [] }, { entries = [] }, { stores = [] }] = await Promise.all(
    ["items", "locations", "movements", "stores"].map((name) => read(`/v1/${name}?page_size=100`)));
  const newest = (kind) => entries.find((entry) => entry[kind])?.[kind];
  const stocked = entries.flatMap((entry) => entry.movements).find((movement) => movement.after.onHand > 0) ?? await onSale();
  const sku = stocked?.sku ?? items[0]?.sku ?? "earl-grey";
  const location = stocked?.location ?? locations[0]?.location ?? "lisbon";
  return {
    sku, location, from: location, to: locations.find((one) => one.location !== location)?.location, title: items[0]?.title,
    other: items.find((one) => one.sku !== sku)?.sku ?? sku, store: stores[0]?.location, offer: newest("offer"),
    order: entries.find((entry) => entry.reservation?.order)?.reservation.order,
    sale: newest("sale")?.sale, transfer: newest("transfer")?.transfer, reservation: newest("reservation")?.reservation,
  };
}

function target(example, names) {
  const { sku, location } = (example.startsWith("/v1/offers") && names.offer) || names;
  const real = new Map(Object.entries({
    "earl-grey": sku, oolong: names.other, "earl%20gr": names.title, lisbon: (example.startsWith("/v1/stores") && names.store) || location,
    W1042: names.order, "receipt-881": names.sale, "t-1": names.transfer, "2c80e766-d348-43e6-847c-fe45112c746e": names.reservation,
  }));
  return example.replace(/[^/?&=:]+/g, (word) => (real.get(word) ? encodeURIComponent(real.get(word)) : word));
}

/** The least that a schema asks for. */
function sample(schema, name, known, schemas) {
  if (known[name] !== undefined) return known[name];
  if (schema.$ref) return sample(schemas[schema.$ref.split("/").at(-1)], name, known, schemas);
  if (schema.items) return [sample(schema.items, name.slice(0, -1), known, schemas)];
  if (schema.properties) return Object.fromEntries(schema.required.map((key) => [key, sample(schema.properties[key], key, known, schemas)]));
  return schema.enum?.[0] ?? (schema.format === "uuid" ? uuid() : schema.type === "integer" ? 1 : "example");
}

/** What a body needs beyond that; nothing of the catalogue is replaced by an example. */
const additions = (names) => ({
  AdjustmentRequest: { reason: "example" },
  StockRequest: { reason: "example" },
  ReturnRequest: { sale: names.sale ?? "receipt-881" },
  PaidOrderRequest: { number: uuid() },
  // Sent as they are, these examples erase nobody and let no order expire.
  CustomerRequest: { contact: "nobody@example.com" },
  OrderPolicy: { unpaidMinutes: 0, recipientDays: 0 },
  Settings: { currency: "EUR" },
  GrantRequest: { role: "reader" },
  StockPolicyRequest: { safetyStock: 0 },
  BatchRequest: { writes: [{ path: "/v1/items:upsert", body: { sku: "example-item", title: "Example" } }] },
  TransferRequest: { transfer: uuid() },
  ItemRequest: { sku: "example-item", title: "Example" },
  LocationRequest: { location: "example-shop", name: "Example" },
  RenameItemRequest: { sku: "example-item", newSku: "example-item-2" },
  ChangeUnitRequest: { sku: "example-item", unit: "kg" },
  // No purchase order has this number, so that these examples change no real delivery.
  ReversalRequest: { order: "PO999999" },
  CostCorrectionRequest: { order: "PO999999", currency: "EUR" },
});

/** The target and, by the name of its schema, the body of a request. */
export async function example(written, schema) {
  if (!description?.components) description = await read("/openapi.json");
  const names = await realNames();
  const schemas = description.components?.schemas;
  const known = { ...names, cart, token: "", price: { amount: 990, currency: "EUR" } };
  const body = schemas?.[schema] ? { ...sample(schemas[schema], "", known, schemas), ...additions(names)[schema] } : {};
  return { path: target(written, names), body: JSON.stringify(body, null, 2) };
}
