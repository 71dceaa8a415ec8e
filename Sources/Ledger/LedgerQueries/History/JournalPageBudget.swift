package import Ledger

/// Limits a page of history or changes by its number of rows and by its number of lines.
///
/// By default, gRPC clients refuse messages over 4 MiB, and would request a refused page again forever.
package struct JournalPageBudget {
    /// The maximum number of lines per page; with the longest names, a line and its movement take about 500 bytes.
    private static let linesMax = 4_096

    private var rows: Int
    private var lines = linesMax

    package init(rows: Int) { self.rows = rows }

    package var isFull: Bool { rows <= 0 || lines <= 0 }

    package mutating func take(_ row: JournalRow) {
        rows -= 1
        lines -= max(row.movements.count, row.outcome?.lineCount ?? 0)
    }
}

extension Outcome {
    /// The number of lines in the outcome, which can exceed the row's number of movements.
    fileprivate var lineCount: Int {
        switch self {
        case .levels(let levels): levels.count
        case .counted(let applied, let outdated): applied.count + outdated.count
        case .sale(let sale): sale.lines.count
        case .transfer(let transfer): transfer.lines.count
        case .allotments(_, let allotments): allotments.count
        // An attribute can be as large as two lines.
        case .offer(let offer): 2 * offer.attributes.count
        case .reservation(let reservation): reservation.lines.count
        case .refused(.insufficientStock(let shortages)): shortages.count
        case .erased(let orders): orders.count
        case .batch(let outcomes): outcomes.reduce(0) { $0 + $1.lineCount }
        case .purchaseOrder(let order): order.lines.count + order.invoices.count
        case .version, .supplier, .store, .facts, .done, .refused: 0
        }
    }
}
