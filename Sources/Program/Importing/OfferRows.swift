import Ledger

/// Offers: `sku,location[,price,currency][,attribute:NAME…]`; what a file has no column for stays.
///
/// An empty field takes back what was different about the item there.
struct OfferRows: RowMapping {
    static let kind = "offers"
    static let columns = [
        TableColumn.sku, TableColumn.location,
        TableColumn(name: "price", isRequired: false, alsoCalled: ItemRows.columns[2].alsoCalled),
        TableColumn(
            name: "currency",
            isRequired: false,
            alsoCalled: ItemRows.columns[3].alsoCalled
        ),
    ]
    static let prefix: String? = "attribute:"

    let columnCount: Int
    private let manner: ImportManner
    private let sku: Int
    private let location: Int
    private let price: Int?
    private let currency: Int?
    private let attributes: [(index: Int, name: String)]

    init(_ header: TableHeader, _ manner: ImportManner) throws(ImportFileError) {
        columnCount = header.count
        self.manner = manner
        sku = header.required("sku")
        location = header.required("location")
        price = header.index(of: "price")
        currency = header.index(of: "currency")
        attributes = header.prefixed(Self.prefix ?? "")
        guard price != nil || currency == nil else {
            throw ImportFileError("the column price is missing: a currency alone says nothing")
        }
        guard price != nil || !attributes.isEmpty else {
            throw ImportFileError("there is nothing to change: no column price or attribute:NAME")
        }
    }

    var subject: [Int] { [sku, location] }
    var numbers: [NumberField] { price.map { [NumberField(index: $0, currency: currency)] } ?? [] }

    func command(of row: TableRow) throws(Rejection) -> Command {
        var offer = SetOffer(
            sku: try FieldText.sku(row.trimmed(sku)),
            location: try manner.places.location(row.trimmed(location)),
            attributes: row.attributes(attributes, withEmpty: true)
        )
        if let price {
            offer.price = try FieldText.price(row, price, currency, manner)
                .map { Money(amount: $0.amount, currency: $0.currency) }
            offer.fields.insert(.price)
        }
        if !attributes.isEmpty { offer.fields.insert(.attributes) }
        return .setOffer(offer)
    }
}
