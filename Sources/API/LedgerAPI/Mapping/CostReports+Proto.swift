package import Ledger
import SwiftProtobuf

extension ServicePath {
    package static let getStockValue = "/estoque.v1.CostService/GetStockValue"
    package static let getCosts = "/estoque.v1.CostService/GetCosts"
}

extension ProtoCostSubject {
    fileprivate init(_ row: CostRow<some Any>) {
        self.init()
        day = row.day?.description ?? ""
        (sku, title) = (row.sku?.text ?? "", row.title)
        (locationID, locationName) = (row.location?.text ?? "", row.name)
        (unit, decimals) = (row.measure.unit, Int32(row.measure.decimals))
    }

    fileprivate func row<Figures>(_ figures: Figures) -> CostRow<Figures> {
        var row = CostRow(figures)
        row.day = CalendarDate(day)
        (row.sku, row.title) = (SKU(sku), title)
        (row.location, row.name) = (LocationID(locationID), locationName)
        row.measure = Measure(unit: unit, decimals: max(0, min(Int(decimals), Measure.decimalsMax)))
        return row
    }
}

extension ProtoStockWorth {
    package init(_ worth: StockWorth) {
        self.init()
        (onHand, uncostedUnits, uncostedLevels) = (
            worth.onHand, worth.uncostedUnits, worth.uncostedLevels
        )
        (value, inTransit) = (worth.value, worth.inTransit)
    }

    package init(row: CostRow<StockWorth>) {
        self.init(row.figures)
        subject = ProtoCostSubject(row)
    }

    package var row: CostRow<StockWorth> {
        var worth = StockWorth()
        (worth.onHand, worth.uncostedUnits, worth.uncostedLevels) = (
            onHand, uncostedUnits, uncostedLevels
        )
        (worth.value, worth.inTransit) = (value, inTransit)
        return subject.row(worth)
    }
}

extension ProtoCostFigures {
    package init(_ sums: CostFigures) {
        self.init()
        (opening, purchases, transfers) = (sums.opening, sums.purchases, sums.transfers)
        (costOfSales, differences) = (sums.costOfSales, sums.differences)
        (writeOffs, adjustments, lostInTransit) = (
            sums.writeOffs, sums.adjustments, sums.lostInTransit
        )
        (revenue, uncostedRevenue, unpricedCost) = (
            sums.revenue, sums.uncostedRevenue, sums.unpricedCost
        )
    }

    package init(row: CostRow<CostFigures>) {
        self.init(row.figures)
        subject = ProtoCostSubject(row)
    }

    package var row: CostRow<CostFigures> {
        var sums = CostFigures()
        (sums.opening, sums.purchases, sums.transfers) = (opening, purchases, transfers)
        (sums.costOfSales, sums.differences) = (costOfSales, differences)
        (sums.writeOffs, sums.adjustments, sums.lostInTransit) = (
            writeOffs, adjustments, lostInTransit
        )
        (sums.revenue, sums.uncostedRevenue, sums.unpricedCost) = (
            revenue, uncostedRevenue, unpricedCost
        )
        return subject.row(sums)
    }
}
