/// A failure to read or write a database or the files that belong to it.
///
/// A node stops applying its log after such a failure, unless the disk is merely full or the file is busy.
package struct DatabaseError: Error, Equatable, Sendable, CustomStringConvertible {
    /// What an operator or the replica can do something about is told apart; the rest is SQLite's.
    package enum Code: String, Equatable, Sendable {
        /// No room on the disk (or at the database's own limit); nothing of the transaction is kept.
        case full
        /// A sync found no space. The kernel may have discarded the data, so the files must be closed and read again.
        case fullAtSync
        /// Another process holds the database.
        case busy
        /// The process or the machine has as many files open as it may; the disk was not asked.
        case tooManyFiles
        /// The disk failed.
        case io
        /// The file is damaged, or holds what this version could not have written.
        case corrupt
        /// The file is not the expected database.
        ///
        /// The raw value appears in logs and messages.
        case unrecognizedFile = "notAStore"
        /// The database belongs to another cluster.
        case foreignCluster
        /// The database was written by a version with another schema.
        case unknownSchema
        /// Whoever asked for it, or a bound, has put an end to it; nothing is wrong.
        case cancelled
        /// A file of archived rows is missing or unreadable, but the database itself is intact.
        case volumeMissing
        /// The requested rows have left the database, and were dropped or cannot serve the request.
        case notKept
        /// Whatever else SQLite says.
        case sqlite
    }

    /// The kind of failure.
    package var code: Code
    /// SQLite's extended result code; 0 when the failure is not SQLite's.
    package var sqliteCode: Int32
    /// What happened, in words.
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
