import CLIOutput
import Ledger
import LedgerClient

/// A period of the journal that a node has deleted, although an import needs it to detect a repeated delivery.
///
/// Retention together with `--volumes-days` can keep fewer days than `DeliveryName.lookback`. A line that is missing
/// from the journal may then still have been imported before.
struct HistoryGap: Sendable {
    /// The time of the oldest journal row that is left, or nil if no row is left.
    private var end: LogTime?

    /// Returns the gap, or nil if the node has every journal row since `time`.
    static func find(
        since time: LogTime,
        _ reader: some LedgerReader,
        from position: Position
    ) async throws(EstoqueError) -> HistoryGap? {
        // Rows are dropped oldest first, so nothing is missing if row 1, or any row older than `time`, still exists.
        let first = try await reader.firstRow(since: time, from: position)
        if first?.sequence == 1 { return nil }
        if try await reader.hasRow(before: time, from: position) { return nil }
        // An empty journal means a new ledger, unless there are locations, whose rows must have been dropped.
        if first == nil, try await reader.locations(from: position).isEmpty { return nil }
        return HistoryGap(end: first?.time)
    }

    /// The cause and the remedy, for the person who imports.
    var message: String {
        """
        this node has dropped its journal\(end.map { " before \($0.text)" } ?? ""), so it can't check whether this \
        delivery was imported earlier. If you know that it wasn't, add --accept-short-history. To avoid this error, \
        keep at least 60 days of history (estoque retention keep, node start --volumes-days)
        """
    }
}
