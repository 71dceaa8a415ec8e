package import Ledger
package import ProcessSupport
package import Tabular

/// Maps the rows of an offers file, `sku,location[,price,currency][,attribute:NAME…]`.
///
/// Fields without a column stay unchanged. An empty cell clears the location's value, so the item's own value applies
/// again.
package struct OfferRows: RowMapping {
    package static let kind = "offers"
    package static let columns =
        [TableColumn.sku, TableColumn.location]
        + FieldColumns<Offer>.names.map { TableColumn.optional($0, Item.otherNames[$0] ?? []) }
    package static let prefix = FieldColumns<Offer>.prefix

    private let format: FieldFormat
    private let sku: Int
    private let location: Int
    private let cells: FieldColumns<Offer>

    package init(_ header: TableHeader, _ format: FieldFormat) throws(FileError) {
        self.format = format
        sku = header.required("sku")
        location = header.required("location")
        cells = FieldColumns(header, format, clearsEmpty: true)
        guard header.index(of: "price") != nil || header.index(of: "currency") == nil else {
            throw FileError(
                "the column price is missing: the column currency can't be used without it"
            )
        }
        guard !cells.fields.isEmpty else {
            throw FileError(
                "there is nothing to change: the file has no column price or attribute:NAME"
            )
        }
    }

    package var subject: [Int] { [sku, location] }
    package var numbers: [NumberField] { cells.numbers }

    package func skips(_ row: TableRow) -> Bool {
        !cells.fields.contains { cells.hasValue(row, $0.field, $0.index) }
    }

    package func completion(of row: TableRow) -> LineCompletion? { cells.completion(of: row) }

    package func command(of row: TableRow) throws(Rejection) -> Command {
        var offer = SetOffer(
            sku: try format.sku(row.trimmed(sku)),
            location: try format.locationNames.location(row.trimmed(location))
        )
        for (field, index) in cells.fields where cells.hasValue(row, field, index) {
            try cells.read(field, row, index, into: &offer.values)
            offer.fields.insert(field.mask)
        }
        return .setOffer(offer)
    }
}
