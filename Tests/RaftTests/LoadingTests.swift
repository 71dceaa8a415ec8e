import Raft
import Testing

/// Loading entries from disk for a lagging peer, when they are not in the leader's memory.
struct LoadingTests {
    @Test func `the leader loads the next entries if a peer acknowledges more during a disk read`()
        throws
    {
        var core = try leader(keeping: 0)
        var effects = try step(&core, .appendReply(.rejected(previous: 4, hint: hint(1))))
        effects = try step(&core, .appendReply(.accepted(match: 1, freeBytes: 1 << 20, applied: 1)))
        let load = try #require(effects.load.first)
        #expect(load.from == 2)

        // An append from before the probe is acknowledged late, so the peer has more than the leader assumed.
        effects = try step(&core, .appendReply(.accepted(match: 2, freeBytes: 1 << 20, applied: 1)))
        #expect(effects.load.isEmpty)
        effects = try run(
            &core,
            .entriesLoaded(
                LoadedEntries(peer: "n2", from: 2, entries: Array(testEntries([1, 1, 1, 1])[1...]))
            )
        )
        #expect(effects.load.map(\.from) == [3])
    }

    @Test func `one disk read brings a lagging peer up to the in-memory entries as they advance`()
        throws
    {
        var core = try leader(keeping: 3)
        _ = try step(&core, .appendReply(.rejected(previous: 4, hint: hint(1))))
        var effects = try step(
            &core,
            .appendReply(.accepted(match: 1, freeBytes: 1 << 20, applied: 1))
        )
        let load = try #require(effects.load.first)
        _ = try run(&core, .propose(Proposal(token: ProposalToken(rawValue: 1), payloads: [[1]])))
        #expect(core.entry(at: 3) == nil)
        let entries = testEntries([1, 1, 1, 1]).filter { load.from...load.through ~= $0.index }
        effects = try run(
            &core,
            .entriesLoaded(LoadedEntries(peer: "n2", from: load.from, entries: entries))
        )
        #expect(effects.load.isEmpty)
    }

    private func hint(_ index: LogIndex) -> LogPosition { LogPosition(index: index, term: 1) }

    /// Returns the leader of three voters, which caches only `count` durable, applied entries in memory.
    private func leader(keeping count: Int) throws -> RaftCore {
        var limits = Limits()
        limits.windowEntriesMax = count
        var core = try RaftCore(
            RaftConfiguration(id: "n1", limits: limits),
            restoring: RestoredState(
                configuration: Configuration(voters: ["n1", "n2", "n3"]) ?? .empty,
                hardState: HardState(term: 1),
                entries: testEntries([1, 1, 1, 1]),
                appliedIndex: 4
            ),
            seed: 1
        )
        _ = try run(&core, .manual(.campaign))
        _ = try run(&core, .storageDone(1))
        _ = try run(&core, received(.voteReply(VoteReply(isGranted: true)), from: "n3"))
        #expect(core.status.role == .leader)
        return core
    }

    private func step(_ core: inout RaftCore, _ message: Message) throws -> Effects {
        try run(&core, received(message, from: "n2"))
    }

    private func received(_ message: Message, from sender: NodeID) -> Input {
        .received(Envelope(from: sender, to: "n1", term: 2, message: message))
    }

    private func run(_ core: inout RaftCore, _ input: Input) throws -> Effects {
        var effects = Effects()
        try core.run([input], into: &effects)
        return effects
    }
}
