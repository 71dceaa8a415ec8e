import Ledger
import LedgerMachine
import Raft
import Testing

@testable import Node
@testable import Replica

/// Short commands are decoded ahead of their turn, and must still be applied at the right index.
struct ReadAheadTests {
    private var cluster: TestCluster
    private let follower: NodeID
    private let leader: Status

    init() throws {
        cluster = try TestCluster(3)
        let id = try cluster.electLeader()
        leader = try unwrap(cluster.nodes[id]?.raftStatus)
        follower = try unwrap(cluster.followers.first)
        cluster.cut = [follower]
    }

    /// Returns the command that creates item `number`; every eleventh command is too long to be decoded ahead.
    private static func payload(_ number: Int) -> [UInt8] {
        let title = String(repeating: "x", count: number.isMultiple(of: 11) ? 500 : 1)
        let item = UpsertItem(sku: SKU(unchecked: "item-\(number)"), title: title)
        let request = Request(
            id: RequestID(unchecked: "request-\(number)"),
            actor: Ledger.Actor(unchecked: "till"),
            command: .upsertItem(item)
        )
        var bytes: [UInt8] = []
        LedgerEntry.encode(request, into: &bytes)
        return bytes
    }

    /// Commits the payloads at the follower, which applies `perTurn` entries in each turn.
    private mutating func commit(_ payloads: [[UInt8]], perTurn: Int) throws {
        let entries = payloads.enumerated().map { offset, payload in
            Entry(
                term: leader.term,
                index: leader.last.index.advanced(by: offset + 1),
                kind: .command,
                payload: payload
            )
        }
        let last = try unwrap(entries.last)
        let envelope = Envelope(
            from: try unwrap(leader.leader),
            to: follower,
            term: leader.term,
            message: .append(Append(previous: leader.last, commit: last.index, entries: entries))
        )
        cluster.step(follower, .raft(envelope))
        for _ in 0...payloads.count {
            var applied = 0
            cluster.flush(follower) {
                applied += 1
                return applied == perTurn
            }
            for (id, input) in cluster.inbox { cluster.step(id, input) }
            cluster.inbox = []
        }
    }

    private func items() throws -> [String] {
        let state = try unwrap(cluster.nodes[follower]?.machine.state)
        return (0..<state.header.lastItemKey).compactMap { state.item(ItemKey($0 + 1))?.sku.text }
    }

    @Test(arguments: [1, 3, 8, 9, 100])
    mutating func `commands decoded ahead are each applied once and in order, wherever a turn ends`(
        perTurn: Int
    ) throws {
        try commit((1...40).map(Self.payload), perTurn: perTurn)
        #expect(try items() == (1...40).map { "item-\($0)" })
    }

    @Test
    mutating func
        `an undecodable command halts the node only after the earlier commands are applied`() throws
    {
        try commit((1...8).map { $0 == 5 ? [1, 99] : Self.payload($0) }, perTurn: 100)
        #expect(try items() == (1...4).map { "item-\($0)" })
        let index = leader.last.index.advanced(by: 5)
        let error = LedgerCodecError.unknownKind(99)
        #expect(cluster.nodes[follower]?.halted == .unreadableEntry(index, "\(error)"))
    }
}
