import Ledger
package import SQLiteSupport

/// Stores the numeric location fields that were added after the first feature version, as ``LaterFields`` does for
/// items.
package final class LocationFields {
    static let schema = """
        CREATE TABLE IF NOT EXISTS location_field (
            location TEXT NOT NULL,
            name TEXT NOT NULL,
            value INTEGER NOT NULL,
            PRIMARY KEY (location, name)
        ) STRICT, WITHOUT ROWID;
        """

    private let select: Statement
    private let replace: Statement

    /// Returns nil if the table is missing, as in an older release's database that is opened read-only.
    package init?(_ connection: Connection) throws(DatabaseError) {
        let tables = "SELECT count(*) FROM sqlite_schema WHERE name = 'location_field'"
        guard try connection.integer(tables) == 1 else { return nil }
        select = try connection.prepare(
            "SELECT name, value FROM location_field WHERE location = ?1 AND value <> 0"
        )
        replace = try connection.prepare("REPLACE INTO location_field VALUES (?1, ?2, ?3)")
    }

    func read(into location: inout Location) throws(DatabaseError) {
        select.bind(1, location.id.text)
        defer { select.reset() }
        while try select.step() {
            let name = select.text(0)
            guard case .number(let path)? = Location.fields.first(where: { $0.name == name })?.shape
            else {
                throw DatabaseError(
                    .unknownSchema,
                    "location \(location.id) has the field \(name), which this release doesn't know"
                )
            }
            location[path] = Int32(clamping: select.integer(1))
        }
    }

    func write(_ location: Location) throws(DatabaseError) {
        for field in Location.fields where field.isLater {
            guard case .number(let path) = field.shape else {
                preconditionFailure(
                    "location_field stores only numbers, and \(field.name) is not one"
                )
            }
            replace.bind(1, location.id.text)
            replace.bind(2, field.name)
            replace.bind(3, Int64(location[path]))
            try replace.run()
        }
    }
}
