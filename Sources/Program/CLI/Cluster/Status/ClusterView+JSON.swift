import JSON
import LedgerAPI

/// The JSON output of `estoque cluster status`.
extension ClusterView {
    var json: JSONValue {
        [
            "leader": .text(leader),
            "term": .number(term),
            "commitPosition": .number(commit),
            "ledgerID": .text(best?.ledger),
            "clusterID": .text(best?.clusterID),
            "configurationPosition": .number(best?.configurationPosition),
            "joint": .bool(best?.joint ?? false),
            "joining": best.flatMap { $0.hasJoining ? $0.joining.json : nil } ?? .null,
            "givenUp": best.flatMap { $0.hasGivenUp ? $0.givenUp.json : nil } ?? .null,
            "transferTarget": .text(best?.transferTarget),
            "warnings": .array(warnings.map(JSONValue.string)),
            "members": .array(members.map { $0.json + ["version": .text(version(of: $0.node))] }),
            "asked": .array(queried.map(\.json)),
        ]
    }
}

extension ClusterView.Member {
    fileprivate var json: JSONValue {
        [
            "node": .string(node),
            "role": .string(role),
            "part": .string(peer.part.word),
            "voter": .bool(peer.voter),
            "joining": .bool(isJoining),
            "term": .number(own?.term),
            "position": .number(position),
            "lag": .number(lag),
            "matchPosition": .number(peer.match),
            "mode": .text(peer.mode.word),
            "stateSentBytes": .number(peer.snapshotBytesSent),
            "stateBytes": .number(peer.snapshotBytesSent == nil ? nil : peer.stateBytes),
            "silentMs": .number(peer.hasSilentMs ? peer.silentMs : nil),
            "connection": .string(connection),
            "stalenessMs": .number(own?.stalenessMilliseconds),
            "peerAddress": .string(peer.peerAddress),
        ]
    }
}

extension ProtoJoining {
    fileprivate var json: JSONValue {
        [
            "node": .string(nodeID),
            "replacing": .text(hasReplacingID ? replacingID : nil),
            "round": .number(hasRound ? UInt64(round) : nil),
            "targetPosition": .number(hasTargetPosition ? targetPosition : nil),
        ]
    }
}

extension ProtoGivenUp {
    fileprivate var json: JSONValue {
        [
            "node": .string(nodeID),
            "reason": .string(reason.word),
            "configurationPosition": .number(configurationPosition),
        ]
    }
}

extension QueriedNode {
    fileprivate var json: JSONValue {
        let head: JSONValue = ["address": .string("\(address)")]
        guard let report else { return head + ["error": .text(failure)] }
        return head
            + [
                "node": .string(report.nodeID),
                "role": .string(report.role.word),
                "term": .number(report.term),
                "leader": .text(report.leader),
                "commitPosition": .number(report.commitPosition),
                "appliedPosition": .number(report.appliedPosition),
                "storedPosition": .number(report.storedPosition),
                "logFirstPosition": .number(report.logFirstPosition),
                "logLastPosition": .number(report.logLastPosition),
                "stalenessMs": .number(report.stalenessMilliseconds),
                "ready": .bool(report.ready),
                "writeRefusal": report.writeRefusal.isEmpty
                    ? .null : .string(report.writeRefusal),
                "ledgerID": .text(report.ledger),
                "clusterID": .string(report.clusterID),
                "configurationPosition": .number(report.configurationPosition),
                "joint": .bool(report.joint),
                "removed": .bool(report.removed),
                "certificatesEndSeconds": .number(
                    report.ports.certificatesEnd.map { UInt64(clamping: $0) }
                ),
                "plaintext": .array(report.ports.plaintext.map(JSONValue.string)),
                "unguarded": .array(report.ports.unguarded.map(JSONValue.string)),
            ]
    }
}
