import Ledger

/// Computes the stock needed to cover a file's orders and corrections, in whole boxes for each item and location.
struct RetailCover: Sendable {
    /// How many units come in a box.
    static let unitsPerBox: Quantity = 100

    private struct Key: Hashable {
        var location: LocationID
        var sku: SKU
    }

    private var needs: [Key: Quantity] = [:]

    mutating func add(_ invoice: RetailInvoice) {
        for (sku, quantity) in invoice.ordered.lines + invoice.corrected.lines {
            needs[Key(location: invoice.location, sku: sku), default: 0] += quantity
        }
    }

    /// The `Receive` commands for that stock, sorted by location and item, each with as many lines as are allowed.
    var receipts: [Receive] {
        let lines = needs.sorted {
            ($0.key.location, $0.key.sku) < ($1.key.location, $1.key.sku)
        }.map { level, need in
            StockLine(sku: level.sku, location: level.location, quantity: Self.boxed(need))
        }
        return lines.chunks(of: LedgerLimits.linesMax).map { Receive(lines: Array($0)) }
    }

    private static func boxed(_ need: Quantity) -> Quantity {
        (need + unitsPerBox - 1) / unitsPerBox * unitsPerBox
    }
}
