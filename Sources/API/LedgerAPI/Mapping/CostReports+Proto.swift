package import Ledger
import SwiftProtobuf

extension ProtoCostSubject {
    fileprivate init(_ row: CostRow<some Any>) {
        self.init()
        day = row.day?.description ?? ""
        (group, sku, title) = (row.group, row.sku?.text ?? "", row.title)
        (locationID, locationName) = (row.location?.text ?? "", row.name)
        (unit, decimals) = (row.measure.unit, Int32(row.measure.decimals))
    }

    fileprivate func row<Figures>(_ figures: Figures) -> CostRow<Figures> {
        var row = CostRow(figures)
        row.day = CalendarDate(day)
        (row.group, row.sku, row.title) = (group, SKU(sku), title)
        (row.location, row.name) = (LocationID(locationID), locationName)
        row.measure = Measure(unit: unit, decimals: max(0, min(Int(decimals), Measure.decimalsMax)))
        return row
    }
}

extension ProtoStockWorth {
    package init(row: CostRow<StockWorth>) {
        self.init(row.figures)
        subject = ProtoCostSubject(row)
    }

    package var row: CostRow<StockWorth> { subject.row(StockWorth(self)) }
}

extension ProtoCostFigures {
    package init(row: CostRow<CostFigures>) {
        self.init(row.figures)
        subject = ProtoCostSubject(row)
    }

    package var row: CostRow<CostFigures> { subject.row(CostFigures(self)) }
}
