import Ledger
import LedgerDatabase
import LedgerQueries
import NIOCore
import NodeInterface
import Raft
import RaftTransport
import Replica

/// Agents that have nothing to tell.
extension ReplicaLoop {
    /// The ledger's time now, and not later than any other node would say: their clocks agree within a second.
    var ledgerTime: LogTime {
        let tolerance = UInt64(ClockComparison.tolerance)
        let time = LogTime(microseconds: core.stamp - min(core.stamp, tolerance))
        return max(core.state.header.logTime, time)
    }

    /// Answers an agent that has nothing to tell, as the log would; the state must have just been confirmed.
    ///
    /// Nil when the log has to say it: it hasn't for a while, the heartbeat reconnects the store or follows a count,
    /// or the answer is a refusal, which may have an effect.
    func hear(_ request: Request) -> Answer? {
        let read: ReadResult<Answer?> = stamped { () throws(SQLiteLedgerState.Failure) in
            guard case .submitFacts(let command) = request.command,
                let key = try core.state.locationKey(command.location),
                case .agent(let agent)? = try core.state.storeRecord(.agent(key))
            else { return nil }
            let now = ledgerTime
            let written = agent.lastSeen.advanced(by: Milliseconds(limits.contactMilliseconds))
            let reconnects = !agent.link.isConnected && withCore { $0.usesStoreLinks }
            guard now < written, !reconnects, !agent.hasUnorderedCount else { return nil }
            var answer = try LedgerRules.validate(request, on: &core.state)
            guard case .facts = answer.outcome else { return nil }
            answer.validated = false
            answer.logTime = now
            let through =
                command.firstSequence == agent.lastSequence + 1 ? command.completeThrough : nil
            let contact = StoreContacts.Contact(
                epoch: agent.epoch,
                position: core.state.header.position,
                seen: now,
                knownThrough: min(through ?? LogTime(microseconds: 0), now)
            )
            shared.contacts.hear(contact, from: command.location)
            return answer
        }
        guard case .success(let answer) = read else { return nil }
        return answer.value
    }

    /// Tells the other nodes once a second which agents were heard of here, and for how many more there is room.
    func tellContacts() {
        let now = SystemClock.monotonic()
        guard now.nanoseconds(since: contactsToldAt) >= 1_000_000_000 else { return }
        contactsToldAt = now
        let members = core.raftStatus.configuration.configuration.members
        sendConnectionCapacity(to: members)
        let contacts = shared.contacts.takeUnsent()
        guard !contacts.isEmpty else { return }
        let peers = members.filter { network.version(of: $0) ?? 0 >= FrameKinds.contactsSince }
        for start in stride(from: 0, to: contacts.count, by: StoreContactsFrame.countMax) {
            let end = min(start + StoreContactsFrame.countMax, contacts.count)
            var frame: [UInt8] = []
            StoreContactsFrame(Array(contacts[start..<end])).encode(into: &frame)
            for peer in peers {
                network.send(kind: FrameKinds.contacts, to: peer) { $0.writeBytes(frame) }
            }
        }
        network.flush()
    }

    func receiveContacts(_ payload: RawSpan) {
        guard let frame = StoreContactsFrame(decoding: payload) else {
            counters.malformedFrames += 1
            return
        }
        shared.contacts.learn(frame.contacts)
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
