import Raft
import Testing

struct LedgerIDTests {
    private let ledger = LedgerID(high: 0xAB, low: .max)

    private func leader(with entries: [Entry]) throws -> TestNode {
        var settings = RaftConfiguration(id: "n1")
        settings.proposedLedger = ledger
        var node = try TestNode(
            settings,
            configuration: try #require(Configuration(voters: ["n1"])),
            hardState: HardState(term: entries.last?.term ?? 0),
            entries: entries,
            seed: 1
        )
        node.run([.manual(.campaign)])
        #expect(node.status.role == .leader)
        return node
    }

    @Test func `rule 30: the first entry of a log sets the ledger's identity`() throws {
        let status = try leader(with: []).status
        #expect(status.commitIndex == 1 && status.configuration.index == 1)
        #expect(status.configuration.configuration == Configuration(voters: ["n1"], ledger: ledger))
    }

    @Test
    func `rule 30: a leader whose log already has entries does not give the ledger a new identity`()
        throws
    {
        let status = try leader(with: testEntries([1])).status
        #expect(status.commitIndex == 2)
        #expect(status.configuration.configuration.ledger == .legacy)
    }

    @Test func `the ledger's identity survives a membership change`() throws {
        let first = try #require(Configuration(voters: ["n1", "n2"], ledger: ledger))
        let changed = try first.entering([ConfigurationEdit(.remove, "n2")]).leaving()
        #expect(changed.ledger == ledger && changed.retired == ["n2"])
        #expect(try Configuration(payload: changed.encoded) == changed)
    }

    @Test func `earlier releases see the ledger's identity as a retired node name`() throws {
        let name: NodeID = "ledger=00000000000000abffffffffffffffff"
        let old = try #require(Configuration(voters: ["n1"], retired: ["a", name, "z"]))
        let new = try #require(Configuration(voters: ["n1"], retired: ["a", "z"], ledger: ledger))
        #expect(old.encoded == new.encoded)
        #expect(try Configuration(payload: old.encoded) == new)
    }

    @Test func `a ledger identity parses only from 32 lower-case hexadecimal digits`() {
        #expect(LedgerID(ledger.description) == ledger)
        for text in [
            "", "ab", ledger.description.uppercased(), "+" + ledger.description.dropFirst(),
        ] {
            #expect(LedgerID(text) == nil, "\(text)")
        }
    }
}
