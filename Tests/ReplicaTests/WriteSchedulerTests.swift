import Raft
import TestSupport
import Testing

@testable import Replica

/// A `WriteScheduler` in front of a fake log that commits only when the test calls `commit`.
private struct Rig {
    struct Command: Hashable {
        let write: UInt64
        let offset: Int
    }

    var scheduler: WriteScheduler
    var backpressure = Backpressure(limit: 1_000)
    var now = NodeInstant(nanoseconds: 10_000_000_000)
    /// All commands that were released to the log, in order.
    var log: [Command] = []
    var refused: [Command] = []
    private var inFlight: [Int?] = []
    private var index: LogIndex = 0
    private var lastToken: UInt64 = 0

    init(_ change: (inout WriteSchedulerSettings) -> Void = { _ in }) {
        var settings = WriteSchedulerSettings()
        change(&settings)
        scheduler = WriteScheduler(settings)
    }

    var commandsInFlight: Int { inFlight.count }

    @discardableResult
    mutating func submit(
        _ count: Int,
        bytes: Int = 128,
        streams: [Int] = [],
        _ change: (inout Write) -> Void = { _ in }
    ) -> UInt64 {
        lastToken += 1
        let commands = Array(repeating: [UInt8](repeating: 0, count: bytes), count: count)
        var write = Write(
            SubmitToken(rawValue: lastToken),
            commands: commands,
            deadline: after(60_000)
        )
        write.streams = streams
        change(&write)
        if !scheduler.take(write) { append(write.token, 0..<count, chunk: nil) }
        turn()
        return lastToken
    }

    func after(_ milliseconds: UInt64) -> NodeInstant {
        now.advanced(byNanoseconds: milliseconds * 1_000_000)
    }

    mutating func pass(_ milliseconds: UInt64) {
        now = after(milliseconds)
        scheduler.expire(now: now)
        turn()
    }

    /// Answers all commands in flight, after `foreign` entries from another node's clients.
    mutating func commit(after milliseconds: UInt64 = 1, foreign: Int = 0) {
        index = index.advanced(by: foreign)
        for chunk in inFlight {
            index = index.next
            if let chunk { scheduler.window.finish(in: chunk, isAnswered: true, at: index) }
        }
        inFlight = []
        scheduler.window.noteApplied(through: index)
        pass(milliseconds)
    }

    mutating func turn() {
        scheduler.schedule(backpressure: backpressure, now: now)
        for action in scheduler.actions {
            switch action {
            case .release(let token, let offset, let commands, let chunk, _):
                append(token, offset..<offset + commands.count, chunk: chunk)
            case .refuse(let token, let offsets, _):
                refused += offsets.map { Command(write: token.rawValue, offset: $0) }
            }
        }
        scheduler.actions = []
    }

    private mutating func append(_ token: SubmitToken, _ offsets: Range<Int>, chunk: Int?) {
        log += offsets.map { Command(write: token.rawValue, offset: $0) }
        inFlight += offsets.map { _ in chunk }
    }

    /// Simulates a write by another client, which narrows the bulk window.
    mutating func share() { commit(foreign: 1) }
}

@Suite struct WriteSchedulerTests {
    @Test func `a long batch gets the full bulk window while no other client writes`() {
        var rig = Rig()
        rig.submit(10_000)
        for _ in 0..<3 {
            #expect(rig.commandsInFlight == 2_048)
            rig.commit()
        }
    }

    @Test func `a sale overtakes a long batch that belongs to other streams`() {
        var rig = Rig()
        rig.submit(10_000, streams: [1, 2])
        let sale = rig.submit(1, streams: [3])
        #expect(rig.log.last?.write == sale)
    }

    @Test func `a short write in several streams waits only for earlier writes in those streams`() {
        var rig = Rig()
        let batch = rig.submit(3_000, streams: [1])
        let free = rig.submit(2, streams: [2, 3])
        let behind = rig.submit(2, streams: [1, 2])
        let last = rig.submit(1, streams: [2])
        #expect(rig.log.last?.write == free)
        while rig.log.count < 3_005 { rig.commit() }
        #expect(rig.log.suffix(4).map(\.write) == [batch, behind, behind, last])
    }

    @Test(arguments: [false, true])
    func `the bulk window narrows while other clients write, at this node or at another`(
        isLocal: Bool
    ) {
        var rig = Rig { $0.bulkShare = 100 }
        rig.submit(16_000)
        if isLocal { rig.submit(1) }
        rig.commit(foreign: isLocal ? 0 : 1)
        #expect(rig.commandsInFlight == 32)
        rig.commit(after: 1_000)
        #expect(rig.commandsInFlight == 2_048)
    }

    @Test func `the bulk window grows with the round trip time between distant nodes`() {
        var rig = Rig { $0.bulkShare = 100 }
        rig.share()
        rig.submit(16_000)
        rig.commit(after: 20, foreign: 1)
        #expect(rig.commandsInFlight == 20 * 32)
        // One slow commit must not widen the window, which follows the shortest round trip.
        rig.commit(after: 500, foreign: 1)
        #expect(rig.commandsInFlight == 20 * 32)
    }

