/// Why an item is on a store's count list.
///
/// Counts name their reason in the journal, so a raw value never changes.
public enum CountReason: String, CaseIterable, Sendable {
    /// Staff couldn't find an order's goods, and the rest is off sale until it is counted.
    case notFound = "NOT_FOUND"
    /// More was sold than the ledger had.
    case negative = "NEGATIVE"
    /// A count found too little just before a sale, whose customer may already have been carrying the goods.
    case soldAfterCount = "SOLD_AFTER_COUNT"
    /// The item was drawn by lot. Only these counts say how accurate the whole store is.
    case random = "RANDOM"
    /// The item has stock, and has not sold for much longer than usual.
    case stoppedSelling = "STOPPED_SELLING"
    /// One order could take all the units that are offered online.
    case lastUnits = "LAST_UNITS"
    /// Much of the item has been handled or kept since its last count, by value.
    case value = "VALUE"
}
