import CODBC

/// How a database system and its driver differ from the others.
///
/// The defaults are what the standards guarantee.
struct DatabaseSystem {
    /// The way to make several queries see one state of the database without locking out its writers.
    enum Snapshot {
        case isolation(Int)
        /// A statement that works only if the query `allowedIf` returns 1.
        case statement(String, allowedIf: String)
    }

    /// How whole numbers are bound.
    enum Integers {
        /// As digits, because a driver need not know 64-bit integers. Oracle's doesn't.
        case digits
        case binary
        /// In binary, to a driver that drops the high bits of a number that exceeds the parameter's type.
        case wrapping
    }

    /// It is nil for an unknown system, in which a serializable transaction may stop the tills.
    var snapshot: Snapshot?
    var integers = Integers.digits
    /// What makes the driver return UTF-8.
    var encodingRemedy = "set the driver's character set to UTF-8"

    /// Takes the name that the driver reports.
    static func named(_ name: String) -> DatabaseSystem {
        switch name {
        case "PostgreSQL":
            DatabaseSystem(
                snapshot: .isolation(SQL_TXN_REPEATABLE_READ),
                integers: .binary,
                encodingRemedy:
                    "use the driver PostgreSQL Unicode, and convert_from() in a SQL_ASCII database"
            )
        case "MariaDB", "MySQL":
            DatabaseSystem(
                snapshot: .isolation(SQL_TXN_REPEATABLE_READ),
                integers: .binary,
                encodingRemedy: "add Charset=utf8mb4 to the connection string"
            )
        case "SQLite":
            DatabaseSystem(
                snapshot: .isolation(SQL_TXN_SERIALIZABLE),
                integers: .binary,
                encodingRemedy:
                    "SQLite's driver passes on the stored bytes, so correct the text in the database"
            )
        case "Firebird", "Interbase":
            DatabaseSystem(
                snapshot: .isolation(SQL_TXN_REPEATABLE_READ),
                integers: .wrapping,
                encodingRemedy: """
                    add CharacterSet=UTF8 to the connection string, and cast a column whose character set is NONE to \
                    the one that it really has
                    """
            )
        case "Microsoft SQL Server":
            DatabaseSystem(
                snapshot: .statement(
                    "SET TRANSACTION ISOLATION LEVEL SNAPSHOT",
                    allowedIf:
                        "SELECT snapshot_isolation_state FROM sys.databases WHERE database_id = DB_ID()"
                ),
                integers: .binary
            )
        case "Oracle":
            DatabaseSystem(
                snapshot: .isolation(SQL_TXN_SERIALIZABLE),
                encodingRemedy: "set NLS_LANG=.AL32UTF8 in the connector's environment"
            )
        default: DatabaseSystem()
        }
    }
}
