import Doubles
import Raft
import RaftLog
import Testing

@Suite struct `A disk that needs space to overwrite` {
    /// Runs a call, retries it once if the disk was full, and returns the number of retries.
    private func repeating(_ log: LogStorage, _ call: () throws(LogError) -> Void) throws -> Int {
        do {
            try call()
            return 0
        } catch {
            guard case .noSpace = error, log.failure == nil else { throw error }
            try call()
            return 1
        }
    }

    @Test(arguments: [0, 40])
    func `the log loses nothing when any one write fails for lack of space and is retried`(
        keptBytes: Int
    ) throws {
        var repeats = 0
        for successes in 0..<70 {
            let fixture = LogFixture()
            let log = try fixture.open()
            fixture.disk.failWriteForSpace(after: successes, keptBytes: keptBytes)
            for index in UInt64(1)...30 {
                repeats += try repeating(log) { () throws(LogError) in
                    try log.append([batch(index, [entry(index)])])
                }
                try log.sync()
                #expect(log.durableTicket == Ticket(index))
            }
            repeats += try repeating(log) { () throws(LogError) in _ = try log.compact(through: 20)
            }
            while log.isUnsettled { try log.settle() }
            fixture.disk.cancelFaults()
            let first = log.base.index.rawValue + 1
            #expect(first > 1)
            #expect(try fixture.reopen(after: .everything).contents() == entries(first...30))
        }
        #expect(repeats > 30)
    }

    @Test func `a watermark that could not be written for lack of space is written later`() throws {
        let fixture = LogFixture()
        let log = try fixture.open()
        let before = fixture.disk.image()[LogFixture.path("synced")]
        fixture.disk.failWriteForSpace(after: 1, keptBytes: 0)
        try log.write(batch(1, [entry(1)]))
        fixture.disk.failWriteForSpace(after: 0, keptBytes: 0)
        try log.settle()
        #expect(log.isUnsettled && fixture.disk.image()[LogFixture.path("synced")] == before)
        try log.settle()
        #expect(!log.isUnsettled && fixture.disk.image()[LogFixture.path("synced")] != before)
    }

    @Test
    func `a frame whose sync found no space is durable only after a restart has rewritten it`()
        throws
    {
        let fixture = LogFixture()
        let log = try fixture.open()
        fixture.disk.failSyncForSpace(of: ".segment")
        #expect(throws: LogError.self) { try log.write(batch(1, [entry(1)])) }
        #expect(throws: LogError.self) { try log.sync() }
        #expect(log.durableTicket == .zero)
        #expect(try fixture.reopen(after: .nothing).contents() == [entry(1)])
        #expect(try fixture.reopen(after: .everything).contents() == [entry(1)])
    }
}
