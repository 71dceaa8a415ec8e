import Ledger

/// The health of a store's source, on its way to the ledger.
struct SourceHealthReport: Sendable {
    /// The reader's last report, or nil if there has been none.
    var current: SourceHealth?
    /// The health in the last submission.
    var sent: SourceHealth?
    /// The health that the ledger is known to have.
    var acknowledged: SourceHealth?
}
