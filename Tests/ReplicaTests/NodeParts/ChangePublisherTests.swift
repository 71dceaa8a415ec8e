import Ledger
import LedgerDatabase
import NIOCore
import NodeInterface
import Synchronization
import TestSupport
import Testing

@testable import JournalFeed
@testable import Node
@testable import Replica

/// Subscribers that wait for changes from a `ChangePublisher`, which runs with a real reader thread.
struct ChangePublisherTests {
    private final class Answers: Sendable {
        private let list = Mutex<[Int: [String]]>([:])
        func add(_ name: Int, _ text: String) {
            list.withLock { $0[name, default: []].append(text) }
        }
        subscript(name: Int) -> [String] { list.withLock { $0[name] ?? [] } }
    }

    private final class Desk: Sendable {
        let publisher: ChangePublisher
        private let readers: ReaderPool
        private let directory: TemporaryDirectory
        private let given = Answers()

        init(waitersMax: Int = 8) throws {
            directory = try TemporaryDirectory()
            let file = DatabaseFile(path: directory.path("ledger.db"), cluster: "test")
            try file.prepare()
            readers = ReaderPool(file, threads: 1, jobsMax: 1)
            publisher = ChangePublisher(readers, bytesRetained: 1 << 20, waitersMax: waitersMax)
        }

        deinit { readers.stop() }

        func ask(_ name: Int, after sequence: UInt64 = 0, timeout: TimeAmount = .minutes(1)) {
            publisher.ask(
                ChangeQuery(
                    cursor: .sequence(sequence),
                    location: nil,
                    limit: 10,
                    deadline: .now() + timeout,
                    completion: { [given] result in
                        let text =
                            switch result {
                            case .success(let batch): "\(batch.changes.count)"
                            case .failure(let failure): "\(failure)"
                            }
                        given.add(name, text)
                    }
                )
            )
        }

        func write(_ sequence: UInt64) {
            let rows = AppendedRows([.sample(sequence, at: "s1", sequence)])
            publisher.publish(
                [rows],
                ChangedNames(),
                applied: Position(sequence),
                stored: Position(0)
            )
        }

        func answers(_ name: Int) -> [String] { given[name] }

        func suspend() { readers.suspend() }
    }

    private static let notReady = "\(QueryFailure.read(.notReady))"

    @Test func `a waiting subscriber is answered at its deadline, or when the publisher ends`()
        async throws
    {
        let publisher = try Desk()
        publisher.ask(1, timeout: .seconds(1))
        publisher.ask(2, timeout: .minutes(1))
        publisher.publisher.tick(now: .now() - .seconds(1))
        #expect(publisher.answers(1) == [])
        // The buffer reads the real clock itself, so the test has to wait for the deadline.
        try await eventually {
            publisher.publisher.tick(now: .now())
            return publisher.answers(1) == ["0"]
        }
        #expect(publisher.answers(2) == [])
        publisher.publisher.end()
        try await eventually { publisher.answers(2) == [Self.notReady] }
        publisher.ask(3)
        #expect(publisher.answers(3) == [Self.notReady])
        #expect(publisher.answers(1) == ["0"])
    }

    @Test
    func `the first change is published at once, and the following ones together at the next tick`()
        async throws
    {
        let publisher = try Desk()
        publisher.ask(1)
        publisher.write(1)
        try await eventually { publisher.answers(1) == ["1"] }
        publisher.ask(2, after: 1)
        for sequence in 2...UInt64(9) {
            publisher.write(sequence)
            await Task.yield()
        }
        #expect(publisher.answers(2) == [])
        publisher.publisher.tick(now: .now())
        try await eventually { publisher.answers(2) == ["8"] }
        // After a tick without changes, the next change is published at once again.
        publisher.publisher.tick(now: .now())
        publisher.ask(3, after: 9)
        publisher.write(10)
        try await eventually { publisher.answers(3) == ["1"] }
    }

    @Test func `subscribers beyond the publisher's limit are refused as overloaded`() async throws {
        let publisher = try Desk(waitersMax: 2)
        for name in 1...3 { publisher.ask(name) }
        #expect(publisher.answers(3) == ["\(QueryFailure.read(.overloaded))"])
        #expect(publisher.publisher.counts.followers == 2)
    }

    @Test func `subscribers get a not-ready error while the database file is being replaced`()
        async throws
    {
        let publisher = try Desk()
        publisher.ask(1, after: 1)
        try await eventually("a cursor ahead is answered") { publisher.answers(1).count == 1 }
        publisher.ask(2, timeout: .milliseconds(10))
        publisher.suspend()
        try await eventually {
            publisher.publisher.tick(now: .now())
            return publisher.answers(2) == [Self.notReady]
        }
        publisher.ask(3, after: 5)
        #expect(publisher.answers(3) == [Self.notReady])
    }
}
