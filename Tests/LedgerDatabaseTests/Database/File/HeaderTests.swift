import CSQLite
import Foundation
import Ledger
import SQLiteSupport
import TestSupport
import Testing

@testable import LedgerDatabase

/// Tests the checksum of the database's header row, which SQLite itself doesn't protect.
struct HeaderTests {
    @Test(arguments: [
        "position = position + 1", "term = term + 1", "log_time = log_time - 1",
        "journal_sequence = 0", "last_item = 77", "last_location = 77",
        "cluster = 'tess'", "membership = x'01'", "checksum = checksum + 1",
    ])
    func `a database whose header row was altered is rejected as corrupt`(change: String) throws {
        let directory = try TemporaryDirectory()
        var twin = try Twin(directory.database())
        var history = RandomHistory(seed: 4)
        for entry in history.opening() { try twin.apply(entry) }
        try twin.settle()
        try twin.file.openForWriting().execute("UPDATE meta SET \(change)")
        let errors = [
            #expect(throws: DatabaseError.self) { try twin.file.prepare() },
            #expect(throws: DatabaseError.self) { try twin.file.openState() },
            #expect(throws: DatabaseError.self) { try twin.file.openWriter() },
            #expect(throws: DatabaseError.self) { try twin.file.openReader() },
        ]
        for error in errors {
            #expect(error?.code == .corrupt)
            #expect(error?.message.contains("header") == true)
        }
    }

    @Test func `flipping any byte of the header's page is either detected or harmless`() throws {
        let directory = try TemporaryDirectory()
        var limits = DatabaseLimits()
        limits.pageBytes = 512
        var twin = try Twin(directory.database(limits: limits))
        var history = RandomHistory(seed: 4)
        for entry in history.opening() { try twin.apply(entry) }
        try twin.settle()
        let written = twin.writer.header
        try #require(try Checkpoint(twin.file).copy(holding: .writer).isComplete)
        let original = try Data(contentsOf: URL(filePath: twin.file.path))
        let copy = DatabaseFile(path: directory.path("flipped.db"), cluster: "test")
        // The header row has its own page, which can be found by the cluster's name.
        let page = try #require(original.firstPage(containing: "test"))
        var refusals = 0
        for offset in page {
            for bits in [UInt8(1) << (offset % 8), 0xFF] {
                var bytes = original
                bytes[offset] ^= bits
                try bytes.write(to: URL(filePath: copy.path))
                do throws(DatabaseError) {
                    // If the flip is not detected, it must have hit bytes that SQLite doesn't use.
                    let header = try copy.verifyImmutable()
                    #expect(header == written, "byte \(offset), bits \(bits)")
                } catch {
                    refusals += 1
                }
            }
        }
        // Both flips must be detected in at least the 40 bytes of the row and the page header.
        #expect(refusals > 2 * 40)
    }
}

extension Data {
    /// Returns the byte range of the first page after page 1 that contains `text`.
    fileprivate func firstPage(containing text: String) -> Range<Int>? {
        stride(from: 512, to: count, by: 512).map { $0..<Swift.min($0 + 512, count) }
            .first { self[$0].range(of: Data(text.utf8)) != nil }
    }
}