    @Test(arguments: [(50, 1), (20, 4)] as [(Int, UInt64)])
    func `bulk work pauses after each chunk, to leave other clients their share of the time`(
        share: Int,
        pause: UInt64
    ) {
        var rig = Rig { $0.bulkShare = share }
        rig.share()
        rig.submit(1_000)
        rig.commit(after: 1)
        #expect(rig.scheduler.window.nextUpdate == rig.after(pause))
        rig.pass(pause - 1)
        #expect(rig.commandsInFlight == 0)
        rig.pass(1)
        #expect(rig.commandsInFlight > 0)
    }

    @Test func `a hurried batch keeps the full bulk window and never pauses, even if others write`()
    {
        var rig = Rig()
        rig.share()
        rig.submit(10_000) { $0.priority = .hurried }
        rig.commit(foreign: 1)
        #expect(rig.commandsInFlight == 2_048)
    }

    @Test func `a store's facts take turns with an import instead of waiting for all of it`() {
        var rig = Rig { $0.bulkShare = 100 }
        rig.share()
        rig.submit(10_000, streams: [1])
        let facts = rig.submit(1, streams: [2]) { $0.priority = .bulk }
        for _ in 0..<2 { rig.commit() }
        #expect(rig.log.contains { $0.write == facts })
    }

    @Test
    func `while the database lags and others write, only one bulk command is in flight at a time`()
    {
        var rig = Rig { $0.bulkShare = 100 }
        rig.share()
        rig.backpressure.update(backlog: 500, now: rig.now)
        rig.submit(1_000)
        for _ in 0..<3 {
            #expect(rig.commandsInFlight == 1)
            rig.commit()
        }
    }

    @Test
    func `bulk writes beyond 128 MiB of waiting batches are refused, but a sale still passes`() {
        var rig = Rig()
        for _ in 0..<32 { rig.submit(64, bytes: 64 << 10) }
        #expect(rig.refused.isEmpty && rig.scheduler.waitingBytes == 128 << 20)
        let over = rig.submit(64, bytes: 64 << 10)
        #expect(rig.refused.map(\.write) == Array(repeating: over, count: 64))
        let sale = rig.submit(1)
        #expect(rig.log.last?.write == sale)
    }

    @Test
    func `a start deadline refuses only an unstarted write and the later writes of its stream`() {
        var rig = Rig()
        let soon = rig.after(100)
        rig.submit(3_000) { $0.startDeadline = soon }
        let late = rig.submit(100, streams: [1]) { $0.startDeadline = soon }
        let next = rig.submit(100, streams: [1])
        rig.submit(100, streams: [2])
        rig.pass(100)
        #expect(Set(rig.refused.map(\.write)) == [late, next])
    }

    @Test(arguments: 1...30 as ClosedRange<UInt64>)
    func `the scheduler releases or refuses each command once, and keeps each stream in order`(
        seed: UInt64
    ) {
        var random = SplitMix(seed: seed)
        var rig = Rig {
            ($0.quantumBytes, $0.windowBytesMax, $0.waitingBytesMax) = (256, 1_024, 20_000)
        }
        var writes: [UInt64: (count: Int, streams: [Int])] = [:]
        for _ in 0..<400 {
            switch Int.random(in: 0..<20, using: &random) {
            case 0..<12:
                let count = [1, 1, 3, 40].randomElement(using: &random) ?? 1
                let streams = (0..<Int.random(in: 0...3, using: &random)).map { _ in
                    Int.random(in: 0..<6, using: &random)
                }
                let deadline = rig.after(.random(in: 1...200, using: &random))
                writes[rig.submit(count, bytes: 64, streams: streams) { $0.deadline = deadline }] =
                    (count, streams)
            case 12:
                rig.scheduler.refuse(
                    SubmitToken(rawValue: .random(in: 0...UInt64(writes.count), using: &random)),
                    .overloaded
                )
                rig.turn()
            default:
                rig.commit(after: .random(in: 0...5, using: &random))
            }
            #expect(rig.scheduler.waitingBytes <= 20_000)
        }
        for _ in 0..<1_000 { rig.commit() }
        #expect(rig.scheduler.waitingBytes == 0 && rig.scheduler.window.costInFlight == 0)
        let all = rig.log + rig.refused
        #expect(
            all.count == Set(all).count && all.count == writes.values.reduce(0) { $0 + $1.count }
        )
        for stream in 0..<6 {
            let order = rig.log.filter { writes[$0.write]?.streams.contains(stream) == true }
            #expect(
                zip(order, order.dropFirst()).allSatisfy {
                    ($0.write, $0.offset) < ($1.write, $1.offset)
                }
            )
        }
    }
}
