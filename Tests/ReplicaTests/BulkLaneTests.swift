import Ledger
import NIOCore
import Testing

@testable import Replica

struct BulkLaneTests {
    /// A lane before a log that answers when it is told to; an entry has a kibibyte, and begins with its name.
    private final class Node {
        static let narrow = BulkWindow.narrowBytes / 1_024
        static let wide = BulkWindow.wideBytes / 1_024
        lazy var lane = BulkLane(bytesMax: 1_000 * 1_024) { [unowned self] in now }
        var now = NIODeadline.uptimeNanoseconds(0)
        var isStoreBehind = false
        private(set) var log: [String] = []
        private(set) var unanswered: [(SubmitVerdict) -> Void] = []
        /// What each submission was told, in the order of its entries.
        private(set) var told: [String: [SubmitResult?]] = [:]

        func submit(_ name: String, count: Int, by actor: String?, surcharge: Int = 0) {
            let entries = (0..<count).map { index in
                let text = Array("\(name)\(index)".utf8)
                return text + repeatElement(0, count: 1_024 - text.count)
            }
            told[name] = Array(repeating: nil, count: count)
            let done: BulkLane.Completion = { [self] index, verdict in
                #expect(told[name]?[index] == .some(nil))
                if case .result(let result) = verdict { told[name]?[index] = result }
            }
            let (actor, deadline) = (actor.map { Actor(unchecked: $0) }, now + .seconds(1))
            let label = BulkLane.Label(actor: actor, surcharge: surcharge)
            if lane.takes(entries, label, deadline: deadline, done: done) {
                advance()
            } else {
                handIn(entries, deadline, done)
            }
        }

        func answer(_ count: Int, _ result: SubmitResult = Node.done) {
            for _ in 0..<count where !unanswered.isEmpty {
                unanswered.removeFirst()(.result(result))
                advance()
            }
        }

        static let done = SubmitResult.answered(
            Answer(position: Position(1), logTime: LogTime(microseconds: 1), outcome: .done)
        )

        func advance() {
            if lane.isDue(isStoreBehind: isStoreBehind) { lane.advance(handIn: handIn) }
        }

        private func handIn(
            _ entries: [[UInt8]],
            _: NIODeadline,
            _ done: @escaping BulkLane.Completion
        ) {
            log += entries.map { String(decoding: $0.prefix { $0 != 0 }, as: UTF8.self) }
            for index in entries.indices { unanswered.append { done(index, $0) } }
        }
    }

    private let node = Node()

    private func names(_ name: String, _ count: Int) -> [String] {
        (0..<count).map { "\(name)\($0)" }
    }

    @Test func `a sale waits for a window of a long submission, and for all of a shorter one`() {
        node.submit("short", count: 2 * Node.wide - 1, by: "erp")
        #expect(node.unanswered.count == 2 * Node.wide - 1)
        node.answer(1_000)
        node.submit("long", count: 900, by: "erp")
        for round in 0..<8 {
            node.submit("sale\(round)-", count: 1, by: "till")
            #expect(node.log.last == "sale\(round)-0")
            #expect((Node.narrow / 2...Node.narrow + 2).contains(node.unanswered.count))
            node.answer(100)
        }
        node.answer(1_000)
        #expect(node.log.filter { $0.hasPrefix("long") } == names("long", 900))
        #expect(node.told["long"] == Array(repeating: Node.done, count: 900))
    }

    /// All that is unanswered is answered after each round trip.
    @Test(arguments: [(false, 1, 128), (true, 1, 32), (true, 25, 64), (true, 200, 128)])
    func `more is under way where nobody waits behind it, or the nodes are far apart`(
        isShared: Bool,
        milliseconds: Int64,
        entries: Int
    ) {
        node.submit("long", count: 900, by: "erp")
        #expect(node.unanswered.count == Node.narrow)
        if isShared { node.submit("sale", count: 1, by: "till") }
        var most = 0
        for _ in 0..<4 {
            node.now = node.now + .milliseconds(milliseconds)
            for _ in node.unanswered {
                node.answer(1)
                most = max(most, node.unanswered.count)
            }
        }
        #expect((entries...entries + 1).contains(most))
    }

    @Test func `a database that is behind gets a piece for each commit, and others go past`() {
        node.submit("long", count: 900, by: "erp")
        node.isStoreBehind = true
        for round in 1...3 {
            node.submit("sale\(round)-", count: 1, by: "till")
            node.answer(1_000)
            #expect(node.log.last == "sale\(round)-0")
            #expect(node.log.count == round * (Node.narrow + 1))
            node.lane.stored()
            node.advance()
        }
        node.isStoreBehind = false
        node.answer(1_000)
        #expect(node.told["long"] == Array(repeating: Node.done, count: 900))
    }

    @Test func `commands that name documents count as longer than they are`() {
        let extend = Command.extend(
            Extend(reservation: ReservationID(unchecked: "r"), ttl: Milliseconds(1))
        )
        let commands = [
            extend, .item("tea"), .batch(Batch(commands: [extend, extend, extend])), .item("rice"),
        ]
        let label = BulkLane.Label(
            commands.map {
                Request(id: RequestID(unchecked: "a"), actor: Actor(unchecked: "erp"), command: $0)
            }
        )
        #expect(label.surcharge == 1_024)
        for _ in 0..<10 {
            node.submit("orders", count: Node.wide, by: "erp", surcharge: label.surcharge)
            #expect(node.unanswered.count == Node.narrow / 2)
            node.answer(1_000)
            #expect(node.told["orders"] == Array(repeating: Node.done, count: Node.wide))
        }
    }

    @Test(arguments: [("erp", "erp"), ("erp", nil), (nil, "till")] as [(String?, String?)])
    func `what may be the same actor's keeps its order`(first: String?, second: String?) {
        node.submit("long", count: 500, by: first)
        node.submit("short", count: 1, by: second)
        node.answer(1_000)
        #expect(node.log == names("long", 500) + ["short0"])
        // Nobody is remembered once the lane has nothing of theirs.
        node.submit("other", count: 500, by: "another")
        node.submit("later", count: 1, by: second ?? first)
        #expect(node.log.last == "later0")
    }

    @Test(arguments: [(SubmitResult.unknown, SubmitResult.noLeader), (.overloaded, .overloaded)])
    func `nothing more is done of a submission that has lost an entry`(
        result: SubmitResult,
        rest: SubmitResult
    ) {
        node.submit("lost", count: 300, by: "erp")
        node.submit("next", count: 300, by: "erp")
        node.answer(Node.narrow, result)
        node.answer(1_000)
        #expect(node.log == names("lost", Node.narrow) + names("next", 300))
        #expect(node.told["lost"] == (0..<300).map { $0 < Node.narrow ? result : rest })
        #expect(node.told["next"] == Array(repeating: Node.done, count: 300))
    }

    @Test func `what finds no room, or waits past its deadline, is refused undone`() {
        node.submit("late", count: 900, by: "erp")
        node.submit("more", count: 300, by: "other")
        #expect(node.told["more"] == Array(repeating: .overloaded, count: 300))
        node.now = node.now + .seconds(1)
        node.answer(1_000)
        #expect(node.told["late"] == (0..<900).map { $0 < Node.narrow ? Node.done : .overloaded })
        #expect(node.log == names("late", Node.narrow))
        node.submit("again", count: 1_000, by: "other")
        node.answer(1_000)
        #expect(node.told["again"] == Array(repeating: Node.done, count: 1_000))
    }
}
