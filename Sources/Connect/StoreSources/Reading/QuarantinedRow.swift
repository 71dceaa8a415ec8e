import Foundation
import JSON

/// A row that was not booked, with the reason.
struct QuarantinedRow: Codable, Sendable {
    /// The section of the settings by which the row was read, or ``catalogue``.
    var section: String
    var values: [String: String]
    var reason: String
    /// The millisecond since 1970 at which the row was first read.
    var readAt = Date().milliseconds
    /// Whether the values are a whole movement, none of which was booked.
    var isBookable = false
    /// The name of the movement's ``WatchedRow``, if it has one.
    var watched: String?
    /// The row's id, if that must stay the same when the reason changes.
    var subject: String?

    /// The section of the items whose commands the ledger has refused.
    static let catalogue = "catalogue"
    /// The section of the products whose code the store has changed.
    static let codes = "codes"

    /// The id by which commands name the row.
    var id: String { subject ?? digest([json.rendered]) }

    var json: JSONValue {
        ["section": .string(section), "reason": .string(reason), "row": JSONValue(values)]
    }

    var record: String {
        get throws { String(decoding: try JSONEncoder().encode(self), as: UTF8.self) }
    }
}

extension QuarantinedRow {
    /// Reads an open row's record; that of a dismissed row, and one from release 0.3.0, has no row.
    init?(record: String) {
        guard let row = try? JSONDecoder().decode(Self.self, from: Data(record.utf8)) else {
            return nil
        }
        self = row
    }
}
