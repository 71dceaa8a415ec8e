import Foundation
import LedgerDatabase
import SQLiteSupport
import TestSupport
import Testing

/// Tests that `Tests/SQLite/run` repeats with other versions of SQLite.
struct SQLiteVersionTests {
    private static let expected = ProcessInfo.processInfo.environment["EXPECTED_SQLITE"]

    @Test(.enabled(if: expected != nil, "only Tests/SQLite/run chooses a version"))
    func `the chosen SQLite is the one that is loaded`() {
        #expect(Connection.libraryVersion == Self.expected)
    }

    /// SQLite 3.44.0 to 3.45.0 can't check the search index of a read-only file, and list that first.
    @Test func `a read-only snapshot is refused only if it is damaged`() throws {
        let directory = try TemporaryDirectory()
        let file = directory.database()
        try file.prepare()
        try file.settle()
        #expect(throws: Never.self) { try file.verifyImmutable() }

        try Connection(path: file.path, mode: .write, busyMilliseconds: 0).execute(
            """
            CREATE TABLE emptied (value);
            INSERT INTO emptied VALUES (NULL);
            PRAGMA writable_schema = ON;
            UPDATE sqlite_schema SET sql = 'CREATE TABLE emptied (value NOT NULL)' WHERE name = 'emptied';
            """
        )
        let error = #expect(throws: DatabaseError.self) { try file.verifyImmutable() }
        #expect(error?.message.contains("NULL value in emptied") == true)
    }
}
