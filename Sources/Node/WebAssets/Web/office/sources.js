// Says why the stock of a store that is read from its own database may be wrong.
import { t } from "../shared/text.js";

/**
 * Returns a sentence for each fault that the store's connector reports.
 * @param {API.SourceHealth} health
 * @returns {string[]}
 */
export const sourceFaults = ({ halted, quarantinedRows, differingItems, silentTables }) => [
  halted && t("sourceHalted"),
  quarantinedRows > 0 && t("sourceQuarantined", { count: quarantinedRows }),
  differingItems > 0 && t("sourceDiffering", { count: differingItems }),
  silentTables.length > 0 && t("sourceSilentTables", { tables: silentTables.join(", ") }),
].filter(Boolean);
