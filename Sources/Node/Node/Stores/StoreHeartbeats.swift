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

    /// Answers an idle agent's heartbeat without a log entry; a quorum must have just confirmed the state.
    ///
    /// Returns nil if the heartbeat must go through the log: because none has been logged for a while, because it
    /// reconnects the store, follows a stock count, decides orders or changes the source's health, or because it would be
    /// refused, which may have side effects.
    func answer(_ request: Request) -> Answer? {
        let read: ReadResult<Answer?> = node.reads.stamped { () throws(SQLiteLedgerState.Failure) in
            guard case .submitFacts(let command) = request.command, command.reviewedOrders.isEmpty,
                let key = try node.core.machine.state.locationKey(command.location),
                case .agent(let agent)? = try node.core.machine.state.storeRecord(.agent(key))
            else { return nil }
            let now = node.ledgerTime
            let written = agent.lastSeen.advanced(by: Milliseconds(node.limits.contactMilliseconds))
            let version = FeatureVersion(active: node.withCore { $0.featureVersion })
            let reconnects = !agent.link.isConnected && version >= .thirdRelease
            let changesHealth =
                version >= .fourthRelease
                && command.sourceHealth.map { $0 != agent.sourceHealth } == true
            guard now < written, !reconnects, !changesHealth, !agent.hasUnorderedCount else {
                return nil
            }
            var answer = try LedgerRules.validate(
                request.withoutSourceHealth,
                on: &node.core.machine.state
            )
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

    /// Once a second, sends the other nodes the heartbeats received here and the number of free connection slots.
    func sendContacts() {
        let now = SystemClock.monotonic()
        guard now.nanoseconds(since: contactsSentAt) >= 1_000_000_000 else { return }
        contactsSentAt = now
        let members = node.core.raftStatus.configuration.configuration.members
        sendConnectionCapacity(to: members)
        let contacts = node.shared.contacts.takeUnsent()
        guard !contacts.isEmpty else { return }
        let peers = members.filter { node.network.version(of: $0) != nil }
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
        for peer in members where node.network.version(of: peer) != nil {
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

extension Request {
    /// The request without a report on a store's source, which a cluster below ``FeatureVersion/fourthRelease`` can't read.
    var withoutSourceHealth: Request {
        guard case .submitFacts(var submission) = command else { return self }
        submission.sourceHealth = nil
        var request = self
        request.command = .submitFacts(submission)
        return request
    }
}

extension SharedNodeState {
    /// Returns the list of stores, updated with the heartbeats that aren't in the log.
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

    /// Returns the page with its stores' last-seen times updated from the heartbeats that aren't in the log.
    func refreshed(_ list: LedgerTablePage) -> LedgerTablePage {
        guard !list.seen.isEmpty else { return list }
        var list = list
        list.logTime = now(atLeast: list.logTime)
        for (location, seen) in list.seen {
            list.seen[location] = max(seen, contacts.seen(location) ?? seen)
        }
        return list
    }

    /// Returns the current ledger time, because the last entry's time is too old to measure silence on an idle ledger.
    func now(atLeast logTime: LogTime) -> LogTime {
        max(logTime, status().clocks.ledgerTime ?? logTime)
    }
}
