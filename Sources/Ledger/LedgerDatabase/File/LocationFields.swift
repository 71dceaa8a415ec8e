import Ledger
package import SQLiteSupport

/// Stores the location fields that were added after the first feature version, as ``LaterFields`` does for items.
package final class LocationFields {
    static let schema = """
        CREATE TABLE IF NOT EXISTS location_field (
            location TEXT NOT NULL,
            name TEXT NOT NULL,
            value INTEGER NOT NULL,
            PRIMARY KEY (location, name)
        ) STRICT, WITHOUT ROWID;
        CREATE TABLE IF NOT EXISTS location_text (
            location TEXT NOT NULL,
            name TEXT NOT NULL,
            value TEXT NOT NULL,
            PRIMARY KEY (location, name)
        ) STRICT, WITHOUT ROWID;
        """

    private let connection: Connection
    private let select: Statement

    package init(_ connection: Connection) throws(DatabaseError) {
        self.connection = connection
        select = try connection.prepare(
            """
            SELECT name, value FROM location_field WHERE location = ?1 AND value <> 0
            UNION ALL SELECT name, value FROM location_text WHERE location = ?1
            """
        )
    }

    func read(into location: inout Location) throws(DatabaseError) {
        select.bind(1, location.id.text)
        defer { select.reset() }
        while try select.step() {
            let name = select.text(0)
            switch Location.fields.first(where: { $0.name == name })?.shape {
            case .number(let path): location[path] = Int32(clamping: select.integer(1))
            case .text(let path): location[path] = select.text(1)
            default:
                throw DatabaseError(
                    .unknownSchema,
                    "location \(location.id) has the field \(name), which this release doesn't know"
                )
            }
        }
    }

    func write(_ location: Location) throws(DatabaseError) {
        for field in Location.fields where field.isLater {
            let statement: Statement
            switch field.shape {
            case .number(let path):
                statement = try connection.prepare(
                    "REPLACE INTO location_field VALUES (?1, ?2, ?3)"
                )
                statement.bind(3, Int64(location[path]))
            case .text(let path) where location[path].isEmpty:
                statement = try connection.prepare(
                    "DELETE FROM location_text WHERE location = ?1 AND name = ?2"
                )
            case .text(let path):
                statement = try connection.prepare("REPLACE INTO location_text VALUES (?1, ?2, ?3)")
                statement.bind(3, location[path])
            default:
                preconditionFailure(
                    "a location's later fields are numbers or texts, and \(field.name) is neither"
                )
            }
            try statement.bind(values: location.id.text, field.name).run()
        }
    }
}
