import HTTPCommon
import JSON
import Ledger
import NIOCore
import NodeInterface
import Raft
import Replica
import Shapes

/// Builds the response of `GET /v1/cluster`: each node's own status, the leader's view, and this node's counters.
struct ClusterBody {
    /// The status of the node that serves the request.
    var node: NodeStatus
    /// The statuses that the other members reported.
    var others: ClusterStatusCache.Report
    /// The time of the response, at which all ages are computed.
    var now: NIODeadline
    var samples: [NodeMetrics.Sample]
    /// The latency histogram of the node's requests; `routes` is that of its HTTP requests.
    var requests: Durations
    var routes: Durations
    var vitals: Vitals

    var json: JSONValue { Self.shape.json(self, .http) }

    /// The status of the leader, or of this node if the leader's is unknown.
    private var seen: NodeStatus { leader ?? node }

    /// The status of this node's leader, or nil if that node didn't reply or is no longer the leader.
    private var leader: NodeStatus? {
        node.leader.flatMap { status(of: $0) }.flatMap { $0.role == .leader ? $0 : nil }
    }

    private func status(of member: NodeID) -> NodeStatus? {
        member == node.id ? node : others.status(of: member, at: now)
    }

    /// Returns for how long the member has failed to answer status queries, or nil if it answered.
    private func silence(of member: NodeID) -> TimeAmount? {
        others.silentSince[member].map { now - $0 }
    }

    private func disconnection(of member: NodeID) -> TimeAmount? {
        vitals.disconnectedSince[member].map { max(now - $0, .zero) }
    }

    private func microsecondsAhead(of member: NodeID) -> Int64 {
        node.clocks.wrong.first { $0.node == member }?.microsecondsAhead ?? 0
    }

    /// Returns the number of the leader's log entries that a member lacks, or nil if that is unknown.
    ///
    /// It uses the leader's match index for the member, or else the applied position that the member reports.
    private func lag(of member: MemberStatus, _ leader: NodeStatus?) -> UInt64? {
        guard let leader, let reached = member.match ?? status(of: member.id)?.applied else {
            return nil
        }
        let last = leader.logLast.rawValue
        return last - min(reached.rawValue, last)
    }

    /// The node's counters under their names in `/metrics`, including labels.
    private var counters: JSONValue {
        let counters = samples.filter { $0.kind == .counter }.prefix(Self.countersMax)
        return .object(
            counters.map { sample in
                let labels = sample.labels.map { "\($0.name)=\"\($0.value)\"" }.joined(
                    separator: ","
                )
                let name = labels.isEmpty ? sample.name : "\(sample.name){\(labels)}"
                return .init(name: name, value: .numeral(PrometheusText.number(sample.value)))
            }
        )
    }

    private static let countersMax = 256
}

extension ClusterBody {
    static let schemas: JSONValue = [
        "Cluster": shape.schema, "NodeState": state.schema, "Ports": ports.schema,
        "Member": member.only([
            "id", "part", "peerAddress", "connection", "mode", "version", "position", "lag",
            "silentMs",
            "state", "unansweredMs", "disconnectedMs", "clockAheadMs", "url",
        ]).schema,
        "Durations": durations.schema,
    ]

    private static let shape = Shape<Self> {
        let numbers: JSONValue = ["type": "object", "additionalProperties": ["type": "number"]]
        Property("cluster", .optional(.text).described(as: OpenAPI.string)) { $0.seen.cluster }
            .about("The cluster's id.")
        Property("node", .object(state, named: "NodeState")) { $0.node }
        Property("leader", optionalState) { $0.leader }
            .about("The leader's NodeState; null if no leader replies.")
        Property("configurationPosition", .number) { $0.seen.configurationIndex.rawValue }
        Property("joint", .flag) { $0.seen.isJoint }
            .about("Whether a membership change is in joint consensus.")
        Property("joining", .optional(.text)) { $0.seen.joining?.node.name }
        Property("transferTarget", .optional(.text)) { $0.seen.transferTarget?.name }
        Property("members", .list(of: .object(member, named: "Member"))) { body in
            body.seen.members.map { ($0, body) }
        }
        Property("ports", .object(ports, named: "Ports")) { $0.node.ports }
        Property("uptimeMs", .number) { ($0.now - $0.vitals.startedAt).millisecondsRoundedUp }
        Property("clocksDisputed", .flag) { $0.node.clocks.isDisputed }
            .about("Whether no majority of the voters' clocks agrees.")
        Property("recent", .json(OpenAPI.list(of: "Vitals")) { $0 }) { $0.vitals.json(last: 5) }
        Property("counters", .json(numbers) { $0 }) { $0.counters }
            .about("This node's counters, by their names in `/metrics`.")
        Property("requests", .object(durations, named: "Durations")) { $0.requests }
        Property("http", .object(durations, named: "Durations")) { $0.routes }
    }

