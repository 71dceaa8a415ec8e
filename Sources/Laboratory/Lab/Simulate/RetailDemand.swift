import ImportExport
import Ledger
import ProcessSupport
import Simulation
import Tabular

/// Converts the lines of an Online Retail file into customer demand for the simulation studies.
///
/// A hash of the invoice number makes two in five invoices online orders, and the rest are bought at the store.
/// Cancellations and corrections are left out, as are wholesale lines of more than a hundred units.
struct RetailDemand {
    private static let onlineOfHundred: UInt64 = 40
    private static let quantityMax: Quantity = 100

    private let invoice: Int
    private let sku: Int
    private let quantity: Int
    private let date: Int
    private let price: Int

    /// Reads all demand from a file.
    static func read(_ file: RetailFile) throws -> [Demand] {
        var demands: [Demand] = []
        try forEach(in: file) { demand, _ in demands.append(demand) }
        guard !demands.isEmpty else { throw CommandFailure("no orders in \(file.path)") }
        return demands
    }

    /// Returns the demand for each of the goods in the order of their SKUs, with their median price.
    static func goods(in file: RetailFile) throws -> [(price: Double, demands: [Demand])] {
        var found: [SKU: (prices: [Double], demands: [Demand])] = [:]
        try forEach(in: file) { demand, price in
            // Postage and fees have codes that begin with a letter, and stock corrections have no price.
            guard demand.sku.text.first?.isNumber == true, let price = Double(price),
                price > 0, price < 1e9
            else { return }
            found[demand.sku, default: ([], [])].demands.append(demand)
            found[demand.sku]?.prices.append(price)
        }
        return found.sorted { $0.key.text < $1.key.text }.map { _, item in
            (item.prices.sorted()[item.prices.count / 2], item.demands)
        }
    }

    /// Calls `body` with each line's demand and the text of its unit price.
    static func forEach(in file: RetailFile, _ body: (Demand, String) -> Void) throws {
        do {
            try parse(file, body)
        } catch let error as ByteSourceError {
            throw CommandFailure(error.description)
        } catch let error as FileError {
            throw CommandFailure(error.description)
        }
    }

    private static func parse(_ file: RetailFile, _ body: (Demand, String) -> Void) throws {
        var reader = try file.reader()
        var record = TableRow()
        var columns: RetailDemand?
        while try reader.next(&record) {
            guard !record.isBlank else { continue }
            if let columns {
                guard let demand = columns.demand(of: record) else { continue }
                body(demand, record.count > columns.price ? record.trimmed(columns.price) : "")
            } else {
                let header = try OnlineRetailRows.header(record)
                columns = RetailDemand(
                    invoice: header.required("InvoiceNo"),
                    sku: header.required("StockCode"),
                    quantity: header.required("Quantity"),
                    date: header.required("InvoiceDate"),
                    price: header.required("UnitPrice")
                )
            }
        }
    }

    private func demand(of record: TableRow) -> Demand? {
        guard record.count > max(max(invoice, sku), max(quantity, date)) else { return nil }
        let number = record.trimmed(invoice)
        guard !number.hasPrefix("C"), let item = SKU(record.trimmed(sku)),
            let units = Quantity(record.trimmed(quantity)),
            (1...Self.quantityMax).contains(units),
            let seconds = Self.seconds(record.trimmed(date))
        else { return nil }
        let hash = Self.hash(number)
        let isOnline = hash % 100 < Self.onlineOfHundred
        return Demand(
            time: seconds,
            sku: item,
            quantity: units,
            channel: isOnline ? .online : .store,
            invoice: hash
        )
    }

    /// Parses a time like `2010-12-01 08:26:00` as UTC, into seconds since 1970.
    private static func seconds(_ text: String) -> Int64? {
        let fields = text.split(whereSeparator: { "-: ".contains($0) }).map { Int64($0) }
        guard fields.count == 6, let year = fields[0], let month = fields[1], let day = fields[2],
            let hour = fields[3], let minute = fields[4], let second = fields[5],
            (1970...9999).contains(year), (1...12).contains(month), (1...31).contains(day)
        else { return nil }
        // Count years from March, so that the leap day comes last.
        let shifted = month < 3 ? year - 1 : year
        let days =
            365 * shifted + shifted / 4 - shifted / 100 + shifted / 400
            + (153 * (month < 3 ? month + 9 : month - 3) + 2) / 5 + day - 719_469
        return ((days * 24 + hour) * 60 + minute) * 60 + second
    }

    /// Hashes with FNV-1a, which unlike the standard library's `Hasher` gives the same result in every run.
    private static func hash(_ text: String) -> UInt64 {
        text.utf8.reduce(0xCBF2_9CE4_8422_2325) { ($0 ^ UInt64($1)) &* 0x100_0000_01B3 } >> 17
    }
}
