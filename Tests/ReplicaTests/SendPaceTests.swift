import Raft
import Testing

@testable import Node
@testable import Replica

struct SendPaceTests {
    /// n1 leads, and has been writing once a millisecond.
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

        /// Who gets it at once.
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

    @Test func `the quickest follower gets entries at once, until it is overtaken`() throws {
        var leader = try Leader()
        #expect(leader.append() == ["n2", "n3"])
        leader.record("n3", "n2", "n3", match: 5)
        #expect(leader.append() == ["n3"])
        leader.record("n2", "n3", match: 6)
        #expect(leader.append() == ["n2"])
    }

    @Test func `of five voters two followers do, and no learner counts`() throws {
        let voters: [NodeID] = ["n1", "n2", "n3", "n4", "n5"]
        var leader = try Leader(Configuration(voters: voters, learners: ["n6"]))
        leader.record("n6", "n5", match: 5)
        #expect(leader.append() == ["n2", "n3", "n4", "n5"])
        leader.record("n3", "n2", match: 5)
        #expect(leader.append() == ["n3", "n5"])
    }

    @Test func `while two sets of voters decide, all of them do`() throws {
        let joint = Configuration(voters: ["n1", "n2", "n4"], outgoing: ["n1", "n2", "n3"])
        var leader = try Leader(joint)
        leader.record("n4", "n3", "n2", match: 5)
        #expect(leader.append() == ["n2", "n3", "n4"])
    }

    @Test func `how far peers were in an earlier term counts for nothing`() throws {
        var leader = try Leader()
        leader.record("n2", match: 9)
        leader.term = 3
        #expect(leader.append() == ["n2", "n3"])
        leader.record("n3", match: 7)
        #expect(leader.append() == ["n3"])
    }

    @Test func `a notice of a commit waits, and a heartbeat that asks for a reply never`() throws {
        var leader = try Leader()
        leader.record("n2", match: 5)
        #expect(leader.beat(sequence: 0) == [])
        #expect(leader.beat(sequence: 1) == ["n2", "n3"])
    }

    @Test func `nothing waits while writes are apart, or only a few come in a row`() throws {
        var leader = try Leader()
        leader.record("n2", match: 5)
        leader.write(40, milliseconds: 10)
        leader.write(10, milliseconds: 1)
        #expect(leader.append() == ["n2", "n3"])
        #expect(leader.beat(sequence: 0) == ["n2", "n3"])
        #expect(leader.proposalMin == 1)
    }

    @Test func `a few requests wait until a majority has the last write, or for a hold`() throws {
        var leader = try Leader()
        leader.record("n2", match: 9)
        #expect(leader.proposalMin == SendPace.worthAWrite)
        var later = leader
        later.now = later.now.advanced(byNanoseconds: SendPace.hold)
        #expect(later.proposalMin == 1)
        leader.record("n3", match: 10)
        #expect(leader.proposalMin == 1)
        #expect(try Leader(Configuration(voters: ["n1"], learners: ["n2"])).proposalMin == 1)
    }

    @Test func `a follower's readers wait for no hold`() throws {
        var leader = try Leader()
        leader.record("n2", match: 8)
        leader.pace.note(sent: .readIndexReply(id: 1, index: 8), to: "n3")
        #expect(leader.beat(commit: 7, sequence: 0) == ["n3"])
        #expect(leader.append(commit: 8) == ["n2", "n3"])
        #expect(leader.append(commit: 9) == ["n2"])
    }

    @Test func `nothing waits from a long entry to the notice of its commit`() throws {
        var leader = try Leader()
        leader.record("n2", match: 9)
        #expect(leader.append(commit: 8, bytes: Entry.longPayloadBytes - 1) == ["n2"])
        #expect(leader.append(commit: 8, bytes: Entry.longPayloadBytes) == ["n2", "n3"])
        // A reader that needs less changes nothing.
        leader.pace.note(sent: .readIndexReply(id: 1, index: 9), to: "n3")
        #expect(leader.beat(commit: 9, sequence: 0) == ["n2", "n3"])
        #expect(leader.beat(commit: 10, sequence: 0) == ["n2", "n3"])
        #expect(leader.beat(commit: 11, sequence: 0) == [])
    }
}
