import Foundation
import LedgerDatabase
import SQLiteSupport
import TestSupport
import Testing

/// Tests that depend on SQLite's version; `Tests/SQLite/run` repeats them with other versions.
struct SQLiteVersionTests {
    private static let expected = ProcessInfo.processInfo.environment["EXPECTED_SQLITE"]

    @Test(.enabled(if: expected != nil, "only Tests/SQLite/run chooses a version"))
    func `the SQLite version that the test run selected is the one that is loaded`() {
        #expect(Connection.libraryVersion == Self.expected)
    }

    /// SQLite 3.44.0 to 3.45.0 can't check the search index of a read-only file, and report that as their first
    /// finding.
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
