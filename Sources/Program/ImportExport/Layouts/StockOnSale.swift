import ProcessSupport
import Tabular

/// The opening stock in a row of another system's export, which is only what that system has on sale.
struct StockOnSale {
    private(set) var lines: [(store: TableCell, quantity: TableCell)] = []
    private(set) var omissions: [Omission: Int] = [:]

    init(
        _ row: TableRow,
        _ variant: ExportProducts.Variant,
        _ export: ExportColumns
    ) throws(Rejection) {
        guard !variant.isUntracked else {
            omissions[.untracked] = 1
            return
        }
        var levels = export.storeQuantities.map { (TableCell($0.store), $0.indexes) }
        if levels.isEmpty { levels = [(row.cell(export[.location]), export.all(.quantity))] }
        for (store, indexes) in levels {
            guard var quantity = export.numbers(row, indexes).first else { continue }
            let sells = export.storeSells.first { $0.store == store.text }?.indexes.first
            let isOffSale =
                variant.isDraft || export.row(row, is: .outOfStock)
                || row.text(sells).uppercased() == "N"
            if isOffSale {
                if !NumberText.isZero(quantity.text) { omissions[.drafts, default: 0] += 1 }
                continue
            }
            let withheld = try Self.withheld(row, export)
            if withheld > 0 {
                omissions[.withheld, default: 0] += withheld
                quantity = TableCell("\(try Self.whole(quantity) - withheld)")
            }
            lines.append((store, quantity))
        }
    }

    /// Returns the units on hand that are not for sale, by whichever of the row's columns give the most.
    private static func withheld(_ row: TableRow, _ export: ExportColumns) throws(Rejection) -> Int
    {
        var sum = 0
        for cell in export.numbers(row, export.all(.withheld)) where !NumberText.isZero(cell.text) {
            sum += try whole(cell)
        }
        // A correction of the units on hand comes first, but the available ones belong to the exported number.
        guard let available = export.numbers(row, export.all(.available)).first,
            let onHand = export.numbers(row, [export.all(.quantity).min()].compactMap(\.self))
                .first,
            onHand.text != available.text
        else { return sum }
        return max(sum, try whole(onHand) - whole(available))
    }

    /// Parses a number from which units are deducted, before the file's decimal separator is known.
    private static func whole(_ cell: TableCell) throws(Rejection) -> Int {
        let digits = cell.text.hasSuffix(".0") ? cell.text.dropLast(2) : cell.text[...]
        guard cell.problem == nil, let number = Int32(digits) else {
            throw Rejection(
                .invalidQuantity,
                """
                '\(Printable.shortened(cell.text))' must be a whole number without separators, so that committed \
                and unavailable units can be deducted
                """
            )
        }
        return Int(number)
    }

    /// Refuses stock that a system keeps for all variants of a product together, which no single item can take.
    static func refuseShared(_ row: TableRow, _ export: ExportColumns) throws(Rejection) {
        let quantity = row.text(export[.quantity])
        guard export.system.groupsHoldStock, quantity.contains(where: { "1"..."9" ~= $0 }) else {
            return
        }
        throw Rejection(
            .invalidQuantity,
            """
            the stock of \(Printable.shortened(quantity)) is shared by all variants of \
            '\(Printable.shortened(row.text(export[.title])))': count each variant, and import those numbers
            """
        )
    }
}

extension ExportColumns {
    /// Returns the cells at these positions, except those that stand for no price or no quantity.
    func numbers(_ row: TableRow, _ indexes: [Int]) -> [TableCell] {
        indexes.map { row.cell($0) }.filter {
            $0.problem != nil || !$0.text.isEmpty && !system.noNumber.contains($0.text.lowercased())
        }
    }
}
