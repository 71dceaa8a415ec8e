package import Ledger
import ProcessSupport
import Tabular

/// The settings for parsing a file's fields, as detected in the file or set by the user.
package struct FieldFormat: Sendable {
    /// The decimal separator.
    var decimal = DecimalSign.point
    /// The currency of prices that have none in the file.
    var currency: String?
    /// The ledger's currency, which applies if neither the file, the user nor the present price names one.
    var ledgerCurrency = ""
    /// The id, name or tax id of the supplier that the user has named for all lines.
    var supplier: String?
    /// Whether an empty cell clears the existing value, instead of leaving it unchanged.
    var clearsEmpty = false
    /// The file's barcodes, if their column was recognized by a synonym.
    var guessedBarcodes: GuessedBarcodes?
    /// The resolver for the location names that the file uses.
    var locationNames = LocationNames()
    /// The ledger's measured items, whose quantities are decimal numbers.
    var measures = Measures()
    /// The ledger's records with which a purchasing file is read.
    var purchasing = PurchasingState()
    /// The present SKU for each former SKU of a renamed item.
    var aliases: [SKU: SKU] = [:]
    /// The currency sign or code in the name of a column of amounts, as in `Cost (€)`, by the column's index.
    var columnMarks: [Int: String] = [:]
    /// Collects the lines whose costs had to be rounded.
    let rounded = RoundedLines()

    /// Parses a SKU, and returns the present one if its item was renamed.
    func sku(_ text: String) throws(Rejection) -> SKU {
        let sku = try FieldText.sku(text)
        return aliases[sku] ?? sku
    }
}

/// Resolves the names that people use for locations: ids in any letter case, and display names.
package struct LocationNames: Sendable {
    private var ids: Set<LocationID> = []
    private var byName: [String: [LocationID]] = [:]
    /// The numeric location ids, keyed by their digits without leading zeros.
    private var byNumber: [Substring: [LocationID]] = [:]

    package init(_ locations: [Location] = []) {
        for location in locations {
            ids.insert(location.id)
            if let number = Self.number(location.id.text) {
                byNumber[number, default: []].append(location.id)
            }
            for name in Set([location.id.text, location.name].map(ColumnName.simplified))
            where !name.isEmpty {
                byName[name, default: []].append(location.id)
            }
        }
    }

    private static func number(_ text: String) -> Substring? {
        guard text.utf8.allSatisfy({ UInt8(ascii: "0")...UInt8(ascii: "9") ~= $0 }) else {
            return nil
        }
        return text.drop { $0 == "0" }
    }

    /// Returns the location whose id is `text` with leading zeros added, if exactly one matches.
    ///
    /// Spreadsheets strip such zeros.
    func withZeros(_ text: String) -> LocationID? {
        guard let number = Self.number(text), let found = byNumber[number], found.count == 1,
            found[0].text.utf8.count > text.utf8.count
        else { return nil }
        return found[0]
    }

    /// Resolves an id or display name to a location id.
    ///
    /// An unknown id is passed on, for the ledger to refuse.
    func location(_ text: String) throws(Rejection) -> LocationID {
        if let id = try known(text) ?? LocationID(text) { return id }
        throw Rejection(
            .invalidLocation,
            text.isEmpty
                ? "location is empty"
                : "no location has the id or the name '\(Printable.shortened(text))': create one with that name"
        )
    }

    /// Returns the location that has `text` as its id or display name, or nil if there is none.
    func known(_ text: String) throws(Rejection) -> LocationID? {
        if let id = LocationID(text), ids.contains(id) { return id }
        let found = byName[ColumnName.simplified(text)] ?? []
        guard found.count < 2 else {
            throw Rejection(
                .invalidLocation,
                "'\(Printable.shortened(text))' could mean any of "
                    + found.map(\.text).joined(separator: ", ") + "; use the location's id"
            )
        }
        return found.first ?? withZeros(text)
    }
}
