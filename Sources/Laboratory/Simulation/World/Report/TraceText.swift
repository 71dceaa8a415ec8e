import Ledger
import Raft
import Replica

/// Formats each event of a trace as one line.
enum TraceText {
    static func describe(for fact: Trace.Fact, _ names: [NodeID]) -> String {
        switch fact {
        case .sent(let envelope): "→ \(envelope.to) \(describe(for: envelope))"
        case .received(let envelope): "← \(envelope.from) \(describe(for: envelope))"
        case .heard(let message, let from): "← \(name(from, names)) \(describe(for: message))"
        case .unreachable(let peer): "lost its connection to \(name(peer, names))"
        case .event(let event): "· \(describe(for: event))"
        case .durable(let ticket): "disk: durable through write \(ticket)"
        case .logError(let error): "disk: \(error)"
        case .tornTail(let bytes): "disk: cut off an interrupted write of \(bytes) bytes"
        case .startFailed(let reason): "CAN'T START: \(reason)"
        case .started(let applied, let last): "STARTS, applied \(applied.rawValue), log to \(last)"
        case .crashed(let kind): "DIES: \(kind)"
        case .halted(let halt): "HALTS: \(halt)"
        case .paused: "STANDS STILL"
        case .resumed: "GOES ON"
        case .fault(let kind, let slots):
            "FAULT \(kind) \(slots.map { name($0, names) }.joined(separator: " "))"
        case .faultEnds(let kind): "FAULT ENDS \(kind)"
        case .stage(let stage): "STAGE \(stage)"
        case .exchanged(let install):
            "SNAPSHOT INSTALLED at \(install.last)\(install.keepsSuffix ? ", keeps its log" : "")"
        case .fetchFailed(let reason): "abandons a snapshot fetch: \(reason)"
        case .change(let change): "OPERATOR requests \(change)"
        case .administered(let result): "replies to the operator: \(result)"
        case .called(let client, let intent): "client \(client) sends \(intent)"
        case .told(let client, let reply): "client \(client) receives \(reply)"
        }
    }

    private static func name(_ slot: Int, _ names: [NodeID]) -> String {
        names.indices.contains(slot) ? names[slot].name : "?\(slot)"
    }

    private static func describe(for envelope: Envelope) -> String {
        "[term \(envelope.term)] " + describe(for: envelope.message)
    }

    private static func describe(for message: Message) -> String {
        switch message {
        case .preVoteRequest(let request): "pre-vote? log ends \(request.last)"
        case .preVoteReply(let reply): "pre-vote \(reply.isGranted ? "granted" : "refused")"
        case .voteRequest(let request):
            "vote?\(request.isForced ? " forced" : "") log ends \(request.last)"
        case .voteReply(let reply): "vote \(reply.isGranted ? "granted" : "refused")"
        case .append(let append):
            "append after \(append.previous) × \(append.entries.count), commit \(append.commit)"
        case .appendReply(.accepted(let match, let freeBytes, let applied)):
            "has \(match), free bytes \(freeBytes), applied \(applied)"
        case .appendReply(.rejected(let previous, let hint)): "lacks \(previous), hint \(hint)"
        case .heartbeat(let beat): "heartbeat \(beat.sequence), commit \(beat.commit)"
        case .heartbeatReply(let reply): "heartbeat reply \(reply.sequence)"
        case .timeoutNow(let order): "campaign now, log ends \(order.last)"
        case .snapshot(let offer): "offers snapshot \(offer.last)"
        case .snapshotReply(let reply):
            "snapshot \(reply.isInstalled ? "installed" : "not installed"), has \(reply.match)"
        }
    }

    private static func describe(for message: PeerMessage) -> String {
        switch message {
        case .clockQuery: "asks for the time"
        case .snapshotWanted(let index): "wants a snapshot that includes \(index)"
        case .clockReply(_, let wall): "shows the time \(wall)"
        case .forward(let id, let entry): "forwards request \(id), \(entry.count) bytes"
        case .forwardReply(let id, let result): "request \(id): \(describe(for: result))"
        case .readIndexQuery(let id): "read index? \(id)"
        case .readIndexReply(let id, let index):
            "read index \(id): \(index.map { "\($0)" } ?? "none")"
        default: "\(message)"
        }
    }

    private static func describe(for result: ForwardResult) -> String {
        switch result {
        case .answered: "answered"
        case .applied(let index): "boundary at \(index)"
        case .remembered(_, let index): "remembered at \(index)"
        case .noLeader: "no leader"
        case .overloaded: "overloaded"
        case .unknown: "unknown"
        }
    }

    private static func describe(for event: Event) -> String {
        switch event {
        case .roleChanged(let role, let term): "is \(role) in term \(term)"
        case .leaderChanged(let leader, let term):
            "follows \(leader?.name ?? "nobody") in term \(term)"
        default: "\(event)"
        }
    }
}
