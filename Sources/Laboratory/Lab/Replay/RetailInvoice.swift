import ImportExport
import Ledger

/// An invoice of the Online Retail data set, with its ordered, returned and corrected quantities.
struct RetailInvoice: Equatable, Sendable {
    var number: Reference
    var location: LocationID
    /// The customer's id, or an empty string if the file has none.
    var customer: String
    /// The number of lines that the invoice has in the file.
    var lineCount = 0
    /// The ordered quantities, merged by item.
    var ordered = RetailQuantities()
    /// The returned quantities, from the negative lines of a cancellation.
    var returned = RetailQuantities()
    /// The written-off quantities, from the negative lines of an invoice that is not a cancellation.
    var corrected = RetailQuantities()

    init(_ line: OnlineRetailRows.Line) {
        number = line.invoice
        location = line.location
        customer = line.customer
        add(line)
    }

    /// Returns whether a line belongs to this invoice.
    func holds(_ line: OnlineRetailRows.Line) -> Bool {
        line.invoice == number && line.location == location
    }

    mutating func add(_ line: OnlineRetailRows.Line) {
        lineCount += 1
        if line.quantity > 0 {
            ordered.add(line.sku, line.quantity)
        } else if line.isCancellation {
            returned.add(line.sku, -line.quantity)
        } else {
            corrected.add(line.sku, -line.quantity)
        }
    }
}

/// Quantities by item, in the order in which the items first appeared.
struct RetailQuantities: Equatable, Sendable {
    private(set) var lines: [(sku: SKU, quantity: Quantity)] = []
    private var indexes: [SKU: Int] = [:]

    var isEmpty: Bool { lines.isEmpty }

    mutating func add(_ sku: SKU, _ quantity: Quantity) {
        if let index = indexes[sku] {
            lines[index].quantity += quantity
        } else {
            indexes[sku] = lines.count
            lines.append((sku, quantity))
        }
    }

    static func == (left: Self, right: Self) -> Bool {
        left.lines.elementsEqual(right.lines, by: ==)
    }

    /// Returns the lines in chunks that each fit one command, with each quantity multiplied by `sign`.
    func stockLines(at location: LocationID, sign: Quantity = 1) -> [[StockLine]] {
        lines.chunks(of: LedgerLimits.linesMax).map { part in
            part.map { StockLine(sku: $0.sku, location: location, quantity: sign * $0.quantity) }
        }
    }
}
