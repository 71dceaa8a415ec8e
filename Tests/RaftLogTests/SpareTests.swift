import Doubles
import Raft
import Synchronization
import Testing

@testable import RaftLog

@Suite struct `Reusing retired segments` {
    /// Returns the disk image of a log with the entries 1 to 60, about seven per segment.
    private static func filled() throws -> [String: [UInt8]] {
        let fixture = LogFixture()
        let log = try fixture.open()
        try log.write(each: 1...60)
        try log.close()
        return fixture.disk.image()
    }

    @Test func `retired segments are reused, so a log of steady size needs no new disk space`()
        throws
    {
        let fixture = LogFixture(disk: FaultyFileSystem(image: try Self.filled()))
        let log = try fixture.open()
        _ = try log.compact(through: 20)
        fixture.disk.setCapacity(fixture.disk.usedBytes)
        let segments = log.counters.segments
        for index in UInt64(61)...300 {
            try log.write(each: index...index)
            _ = try log.compact(through: LogIndex(index - 45))
            #expect(fixture.disk.freeBytes == 0)
        }
        #expect(log.counters.segments - segments > 20)
        let reopened = try fixture.reopen(after: .everything)
        #expect(reopened.recovered.report.tornTail == nil)
        #expect(try reopened.contents() == entries(reopened.reader.firstIndex.rawValue...300))
    }

    @Test(arguments: [0, 100, 1024, 5000])
    func `a spare segment file can be reused whatever its contents and length`(bytes: Int) throws {
        var image = try Self.filled()
        image[LogFixture.path("00000000000000000000.spare")] = .init(repeating: 0xA5, count: bytes)
        let fixture = LogFixture(disk: FaultyFileSystem(image: image))
        let log = try fixture.open()
        var last: UInt64 = 60
        while !fixture.spares.isEmpty, last < 100 {
            last += 1
            try log.write(each: last...last)
        }
        #expect(fixture.spares == [])
        let reopened = try fixture.reopen(after: .everything)
        #expect(reopened.recovered.report.tornTail == nil)
        #expect(try reopened.contents() == entries(1...last))
        #expect(try reopened.reader.extents().allSatisfy { $0.byteCount == 1024 })
    }

    @Test func `a retired segment is deleted if the disk is too full to rename it`() throws {
        let fixture = LogFixture(disk: FaultyFileSystem(image: try Self.filled()))
        let log = try fixture.open()
        let used = fixture.disk.usedBytes
        fixture.disk.refuseRenames()
        #expect(try log.compact(through: 10) != nil)
        #expect(fixture.spares == [] && fixture.disk.usedBytes == used - 1024)
        try log.write(each: 61...70)
    }

    @Test func `a power cut at any point of reusing a retired segment loses no durable entry`()
        throws
    {
        let image = try Self.filled()
        for calls in 0... {
            var hasLostPower = false
            for seed in UInt64(0)..<6 {
                let fixture = LogFixture(disk: FaultyFileSystem(image: image))
                let log = try fixture.open()
                fixture.disk.failPower(after: calls)
                var durable: UInt64 = 60
                _ = try? log.compact(through: 25)
                while durable < 76, (try? log.write(each: durable + 1...durable + 1)) != nil {
                    durable += 1
                }
                hasLostPower = fixture.disk.hasLostPower
                #expect(hasLostPower || fixture.spares.isEmpty)

                let reopened = try fixture.reopen(after: .arbitrary(seed: seed))
                let (first, last) = (reopened.reader.firstIndex, reopened.lastIndex.rawValue)
                #expect(first <= 26 && last >= durable)
                try reopened.write(each: last + 1...last + 16)
                let again = try fixture.reopen(after: .everything)
                #expect(try again.contents() == entries(first.rawValue...last + 16))
            }
            if !hasLostPower { break }
        }
    }

    /// The preallocator's thread may find a spare before the writer has synced the directory.
    @Test func `a spare segment is zeroed only after its rename is durable`() throws {
        let image = try Self.filled()
        for calls in 0..<8 {
            for seed in UInt64(0)..<10 {
                let fixture = LogFixture(disk: FaultyFileSystem(image: image))
                let log = try fixture.open()
                let next = UInt64(log.reader.segmentCount) + 1
                fixture.disk.failSync(after: 1, of: LogFixture.directory)
                #expect(throws: LogError.self) { try log.compact(through: 10) }
                try #require(fixture.spares.count == 1)
                fixture.disk.failPower(after: calls)
                _ = try? log.preallocator.take(next)
                let reopened = try fixture.reopen(after: .arbitrary(seed: seed))
                let first = reopened.reader.firstIndex.rawValue
                #expect(try reopened.contents() == entries(first...60))
            }
        }
    }

    @Test func `a read from a segment that is reused meanwhile fails as compacted, not as damaged`()
        throws
    {
        let fixture = LogFixture(disk: FaultyFileSystem(image: try Self.filled()))
        let log = Mutex(try fixture.open())
        let reader = log.withLock { $0.reader }
        fixture.disk.beforeNextRead {
            log.withLock { log in
                _ = try? log.compact(through: 10)
                try? log.write(each: 61...70)
            }
        }
        let error = #expect(throws: LogError.self) {
            try reader.entries(from: 1, through: 5, payloadBytesMax: .max)
        }
        #expect(fixture.spares == [])
        #expect(error == .compacted(first: reader.firstIndex))
    }
}

extension LogStorage {
    /// Writes and syncs each entry separately.
    fileprivate func write(each indexes: ClosedRange<UInt64>) throws(LogError) {
        for index in indexes { try write(batch(writtenTicket.rawValue + 1, [entry(index)])) }
    }
}
