import CLIOutput
import Ledger
import LedgerClient

/// Journal rows that a node has dropped, although an import needs them to recognize a delivery.
///
/// A retention together with `--volumes-days` can keep fewer days than `DeliveryName.lookback`. A line that the journal
/// doesn't have may then have been imported all the same.
struct HistoryGap: Sendable {
    /// The time of the oldest row that is left, or nil if no row is left.
    private var end: LogTime?

    /// Returns the gap, or nil if the node has every row since a time.
    static func find(
        since time: LogTime,
        _ reader: some LedgerReader,
        from position: Position
    ) async throws(EstoqueError) -> HistoryGap? {
        // Rows are dropped oldest first, so the journal's first row or any older row proves that none is missing.
        let first = try await reader.firstRow(since: time, from: position)
        if first?.sequence == 1 { return nil }
        if try await reader.hasRow(before: time, from: position) { return nil }
        // An empty journal belongs to a new ledger, unless a dropped row has created a location.
        if first == nil, try await reader.locations(from: position).isEmpty { return nil }
        return HistoryGap(end: first?.time)
    }

    /// The cause and the remedy, for the person who imports.
    var message: String {
        "this node has dropped its journal\(end.map { " before \($0.text)" } ?? ""), so it can't "
            + "tell whether this delivery was imported before that. If it wasn't, add "
            + "--accept-short-history. To avoid this question, keep 60 days of history (estoque "
            + "retention keep, node start --volumes-days)"
    }
}
