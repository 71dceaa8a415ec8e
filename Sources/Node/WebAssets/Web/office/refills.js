// Turns reorder suggestions into drafts; the twin of `ReorderDrafts` in the command line.

/** @typedef {{ from?: string, supplier?: string }} Source */
/** @typedef {Source & { location: string, lines: { sku: string, quantity: number }[] }} Draft */

/**
 * Returns one draft for each pair of a source and a location.
 * @param {API.ReorderSuggestion[]} rows
 * @param {(source: Source) => boolean} isAllowed
 * @returns {Draft[]}
 */
export function draftsOf(rows, isAllowed) {
  /** @type {Map<string, Draft>} */
  const drafts = new Map();
  for (const { sku, location, transfers, purchase, supplier } of rows) {
    const refills = purchase && supplier ? [...transfers, { supplier, quantity: purchase }] : transfers;
    for (const { quantity, ...source } of refills) {
      if (!isAllowed(source)) continue;
      const key = JSON.stringify([source, location]);
      const draft = drafts.get(key) ?? { ...source, location, lines: [] };
      draft.lines.push({ sku, quantity });
      drafts.set(key, draft);
    }
  }
  return [...drafts.values()];
}
