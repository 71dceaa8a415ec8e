import Foundation
import Ledger
import SQLiteSupport
import TestSupport
import Testing

@testable import LedgerDatabase

/// Tests recovery from a write-ahead log with a flipped bit, where SQLite may drop frames that were checkpointed.
struct DamagedLogTests {
    /// The files that a killed process leaves, with the ledger's digest at each committed position.
    private struct Remains {
        let directory: TemporaryDirectory
        let file: DatabaseFile
        let log: Data
        let digests: [Position: LedgerDigest]
        /// The position of the last checkpoint; recovery may lose only the entries after it.
        let checkpoint: Position
        let last: Position

        /// Builds the files; if `isCut` is true, a reader blocks part of the last checkpoint.
        init(isCut: Bool) throws {
            directory = try TemporaryDirectory()
            var limits = DatabaseLimits()
            limits.pageBytes = 512
            let living = directory.database(limits: limits)
            file = DatabaseFile(path: directory.path("remains"), cluster: "test", limits: limits)
            var twin = try Twin(living)
            var history = RandomHistory(seed: 71)
            var digests: [Position: LedgerDigest] = [:]
            for entry in history.opening() { try twin.apply(entry) }
            func commit(_ count: Int) throws {
                for _ in 0..<count {
                    for _ in 0..<5 { try twin.apply(history.next()) }
                    try twin.settle()
                    digests[twin.memory.header.position] = twin.memory.digest()
                }
            }
            let checkpoint = try Checkpoint(living)
            try commit(4)
            #expect(try checkpoint.copy(holding: .writer).isComplete)
            try commit(4)
            let reader = try living.openReader()
            if isCut { _ = try reader.pin() }
            try commit(4)
            #expect(try checkpoint.copy(holding: .writer).isComplete != isCut)
            self.checkpoint = twin.memory.header.position
            try commit(4)
            last = twin.memory.header.position
            self.digests = digests
            let names = zip(
                [living.path, living.logPath, living.markerPath],
                [file.path, file.logPath, file.markerPath]
            )
            for (old, new) in names { try FileManager.default.copyItem(atPath: old, toPath: new) }
            if isCut { try reader.unpin() }
            log = try Data(contentsOf: URL(filePath: file.logPath))
        }

        /// Starts the database with `log` as its write-ahead log, and returns its digest, or nil if it is rejected.
        func start(_ log: Data) throws -> LedgerDigest? {
            let attempt = try TemporaryDirectory()
            let file = DatabaseFile(
                path: attempt.path("store"),
                cluster: "test",
                limits: file.limits
            )
            try FileManager.default.copyItem(atPath: self.file.path, toPath: file.path)
            try FileManager.default.copyItem(atPath: self.file.markerPath, toPath: file.markerPath)
            try log.write(to: URL(filePath: file.logPath))
            do throws(DatabaseError) {
                _ = try file.dropDamagedLog()
            } catch {
                #expect(error.code == .corrupt)
                return nil
            }
            return try file.openReader().digest()
        }
    }

    @Test(arguments: [false, true])
    func
        `after a bit flip in the write-ahead log, startup finds a real earlier state or reports corruption`(
            isCut: Bool
        ) throws
    {
        let remains = try Remains(isCut: isCut)
        #expect(try remains.start(remains.log)?.position == remains.last)
        var random = SplitMix(seed: 5)
        var refusals = 0
        var positions: Set<Position> = []
        // Flip bits in the log's header, in its first frames, and at random offsets.
        let places =
            (0..<32).map { $0 } + (0..<20).map { _ in Int.random(in: 32..<1_200, using: &random) }
            + (0..<60).map { _ in Int.random(in: remains.log.indices, using: &random) }
        for place in places {
            var log = remains.log
            log[place] ^= 1 << UInt8.random(in: 0..<8, using: &random)
            guard let found = try remains.start(log) else {
                refusals += 1
                continue
            }
            positions.insert(found.position)
            #expect(found == remains.digests[found.position], "byte \(place)")
            #expect(found.position >= remains.checkpoint, "byte \(place)")
        }
        // The database is complete without its log only if the last checkpoint was not blocked.
        #expect(isCut ? refusals > 40 : refusals == 0)
        #expect(positions.count > 1)
    }

    @Test
    func
        `a truncated write-ahead log that restarted after the last checkpoint is not treated as damage`()
        throws
    {
        let directory = try TemporaryDirectory()
        let file = directory.database()
        var twin = try Twin(file)
        var history = RandomHistory(seed: 72)
        for entry in history.opening() { try twin.apply(entry) }
        try twin.settle()
        #expect(try Checkpoint(file).copy(holding: .writer).isComplete)
        try twin.apply(history.next())
        try twin.settle()
        let copy = DatabaseFile(path: directory.path("copy"), cluster: "test")
        try FileManager.default.copyItem(atPath: file.path, toPath: copy.path)
        try FileManager.default.copyItem(atPath: file.markerPath, toPath: copy.markerPath)
        // Simulate a power loss in the middle of the restarted log's first transaction.
        try Data(contentsOf: URL(filePath: file.logPath)).prefix(2_000)
            .write(to: URL(filePath: copy.logPath))
        #expect(try copy.dropDamagedLog() == nil)
        #expect(
            try copy.prepare().ledger.position.rawValue + 1 == twin.memory.header.position.rawValue
        )
    }
}
