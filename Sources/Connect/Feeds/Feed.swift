import CLIOutput
import JSON
import Ledger
package import LedgerClient

/// A list of the chain's stock, in the format of one kind of reader.
package enum Feed: String, CaseIterable, Sendable {
    /// Google's local inventory feed, as tab-separated text.
    case localInventory = "local-inventory"
    /// One JSON object on each line.
    case stock

    /// The maximum length of Google's `id`, which is less than that of a SKU.
    private static let googleIDLengthMax = 50

    /// The last part of the feed's URL.
    var fileName: String { self == .stock ? "stock.jsonl" : "local-inventory.tsv" }

    var contentType: String {
        self == .stock ? "application/jsonl" : "text/tab-separated-values; charset=utf-8"
    }

    /// Passes the feed's text to `write` in chunks, and returns the number of rows that its format can't hold.
    package func write(
        from client: EstoqueClient,
        to write: (String) async throws -> Void
    ) async throws -> Int {
        try await self.write(StockList(client: client), to: write)
    }

    func write(_ list: StockList, to write: (String) async throws -> Void) async throws -> Int {
        if self == .localInventory {
            try await write("store_code\tid\tavailability\tquantity\tprice\n")
        }
        var leftOut = 0
        try await list.read { all in
            let rows = all.filter { includes($0.location) }
            let lines = rows.compactMap { line($0, at: list.position) }
            leftOut += rows.count - lines.count
            if !lines.isEmpty { try await write(lines.joined()) }
        }
        return leftOut
    }

    /// Google lists what a visitor finds in a store, whether or not that store also sells online.
    private func includes(_ location: Location) -> Bool {
        self == .stock ? location.sellsOnline : location.kind == .store
    }

    /// Returns a row's line, or nil if the format can't hold the row.
    private func line(_ row: StockListRow, at position: Position) -> String? {
        switch self {
        case .stock:
            let json: JSONValue = [
                "sku": .string(row.sku.text), "location": .string(row.location.id.text),
                "available": row.measure.json(row.stock.available),
                "connected": .bool(row.stock.isConnected), "price": row.price?.json ?? .null,
                "position": .number(position.rawValue),
            ]
            let alias: JSONValue = row.aliasOf.map { ["aliasOf": .string($0.text)] } ?? [:]
            return (json + row.measure.members + alias).rendered + "\n"
        case .localInventory:
            guard row.sku.text.count <= Self.googleIDLengthMax else { return nil }
            var stock = row.stock
            stock.isOffered = row.location.state == .active
            // Google's quantity is a whole number, and the price is for one whole unit.
            let units = stock.available / row.measure.one
            let availability =
                switch units {
                case 3...: "in_stock"
                case 1...2: "limited_availability"
                default: "out_of_stock"
                }
            let price = row.price?.text
            let cells = [
                row.location.id.text, row.sku.text, availability, "\(units)", price ?? "",
            ]
            return cells.map(Self.quotedIfNeeded).joined(separator: "\t") + "\n"
        }
    }

    /// Identifiers can't have tabs or line breaks, but a reader would take a bare quote for the start of a quoted cell.
    private static func quotedIfNeeded(_ cell: String) -> String {
        cell.contains("\"") ? "\"\(cell.replacing("\"", with: "\"\""))\"" : cell
    }
}
