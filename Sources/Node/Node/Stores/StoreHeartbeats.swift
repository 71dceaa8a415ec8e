import Bytes
import Ledger
import LedgerDatabase
import LedgerMachine
import LedgerQueries
import NIOCore
import NodeInterface
import Raft
import RaftTransport
import Replica

/// Answers the heartbeats of idle agents from memory, and shares them with the other nodes.
final class StoreHeartbeats {
    private unowned let node: NodeLoop
    lazy var confirmations = RequestCoalescer<ReadFailure?>(on: node.eventLoop)
    private var contactsSentAt = NodeInstant(nanoseconds: 0)

    init(_ node: NodeLoop) { self.node = node }

    /// Answers an agent that has nothing to tell, as the log would; the state must have just been confirmed.
    ///
    /// Nil when the log has to say it: it hasn't for a while, the heartbeat reconnects the store or follows a count,
    /// or the answer is a refusal, which may have an effect.
    func answer(_ request: Request) -> Answer? {
        let read: ReadResult<Answer?> = node.reads.stamped { () throws(SQLiteLedgerState.Failure) in
            guard case .submitFacts(let command) = request.command,
                let key = try node.core.machine.state.locationKey(command.location),
                case .agent(let agent)? = try node.core.machine.state.storeRecord(.agent(key))
            else { return nil }
            let now = node.ledgerTime
            let written = agent.lastSeen.advanced(by: Milliseconds(node.limits.contactMilliseconds))
            let reconnects =
                !agent.link.isConnected
                && node.withCore { $0.featureVersion >= FeatureVersion.storeLinks.rawValue }
            guard now < written, !reconnects, !agent.hasUnorderedCount else { return nil }
            var answer = try LedgerRules.validate(request, on: &node.core.machine.state)
            guard case .facts = answer.outcome else { return nil }
            answer.validated = false
            answer.logTime = now
            let through =
                command.firstSequence == agent.lastSequence + 1 ? command.completeThrough : nil
            let contact = StoreContacts.Contact(
                epoch: agent.epoch,
                position: node.core.machine.state.header.position,
                seen: now,
                knownThrough: min(through ?? LogTime(microseconds: 0), now)
            )
            node.shared.contacts.record(contact, from: command.location)
            return answer
        }
        guard case .success(let answer) = read else { return nil }
        return answer.value
    }

    /// Tells the other nodes once a second which agents were heard of here, and for how many more there is room.
    func sendContacts() {
        let now = SystemClock.monotonic()
        guard now.nanoseconds(since: contactsSentAt) >= 1_000_000_000 else { return }
        contactsSentAt = now
        let members = node.core.raftStatus.configuration.configuration.members
        sendConnectionCapacity(to: members)
        let contacts = node.shared.contacts.takeUnsent()
        guard !contacts.isEmpty else { return }
        let peers = members.filter { node.network.version(of: $0) ?? 0 >= FrameKinds.contactsSince }
        for start in stride(from: 0, to: contacts.count, by: StoreContactsFrame.countMax) {
            let end = min(start + StoreContactsFrame.countMax, contacts.count)
            var frame: [UInt8] = []
            StoreContactsFrame(Array(contacts[start..<end])).encode(into: &frame)
            for peer in peers {
                node.network.send(kind: FrameKinds.contacts, to: peer) { $0.writeBytes(frame) }
            }
        }
        node.network.flush()
    }

    func receiveContacts(_ payload: RawSpan) {
        guard let frame = StoreContactsFrame(decoding: payload) else {
            node.counters.malformedFrames += 1
            return
        }
        node.shared.contacts.learn(frame.contacts)
    }

    private func sendConnectionCapacity(to members: some Sequence<NodeID>) {
        guard let freeSlots = node.shared.connectionCapacities.own else { return }
        for peer in members where node.network.version(of: peer) ?? 0 >= FrameKinds.roomSince {
            node.network.sendEncoded(kind: FrameKinds.room, to: peer) {
                $0.appendNumber(UInt64(freeSlots))
            }
        }
        node.network.flush()
    }

    func receiveConnectionCapacity(_ payload: RawSpan, from peer: NodeID) {
        var reader = ByteReader(payload)
        guard let freeSlots = reader.number(), reader.isAtEnd else {
            node.counters.malformedFrames += 1
            return
        }
        node.shared.connectionCapacities.record(freeSlots, of: peer)
    }
}

extension SharedNodeState {
    /// The list with what is known beyond the log.
    func refreshed(_ list: StoreList, asOf position: Position) -> StoreList {
        guard case .stores(let reports) = list.rows else { return list }
        var list = list
        list.logTime = now(atLeast: list.logTime)
        list.rows = .stores(
            reports.map { report in
                var report = report
                report.agent = contacts.refreshed(report.agent, asOf: position)
                return report
            }
        )
        return list
    }

    /// The list with what is known beyond the log.
    func refreshed(_ list: LedgerTablePage) -> LedgerTablePage {
        guard !list.seen.isEmpty else { return list }
        var list = list
        list.logTime = now(atLeast: list.logTime)
        for (location, seen) in list.seen {
            list.seen[location] = max(seen, contacts.seen(location) ?? seen)
        }
        return list
    }

    /// The ledger's time now: while nothing is written, the log doesn't say how long an agent has been silent.
    func now(atLeast logTime: LogTime) -> LogTime {
        max(logTime, status().clocks.ledgerTime ?? logTime)
    }
}