    private static let optionalState = ValueFormat<NodeStatus?>.optional(
        .object(state).described(as: ["type": "object"])
    )

    private static let state = Shape<NodeStatus> {
        Property("id", .text) { $0.id.name }
        Property("role", .word(["leader", "follower", "candidate", "learner"])) { $0.role.rawValue }
        Property("term", .number) { $0.term }
        Property("leader", .optional(.text)) { $0.leader?.name }
        Property("position", .number) { $0.applied.rawValue }
            .about("The last applied position, which reads reflect.")
        Property("commit", .number) { $0.commit.rawValue }
        Property("stored", .number) { $0.stored.rawValue }
        Property("logFirst", .number) { $0.logFirst.rawValue }
        Property("logLast", .number) { $0.logLast.rawValue }
        Property("stalenessMs", .optional(.number)) { $0.staleness?.millisecondsRoundedUp }
            .about(
                """
                The node's staleness bound at the time of this response; for other nodes it includes the time \
                since they were queried. Null if unknown.
                """
            )
        Property("ready", .flag) { $0.isReady }
        Property("writeRefusal", .optional(.text)) { $0.writeRefusal }
    }

    private static let member = Shape<(member: MemberStatus, body: Self)> {
        Property("id", .text) { $0.member.id.name }
        Property("part", .word(["voter", "learner", "incoming", "outgoing"])) {
            $0.member.part.rawValue
        }
        Property("peerAddress", .text) { $0.member.peerAddress }
        Property("connection", .text) { $0.member.connection }
        Property("mode", .optional(.text)) { $0.member.mode }
        Property("position", .optional(.number)) { $0.member.match?.rawValue }
            .about("The last position that the leader knows the member to have.")
        Property("lag", .optional(.number)) { $0.body.lag(of: $0.member, $0.body.leader) }
            .about("The number of the leader's log entries that the member lacks.")
        Property("silentMs", .optional(.number)) { $0.member.silence?.millisecondsRoundedUp }
            .about("The time since the leader's last message from the member.")
        Property("state", optionalState) { $0.body.status(of: $0.member.id) }
            .about("The NodeState that the member itself reports; null if it does not reply.")
        Property("unansweredMs", .optional(.number)) {
            $0.body.silence(of: $0.member.id)?.millisecondsRoundedUp
        }
        .about("For how long the member has failed to answer this node's status queries.")
        Property("version", .optional(.text)) {
            $0.body.status(of: $0.member.id)?.versions[$0.member.id]
        }
        Property("disconnectedMs", .optional(.number)) {
            $0.body.disconnection(of: $0.member.id)?.millisecondsRoundedUp
        }
        .about("For how long this node has had no connection to the member.")
        Property("clockAheadMs", .number) { $0.body.microsecondsAhead(of: $0.member.id) / 1_000 }
            .about(
                "How far the member's clock is ahead of the others; negative if behind, and 0 if within a second."
            )
        Property("url", .optional(.text)) { $0.body.node.urls[$0.member.id] }
    }

    private static let ports = Shape<PortStatus> {
        Property("certificatesEndSeconds", .optional(.number)) {
            $0.certificatesEnd.map { UInt64(clamping: $0) }
        }
        .about("When the node's last certificate expires, in seconds since 1970.")
        Property("plaintext", .texts) { $0.plaintext }
            .about("Addresses that other machines can reach and that don't use TLS.")
        Property("unguarded", .texts) { $0.unguarded }
            .about("Addresses that other machines can reach and that have no access control.")
    }

    private static let durations = Shape<Durations> {
        let seconds = ValueFormat<Double>.json(["type": "number"]) {
            .numeral(PrometheusText.number($0))
        }
        Property("boundsSeconds", .list(of: seconds)) { $0.bounds }
            .about("The buckets' upper bounds. One more bucket has no bound.")
        Property("counts", .list(of: .number)) { $0.counts }
        Property("sumSeconds", seconds) { $0.sum }
    }
}
