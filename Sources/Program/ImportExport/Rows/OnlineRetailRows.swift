import CLIOutput
package import Ledger
package import ProcessSupport
package import Tabular

/// Maps the order lines of the Online Retail data set (Chen, 2015; https://doi.org/10.24432/C5BW33).
///
/// A positive quantity becomes a receipt at the location of the line's country, and a negative one an adjustment there.
/// The invoice is the document.
package struct OnlineRetailRows: RowMapping {
    /// One parsed order line.
    package struct Line: Equatable, Sendable {
        package var sku: SKU
        package var description: String
        package var quantity: Quantity
        package var invoice: Reference
        /// The customer's id, which many lines leave empty.
        package var customer: String
        /// The unit price, or nil if it is zero, negative or has fractions of a penny.
        var price: Money?
        var country: String
        package var location: LocationID

        /// Whether the line is a cancellation, whose invoice number starts with C.
        package var isCancellation: Bool { invoice.text.hasPrefix("C") }
    }

    package static let kind = "online-retail"
    package static let columns = [
        "InvoiceNo", "StockCode", "Description", "Quantity", "InvoiceDate", "UnitPrice",
        "CustomerID", "Country",
    ].map { TableColumn(name: $0) }

    /// UnitPrice is in pounds sterling.
    private static let currency = "GBP"
    private static let cancellation = Reference(unchecked: "cancellation")
    private static let correction = Reference(unchecked: "correction")

    private let columnCount: Int
    private let invoice: Int
    private let stockCode: Int
    private let description: Int
    private let quantity: Int
    private let unitPrice: Int
    private let customer: Int
    private let country: Int
    private let aliases: [SKU: SKU]

    package init(_ header: TableHeader, _ format: FieldFormat = FieldFormat()) {
        columnCount = header.count
        aliases = format.aliases
        invoice = header.required("InvoiceNo")
        stockCode = header.required("StockCode")
        description = header.required("Description")
        quantity = header.required("Quantity")
        unitPrice = header.required("UnitPrice")
        customer = header.required("CustomerID")
        country = header.required("Country")
    }

    package func command(of record: TableRow) throws(Rejection) -> Command {
        let line = try line(of: record)
        let sku = aliases[line.sku] ?? line.sku
        let stock = StockLine(sku: sku, location: line.location, quantity: line.quantity)
        guard line.quantity < 0 else {
            return .receive(Receive(lines: [stock], document: line.invoice))
        }
        return .adjust(
            Adjust(
                lines: [stock],
                reason: line.isCancellation ? Self.cancellation : Self.correction,
                document: line.invoice
            )
        )
    }

    /// Parses a row, which must be well formed.
    package func line(of record: TableRow) throws(Rejection) -> Line {
        let country = record.trimmed(country)
        guard let location = Self.location(of: country) else {
            throw Rejection(
                .invalidLocation,
                "the country '\(Printable.shortened(country))' has no letter or digit"
            )
        }
        return Line(
            sku: try FieldText.identifier(
                record.trimmed(stockCode),
                "stock code",
                else: .invalidSKU
            ),
            description: record.trimmed(description),
            quantity: try FieldFormat().quantity(record, quantity, isSigned: true),
            invoice: try FieldText.identifier(
                record.trimmed(invoice),
                "invoice",
                else: .invalidDocument
            ),
            customer: record.trimmed(customer),
            price: try Self.price(record.trimmed(unitPrice)),
            country: country,
            location: location
        )
    }

    private static func price(_ text: String) throws(Rejection) -> Money? {
        do throws(Money.ParseError) {
            let price = try Money(text, currency: currency)
            return price.amount > 0 ? price : nil
        } catch {
            if case .tooManyDecimals = error { return nil }
            throw Rejection(.invalidPrice, "price '\(Printable.shortened(text))' \(error)")
        }
    }

    /// Derives a location id from a country's name, such as `united-kingdom` from `United Kingdom`.
    package static func location(of country: String) -> LocationID? {
        var id: [UInt8] = []
        for byte in country.utf8 {
            switch byte {
            case UInt8(ascii: "a")...UInt8(ascii: "z"), UInt8(ascii: "0")...UInt8(ascii: "9"):
                id.append(byte)
            case UInt8(ascii: "A")...UInt8(ascii: "Z"): id.append(byte | 0x20)
            default:
                if let last = id.last, last != UInt8(ascii: "-") { id.append(UInt8(ascii: "-")) }
            }
        }
        if id.last == UInt8(ascii: "-") { id.removeLast() }
        return LocationID(String(decoding: id, as: UTF8.self))
    }
}

extension OnlineRetailRows {
    package static func header(_ row: TableRow) throws(FileError) -> TableHeader {
        try TableHeader(row, of: Self.self)
    }

    package func checkedLine(of row: TableRow) throws(Rejection) -> Line {
        try row.check(columnCount: columnCount)
        return try line(of: row)
    }

    package init(header row: TableRow) throws(FileError) { self.init(try Self.header(row)) }
}
