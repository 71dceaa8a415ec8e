import Foundation
import Ledger
import TestSupport
import Testing
import Threads

@testable import LedgerStore

@Suite struct `Rule 28: a page that is not what was written is never read` {
    private let directory: TemporaryDirectory
    private let file: StoreFile
    /// The same file, as a program without sums opens it.
    private let unguarded: StoreFile

    init() throws {
        directory = try TemporaryDirectory()
        unguarded = directory.store()
        file = StoreFile(path: unguarded.path, cluster: "test", pageGuard: PageGuard())
        try file.beginChecking()
    }

    /// Leaves what it has written in the write-ahead log.
    @discardableResult
    private func fill(_ file: StoreFile) throws -> LedgerDigest {
        var twin = try Twin(file)
        var history = RandomHistory(seed: 2)
        for entry in history.opening() { try twin.apply(entry) }
        for _ in 0..<200 { try twin.apply(history.next()) }
        try twin.settle()
        return twin.memory.digest()
    }

    private func bytes(_ path: String) throws -> Data { try Data(contentsOf: URL(filePath: path)) }

    private func write(_ bytes: Data, to path: String, at offset: Int = 0) throws {
        let handle = try FileHandle(forWritingTo: URL(filePath: path))
        try handle.seek(toOffset: UInt64(offset))
        try handle.write(contentsOf: bytes)
        try handle.close()
    }

    private func flip(_ path: String, at offset: Int) throws {
        try write(Data([try bytes(path)[offset] ^ 4]), to: path, at: offset)
    }

    /// What one round finds.
    private func patrol() throws -> StoreError? {
        let found = Monitor<[StoreError?]>([])
        let patrol = PagePatrol(file) { damage in found.update { $0.append(damage) } }
        defer { patrol?.stop() }
        let reports = found.wait(timeout: .seconds(60)) { $0.isEmpty ? nil : $0 }
        return try #require(reports)[0]
    }

    @Test func `rule 28: a flipped bit is found in each page, and changes no answer`() throws {
        let digest = try fill(file)
        try file.settle()
        for page in 1...(try bytes(file.path).count / 4_096) {
            try file.beginChecking()
            let offset = page * 4_096 - 1 - page * 37 % 600
            try flip(file.path, at: offset)
            let read = try? file.openReader().digest()
            #expect(read == nil || read == digest)
            #expect(try patrol()?.message.hasPrefix("page \(page) of") == true)
            try flip(file.path, at: offset)
        }
        try file.beginChecking()
        #expect(try patrol() == nil)
    }

    @Test func `writes that the disk has dropped are found after a start`() throws {
        try file.prepare()
        let before = try bytes(file.path)
        try fill(file)
        try file.settle()
        try write(before[8_192...], to: file.path, at: 8_192)
        try file.beginChecking()
        #expect(try patrol()?.isDamage == true)
    }

    @Test func `a damaged page of the write-ahead log isn't copied`() throws {
        try file.prepare()
        let checkpoint = try Checkpoint(file)
        try fill(file)
        try flip(file.logPath, at: try bytes(file.logPath).count - 9)
        let error = #expect(throws: StoreError.self) { try checkpoint.copy(holding: .writer) }
        #expect(error?.isDamage == true)
        #expect(file.damage?.message.contains("-wal") == true)
    }

    @Test func `what a program without sums has written is summed anew`() throws {
        try file.prepare()
        try fill(unguarded)
        try unguarded.settle()
        try file.beginChecking()
        #expect(try patrol() == nil)
        try flip(file.path, at: 20_000)
        #expect(try patrol()?.isDamage == true)
    }

    @Test(arguments: [false, true])
    func `a checkpoint that was cut off is no damage`(isFinishedByAnother: Bool) throws {
        let digest = try fill(file)
        // The sum of the items' page has come to the disk, and the page hasn't.
        try [UInt8](repeating: 7, count: 4_096).withUnsafeBytes {
            try file.pageGuard?.sums?.writing($0, at: 8_192) { true }
            // One that is no neighbour sends it there.
            try file.pageGuard?.sums?.writing($0, at: 20_480) { true }
        }
        if isFinishedByAnother { try unguarded.settle() }
        try file.beginChecking()
        #expect(try patrol() == nil)
        #expect(try file.openReader().digest() == digest)
    }

    @Test(arguments: [false, true])
    func `pages that were copied before their sums were written are no damage`(
        isFinishedByAnother: Bool
    ) throws {
        try file.prepare()
        try file.settle()
        let digest = try fill(file)
        do {
            // A reader behind the last commit keeps the checkpoint from its end.
            let reader = try file.openReader()
            _ = try reader.pin()
            try file.openForWriting().execute("CREATE TABLE later (value)")
            #expect(try !Checkpoint(file).copy(holding: .writer).isComplete)
            try reader.unpin()
        }
        let stored = try SumsFile(StoreFile.sumsPath(of: file.path))
        let length = try bytes(file.path).count
        try #require(stored[length / 4_096] == nil)
        if isFinishedByAnother { try unguarded.settle() }
        try file.beginChecking()
        #expect(try patrol() == nil)
        #expect(try file.openReader().digest() == digest)
        try flip(file.path, at: length - 1)
        #expect(try patrol()?.isDamage == true)
    }

    @Test func `a damaged sum accuses no page`() throws {
        try fill(file)
        try file.settle()
        for offset in stride(from: 0, to: 64, by: 5) {
            try flip(StoreFile.sumsPath(of: file.path), at: offset)
            try file.beginChecking()
            #expect(try patrol() == nil)
        }
    }
}
