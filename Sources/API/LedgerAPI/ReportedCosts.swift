import Ledger

/// The figures of a report's row, which start at zero.
package protocol ReportedCosts: Equatable, Sendable {
    init()
}

extension StockWorth: ReportedCosts {}
extension CostFigures: ReportedCosts {}
