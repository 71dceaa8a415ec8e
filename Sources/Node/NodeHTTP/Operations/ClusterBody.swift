import HTTPCommon
import HTTPSupport
import Ledger
import NIOCore
import NodeInterface
import Raft
import Replica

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

    var json: ByteBuffer {
        var body = ByteBuffer()
        let leader = leader
        body.writeText("{\"cluster\":", (leader ?? node).cluster)
        body.writeStaticString(",\"node\":")
        body.writeStatus(node)
        body.writeStaticString(",\"leader\":")
        body.writeStatus(leader)
        let seen = leader ?? node
        body.writeStaticString(",\"configurationPosition\":")
        body.writeDecimal(seen.configurationIndex.rawValue)
        body.writeStaticString(",\"joint\":")
        body.writeJSONBool(seen.isJoint)
        body.writeText(",\"joining\":", seen.joining?.node.name)
        body.writeText(",\"transferTarget\":", seen.transferTarget?.name)
        body.writeList(",\"members\":", seen.members) {
            $0.writeMember($1, status(of: $1.id), lag: lag(of: $1, leader), silence(of: $1.id))
            writeSeenFromHere($1.id, &$0)
            $0.writeStaticString("}")
        }
        body.writePorts(node.ports)
        body.writePosition(",\"uptimeMs\":", (now - vitals.startedAt).millisecondsRoundedUp)
        body.writeStaticString(",\"clocksDisputed\":")
        body.writeJSONBool(node.clocks.isDisputed)
        body.writeStaticString(",\"recent\":")
        body.writeJSON(vitals.json(last: 5))
        writeCounters(&body)
        Self.write("requests", of: requests, into: &body)
        Self.write("http", of: routes, into: &body)
        body.writeStaticString("}\n")
        return body
    }

    private func writeSeenFromHere(_ member: NodeID, _ body: inout ByteBuffer) {
        let disconnected = vitals.disconnectedSince[member].map {
            max(now - $0, .zero).millisecondsRoundedUp
        }
        body.writePosition(",\"disconnectedMs\":", disconnected)
        let ahead = node.clocks.wrong.first { $0.node == member }?.microsecondsAhead ?? 0
        body.writeNumber("clockAheadMs", ahead / 1_000)
        body.writeText(",\"url\":", node.urls[member])
    }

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

    /// Writes the node's counters under their names in `/metrics`, including labels.
    private func writeCounters(_ body: inout ByteBuffer) {
        body.writeStaticString(",\"counters\":{")
        let counters = samples.filter { $0.kind == .counter }.prefix(Self.countersMax)
        for (index, sample) in counters.enumerated() {
            if index > 0 { body.writeStaticString(",") }
            let labels = sample.labels.map { "\($0.name)=\"\($0.value)\"" }.joined(separator: ",")
            body.writeJSONString(labels.isEmpty ? sample.name : "\(sample.name){\(labels)}")
            body.writeStaticString(":")
            body.writeString(PrometheusText.number(sample.value))
        }
        body.writeStaticString("}")
    }

    private static func write(
        _ name: StaticString,
        of durations: Durations,
        into body: inout ByteBuffer
    ) {
        body.writeStaticString(",\"")
        body.writeStaticString(name)
        body.writeList("\":{\"boundsSeconds\":", durations.bounds) {
            $0.writeString(PrometheusText.number($1))
        }
        body.writeList(",\"counts\":", durations.counts) { $0.writeDecimal($1) }
        body.writeStaticString(",\"sumSeconds\":")
        body.writeString(PrometheusText.number(durations.sum))
        body.writeStaticString("}")
    }

    private static let countersMax = 256
}

extension ByteBuffer {
    fileprivate mutating func writeStatus(_ status: NodeStatus?) {
        guard let status else {
            writeStaticString("null")
            return
        }
        writeText("{\"id\":", status.id.name)
        writeText(",\"role\":", status.role.rawValue)
        writePosition(",\"term\":", status.term)
        writeText(",\"leader\":", status.leader?.name)
        writePosition(",\"position\":", status.applied.rawValue)
        writePosition(",\"commit\":", status.commit.rawValue)
        writePosition(",\"stored\":", status.stored.rawValue)
        writePosition(",\"logFirst\":", status.logFirst.rawValue)
        writePosition(",\"logLast\":", status.logLast.rawValue)
        writePosition(",\"stalenessMs\":", status.staleness?.millisecondsRoundedUp)
        writeStaticString(",\"ready\":")
        writeJSONBool(status.isReady)
        writeText(",\"writeRefusal\":", status.writeRefusal)
        writeStaticString("}")
    }

    fileprivate mutating func writeMember(
        _ member: MemberStatus,
        _ status: NodeStatus?,
        lag: UInt64?,
        _ unanswered: TimeAmount?
    ) {
        writeText("{\"id\":", member.id.name)
        writeText(",\"part\":", member.part.rawValue)
        writeText(",\"peerAddress\":", member.peerAddress)
        writeText(",\"connection\":", member.connection)
        writeText(",\"mode\":", member.mode)
        writePosition(",\"position\":", member.match?.rawValue)
        writePosition(",\"lag\":", lag)
        writePosition(",\"silentMs\":", member.silence?.millisecondsRoundedUp)
        writeStaticString(",\"state\":")
        writeStatus(status)
        writePosition(",\"unansweredMs\":", unanswered?.millisecondsRoundedUp)
        writeText(",\"version\":", status?.versions[member.id])
    }

    fileprivate mutating func writePorts(_ ports: PortStatus) {
        writePosition(
            ",\"ports\":{\"certificatesEndSeconds\":",
            ports.certificatesEnd.map { UInt64(clamping: $0) }
        )
        writeList(",\"plaintext\":", ports.plaintext) { $0.writeJSONString($1) }
        writeList(",\"unguarded\":", ports.unguarded) { $0.writeJSONString($1) }
        writeStaticString("}")
    }

    fileprivate mutating func writePosition(_ name: StaticString, _ number: UInt64?) {
        writeStaticString(name)
        if let number { writeDecimal(number) } else { writeStaticString("null") }
    }
}
