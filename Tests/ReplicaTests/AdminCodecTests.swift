import Ledger
import NIOCore
import NodeInterface
import Raft
import Testing

@testable import Node
@testable import Replica

/// The encoding of admin requests, their results and node statuses between nodes.
@Suite struct AdminCodecTests {
    static let requests: [AdminRequest] = [
        .transferLeadership(to: nil), .transferLeadership(to: "n3"),
        .change(.add("n4", address: "h:1", asLearner: true), expecting: nil),
        .change(.add("n4", address: "", asLearner: false), expecting: LogIndex(0)),
        .change(.remove("n2"), expecting: LogIndex(9)), .change(.promote("n4"), expecting: nil),
        .change(.demote("n2"), expecting: nil),
        .change(.replace("n2", with: "n4", address: "h:1"), expecting: LogIndex(12)),
        .change(.exactly(voters: ["n1", "n2"], learners: ["n3"]), expecting: nil),
    ]

    static let results: [AdminResult] =
        [.accepted(LogIndex(7)), .transferring(to: "n2"), .noLeader, .unknown]
        + AdminRefusal.Reason.allCases.map { .refused(AdminRefusal($0, "why")) }
        + [.refused(AdminRefusal(.configurationMoved, "", configuration: LogIndex(12)))]

    static var statuses: [NodeStatus] {
        var plain = NodeStatus(
            id: "n1",
            role: .learner,
            term: 3,
            leader: nil,
            commit: Position(1),
            applied: Position(2),
            stored: Position(3),
            logFirst: Position(4),
            logLast: Position(5),
            staleness: nil,
            isReady: false,
            writeRefusal: nil,
            members: []
        )
        plain.isRemoved = true
        var full = plain
        full.role = .leader
        full.leader = "n1"
        full.staleness = .milliseconds(7)
        full.isReady = true
        full.writeRefusal = "the disk is full"
        full.cluster = "f5c1b947"
        full.configurationIndex = Position(6)
        full.isJoint = true
        full.isRemoved = false
        full.transferTarget = "n2"
        full.joining = JoiningStatus(
            node: "n4",
            replacing: "n2",
            round: 3,
            target: Position(8)
        )
        full.givenUp = AbandonedPromotion(
            node: "n5",
            reason: .noProgress,
            configurationIndex: Position(2)
        )
        full.members = [
            MemberStatus(
                id: "n2",
                peerAddress: "h:1",
                isVoter: true,
                connection: "connected",
                match: Position(5),
                part: .outgoing,
                mode: "replicate",
                silence: .milliseconds(20)
            ),
            MemberStatus(
                id: "n4",
                peerAddress: "",
                isVoter: false,
                connection: "unknown",
                match: nil
            ),
        ]
        full.members[1].state = SnapshotTransferProgress(sentBytes: 7, bytes: 9)
        return [plain, full]
    }

    private static func frame(_ bytes: [UInt8]) -> StatusFrame? {
        StatusFrame(decoding: bytes.span.bytes)
    }

    private static func request(_ bytes: [UInt8]) -> AdminRequest? {
        AdminRequest(decoding: bytes.span.bytes)
    }

    private static func result(_ bytes: [UInt8]) -> AdminResult? {
        AdminResult(decoding: bytes.span.bytes)
    }

    @Test(arguments: requests)
    func `an admin request survives encoding and decoding`(request: AdminRequest) {
        var bytes: [UInt8] = []
        request.encode(into: &bytes)
        #expect(Self.request(bytes) == request)
        for count in bytes.indices {
            #expect(Self.request(Array(bytes[..<count])) != request)
        }
    }

    @Test(arguments: results)
    func `an admin result survives encoding and decoding`(result: AdminResult) {
        var bytes: [UInt8] = []
        result.encode(into: &bytes)
        #expect(Self.result(bytes) == result)
        for count in bytes.indices {
            #expect(Self.result(Array(bytes[..<count])) == nil)
        }
    }

    @Test(arguments: statuses)
    func `a node status survives encoding, and fails to decode with missing or extra bytes`(
        status: NodeStatus
    ) throws {
        var bytes: [UInt8] = []
        StatusFrame(id: 77, status: status).encode(into: &bytes)
        let frame = try #require(Self.frame(bytes))
        #expect(frame.id == 77)
        // Reflection compares every field of the status.
        #expect(String(reflecting: frame.status) == String(reflecting: Optional(status)))
        for count in bytes.indices where count != 8 {
            #expect(Self.frame(Array(bytes[..<count])) == nil)
        }
        #expect(Self.frame((bytes + [0])) == nil)
    }

    @Test func `a status query is encoded as just its id, without a status`() throws {
        var bytes: [UInt8] = []
        StatusFrame(id: .max, status: nil).encode(into: &bytes)
        let frame = try #require(Self.frame(bytes))
        #expect(frame.id == .max)
        #expect(frame.status == nil)
    }

    @Test
    func `a node status with a flipped bit never traps, and never decodes to the original status`()
    {
        var bytes: [UInt8] = []
        StatusFrame(id: 1, status: Self.statuses[1]).encode(into: &bytes)
        for place in 8..<bytes.count {
            for bit in 0..<8 {
                var changed = bytes
                changed[place] ^= 1 << UInt8(bit)
                let frame = Self.frame(changed)
                #expect(
                    frame.map { String(reflecting: $0.status) }
                        != String(reflecting: Optional(Self.statuses[1]))
                )
            }
        }
    }
}
