import Ledger
import NIOCore
import Testing

@testable import Node

struct BulkLaneTests {
    private typealias Node = AdmittingNode

    private let node = Node()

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
        #expect(node.log.filter { $0.hasPrefix("long") } == Node.names("long", 900))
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
            node.admission.stored()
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
        let label = SubmittedCall.Label(
            commands.map {
                Request(id: RequestID(unchecked: "a"), actor: Actor(unchecked: "erp"), command: $0)
            }
        )
        #expect(
            label.documents
                == Array(repeating: .reservation(ReservationID(unchecked: "r")), count: 4)
        )
        for _ in 0..<10 {
            node.submit("orders", count: Node.wide, by: "erp", documents: Node.wide)
            #expect(node.unanswered.count == Node.narrow / 2)
            node.answer(1_000)
            #expect(node.told["orders"] == Array(repeating: Node.done, count: Node.wide))
        }
    }

    @Test func `commands that name long documents count with the lines of those`() {
        let lines = 7 * 1_024 / SubmittedCall.lineBytes
        node.submit("orders", count: 40, by: "erp", documents: 40, knownLines: 40 * lines)
        #expect(node.unanswered.count == Node.narrow / 8)
        node.answer(1_000)
        #expect(node.told["orders"] == Array(repeating: Node.done, count: 40))
    }

    @Test(arguments: [("erp", "erp"), ("erp", nil), (nil, "till")] as [(String?, String?)])
    func `what may be the same actor's keeps its order`(first: String?, second: String?) {
        node.submit("long", count: 500, by: first)
        node.submit("short", count: 1, by: second)
        node.answer(1_000)
        #expect(node.log == Node.names("long", 500) + ["short0"])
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
        #expect(node.log == Node.names("lost", Node.narrow) + Node.names("next", 300))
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
        #expect(node.log == Node.names("late", Node.narrow))
        node.submit("again", count: 1_000, by: "other")
        node.answer(1_000)
        #expect(node.told["again"] == Array(repeating: Node.done, count: 1_000))
    }
}
