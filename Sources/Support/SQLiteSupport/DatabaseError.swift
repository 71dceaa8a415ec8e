/// A failure to read or write a database or the files that belong to it.
///
/// A node stops applying its log after such a failure, unless the disk is merely full or the file is busy.
package struct DatabaseError: Error, Equatable, Sendable, CustomStringConvertible {
    /// The kinds of failure that an operator or the replica can act on; all others are `sqlite`.
    package enum Code: String, Equatable, Sendable {
        /// The disk is full, or the database has reached its size limit; the transaction was rolled back.
        case full
        /// A sync found no space. The kernel may have discarded the data, so the files must be closed and read again.
        case fullAtSync
        /// Another connection or process holds a lock on the database.
        case busy
        /// The process or the machine has reached its limit of open files, which is not a disk failure.
        case tooManyFiles
        /// The disk failed.
        case io
        /// The file is damaged, or contains data that this release could not have written.
        case corrupt
        /// The file is not the expected database.
        ///
        /// The raw value appears in logs and messages.
        case unrecognizedFile = "notAStore"
        /// The database belongs to another cluster.
        case foreignCluster
        /// The database was written by a release with a different schema.
        case unknownSchema
        /// The operation was stopped by its caller or by a limit; the database is fine.
        case cancelled
        /// A file of archived rows is missing or unreadable, but the database itself is intact.
        case volumeMissing
        /// The requested rows are too old: their history was dropped, or the change feed needs rows now archived.
        case notKept
        /// A total of the selected rows is too large to be shown; the database is fine.
        case tooLarge
        /// Any other SQLite error.
        case sqlite
    }

    package var code: Code
    /// SQLite's extended result code; 0 when the failure is not SQLite's.
    package var sqliteCode: Int32
    /// A description of the failure for people.
    package var message: String

    package init(_ code: Code, sqliteCode: Int32 = 0, _ message: String) {
        self.code = code
        self.sqliteCode = sqliteCode
        self.message = message
    }

    package var description: String {
        sqliteCode == 0
            ? "\(code.rawValue): \(message)" : "\(code.rawValue) (SQLite \(sqliteCode)): \(message)"
    }
}

extension DatabaseError {
    /// The error of a query whose total is too large; its message follows the name of the query's parameter.
    package static let tooLarge = DatabaseError(
        .tooLarge,
        "selects a total of 10^18 or more, which is too large to show; select fewer locations, items or days"
    )
}
