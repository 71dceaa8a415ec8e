package import Ledger
import ProcessSupport
import Tabular

/// How to interpret a file's fields, as detected in the file or set by the user.
package struct FieldFormat: Sendable {
    /// What stands before decimals.
    var decimal = DecimalSign.point
    /// The currency of prices that name none.
    var currency: String?
    /// An empty field takes away what is there, and doesn't leave it.
    var clearsEmpty = false
    /// By what names locations go.
    var locationNames = LocationNames()
}

/// Resolves the names that people use for locations: ids in any letter case, and display names.
package struct LocationNames: Sendable {
    private var ids: Set<LocationID> = []
    private var byName: [String: [LocationID]] = [:]
    /// Ids of digits, without the zeros in front.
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

    /// The only location whose id a number was before a spreadsheet took the zeros off in front.
    func withZeros(_ text: String) -> LocationID? {
        guard let number = Self.number(text), let found = byNumber[number], found.count == 1,
            found[0].text.utf8.count > text.utf8.count
        else { return nil }
        return found[0]
    }

    /// The location that a text means; an id that nobody knows is left to the ledger to refuse.
    func location(_ text: String) throws(Rejection) -> LocationID {
        if let id = LocationID(text), ids.contains(id) { return id }
        let found = byName[ColumnName.simplified(text)] ?? []
        guard found.count < 2 else {
            throw Rejection(
                .invalidLocation,
                "'\(Printable.shortened(text))' may be any of "
                    + found.map(\.text).joined(separator: ", ") + "; write which"
            )
        }
        if let id = found.first ?? withZeros(text) { return id }
        return try FieldText.identifier(text, "location", else: .invalidLocation)
    }
}
