import Raft
import Testing

@testable import Node
@testable import Replica

struct SendPaceTests {
    /// The `SendPace` of the leader n1, which has been writing once a millisecond.
    private struct Leader {
        var pace = SendPace()
        var term: Term = 1
        var now = NodeInstant(nanoseconds: 0)
        let members: Configuration

        init(_ members: Configuration? = Configuration(voters: ["n1", "n2", "n3"])) throws {
            self.members = try #require(members)
            write(200, milliseconds: 1)
        }

        mutating func write(_ count: Int, milliseconds: UInt64) {
            for _ in 0..<count {
                now = now.advanced(byNanoseconds: milliseconds * 1_000_000)
                pace.noteWrite(through: 10, now: now)
            }
        }

        mutating func record(_ peers: NodeID..., match: LogIndex) {
            let reply = Message.appendReply(.accepted(match: match, freeBytes: 1, applied: 0))
            for peer in peers {
                pace.note(received: Envelope(from: peer, to: "n1", term: term, message: reply))
            }
        }

        var proposalMin: Int { pace.proposalMin(among: members, now: now) }

        /// Returns the peers to which the message would be sent without delay.
        mutating func send(_ message: Message) -> [NodeID] {
            members.members.dropFirst().filter {
                let envelope = Envelope(from: "n1", to: $0, term: term, message: message)
                return !pace.mayWait(envelope, among: members)
            }
        }

        mutating func append(commit: LogIndex = 0, bytes: Int = 100) -> [NodeID] {
            let previous = LogPosition(index: 9, term: 1)
            let payload = [UInt8](repeating: 0, count: bytes)
            let entry = Entry(term: 1, index: 10, kind: .command, payload: payload)
            return send(.append(Append(previous: previous, commit: commit, entries: [entry])))
        }

        mutating func beat(commit: LogIndex = 0, sequence: UInt64) -> [NodeID] {
            send(.heartbeat(Heartbeat(commit: commit, sequence: sequence)))
        }
    }

    @Test func `a busy leader sends entries without delay only to its currently fastest follower`()
        throws
    {
        var leader = try Leader()
        #expect(leader.append() == ["n2", "n3"])
        leader.record("n3", "n2", "n3", match: 5)
        #expect(leader.append() == ["n3"])
        leader.record("n2", "n3", match: 6)
        #expect(leader.append() == ["n2"])
    }

    @Test
    func `a busy leader of five voters sends entries at once to its two fastest voting followers`()
        throws
    {
        let voters: [NodeID] = ["n1", "n2", "n3", "n4", "n5"]
        var leader = try Leader(Configuration(voters: voters, learners: ["n6"]))
        leader.record("n6", "n5", match: 5)
        #expect(leader.append() == ["n2", "n3", "n4", "n5"])
        leader.record("n3", "n2", match: 5)
        #expect(leader.append() == ["n3", "n5"])
    }

    @Test func `in a joint configuration a busy leader sends entries at once to all voters`() throws
    {
        let joint = Configuration(voters: ["n1", "n2", "n4"], outgoing: ["n1", "n2", "n3"])
        var leader = try Leader(joint)
        leader.record("n4", "n3", "n2", match: 5)
        #expect(leader.append() == ["n2", "n3", "n4"])
    }

    @Test
    func `peers' progress in an earlier term does not decide which get entries without delay`()
        throws
    {
        var leader = try Leader()
        leader.record("n2", match: 9)
        leader.term = 3
        #expect(leader.append() == ["n2", "n3"])
        leader.record("n3", match: 7)
        #expect(leader.append() == ["n3"])
    }

    @Test func `a busy leader delays commit notices, but never a heartbeat that asks for a reply`()
        throws
    {
        var leader = try Leader()
        leader.record("n2", match: 5)
        #expect(leader.beat(sequence: 0) == [])
        #expect(leader.beat(sequence: 1) == ["n2", "n3"])
    }

    @Test func `a leader delays nothing while writes are infrequent or come only in a short burst`()
        throws
    {
        var leader = try Leader()
        leader.record("n2", match: 5)
        leader.write(40, milliseconds: 10)
        leader.write(10, milliseconds: 1)
        #expect(leader.append() == ["n2", "n3"])
        #expect(leader.beat(sequence: 0) == ["n2", "n3"])
        #expect(leader.proposalMin == 1)
    }

    @Test func `a busy leader briefly holds a small batch until a majority has the previous write`()
        throws
    {
        var leader = try Leader()
        leader.record("n2", match: 9)
        #expect(leader.proposalMin == SendPace.batchRequestsMin)
        var later = leader
        later.now = later.now.advanced(byNanoseconds: SendPace.hold)
        #expect(later.proposalMin == 1)
        leader.record("n3", match: 10)
        #expect(leader.proposalMin == 1)
        #expect(try Leader(Configuration(voters: ["n1"], learners: ["n2"])).proposalMin == 1)
    }

    @Test func `messages to a follower are not delayed while its readers wait for a commit index`()
        throws
    {
        var leader = try Leader()
        leader.record("n2", match: 8)
        leader.pace.note(sent: .readIndexReply(id: 1, index: 8), to: "n3")
        #expect(leader.beat(commit: 7, sequence: 0) == ["n3"])
        #expect(leader.append(commit: 8) == ["n2", "n3"])
        #expect(leader.append(commit: 9) == ["n2"])
    }

    @Test func `no message is delayed between sending a large entry and announcing its commit`()
        throws
    {
        var leader = try Leader()
        leader.record("n2", match: 9)
        #expect(leader.append(commit: 8, bytes: Entry.longPayloadBytes - 1) == ["n2"])
        #expect(leader.append(commit: 8, bytes: Entry.longPayloadBytes) == ["n2", "n3"])
        // A read that waits for a lower index does not end the fast sending early.
        leader.pace.note(sent: .readIndexReply(id: 1, index: 9), to: "n3")
        #expect(leader.beat(commit: 9, sequence: 0) == ["n2", "n3"])
        #expect(leader.beat(commit: 10, sequence: 0) == ["n2", "n3"])
        #expect(leader.beat(commit: 11, sequence: 0) == [])
    }
}
