import Ledger

/// Offers: `sku,location[,price,currency][,attribute:NAME…]`; what a file has no column for stays.
///
/// An empty field takes back what was different about the item there.
struct OfferRows: RowMapping {
    static let kind = "offers"
    static let columns =
        [TableColumn.sku, TableColumn.location]
        + FieldColumns<Offer>.names.map {
            TableColumn(name: $0, isRequired: false, alsoCalled: Item.otherNames[$0] ?? [])
        }
    static let prefix = FieldColumns<Offer>.prefix

    let columnCount: Int
    private let manner: ImportManner
    private let sku: Int
    private let location: Int
    private let cells: FieldColumns<Offer>

    init(_ header: TableHeader, _ manner: ImportManner) throws(ImportFileError) {
        columnCount = header.count
        self.manner = manner
        sku = header.required("sku")
        location = header.required("location")
        cells = FieldColumns(header, manner, clearsEmpty: true)
        guard header.index(of: "price") != nil || header.index(of: "currency") == nil else {
            throw ImportFileError("the column price is missing: a currency alone says nothing")
        }
        guard !cells.fields.isEmpty else {
            throw ImportFileError("there is nothing to change: no column price or attribute:NAME")
        }
    }

    var subject: [Int] { [sku, location] }
    var numbers: [NumberField] { cells.numbers }

    func command(of row: TableRow) throws(Rejection) -> Command {
        var offer = SetOffer(
            sku: try FieldText.sku(row.trimmed(sku)),
            location: try manner.places.location(row.trimmed(location))
        )
        for (field, index) in cells.fields where cells.says(row, field, index) {
            try cells.read(field, row, index, into: &offer.values)
            offer.fields.insert(field.mask)
        }
        return .setOffer(offer)
    }
}
