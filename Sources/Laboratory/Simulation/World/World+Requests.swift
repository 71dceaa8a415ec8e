import Histories
import Ledger
import LedgerMachine
import LedgerModel
import Raft
import Replica

/// Simulates how production's node loop handles clients' writes and reads.
extension World {
    /// Delivers a client's attempt to its node, which may be down.
    func arrive(_ attempt: Attempt, _ intent: ClientIntent) throws(Violation) {
        let node = nodes[Int(attempt.slot)]
        guard node.core != nil else {
            // A machine that is up refuses the connection, whereas one without power stays silent.
            if node.chance.once(in: 2) { sendReply(.notApplied, attempt) }
            return
        }
        let call = ClientCall(attempt: attempt, intent: intent, arrivedAt: now)
        switch intent.content {
        case .command(_, let entry), .boundary(let entry): submit(call, entry, node)
        case .read(_, let promise): try read(call, promise, node)
        }
    }

    private func sendReply(_ reply: ClientReply, _ attempt: Attempt) {
        clientPool.reply(reply, to: attempt, at: now, &queue)
    }

    private func submit(_ call: ClientCall, _ entry: [UInt8], _ node: SimulatedNode) {
        guard !node.isShortOfSpace else {
            sendReply(.notApplied, call.attempt)
            return
        }
        checks.attempts.handedIn(call.intent)
        node.writes.gather(call, entry)
        // Under load, the command waits to be submitted with the next command or at the next tick.
        if !isStrained(node) { submitGathered(node) }
    }

    func submitGathered(_ node: SimulatedNode) {
        guard
            var write = node.writes.takeWrite(
                deadline: deadline(on: node),
                leaderTerm: leaderTerm(of: node)
            )
        else { return }
        if plan.isLoaded {
            write.priority = node.chance.pick([.bySize, .interactive, .bulk, .hurried])
        }
        stepCore(node, .submit(write))
    }

    private func leaderTerm(of node: SimulatedNode) -> Term? {
        node.core.flatMap { $0.isLeader ? $0.raftStatus.term : nil }
    }

    private func deadline(on node: SimulatedNode) -> NodeInstant {
        node.clock.reading(at: now).advanced(byNanoseconds: 2 * plan.clients.timeout)
    }

    private func read(
        _ call: ClientCall,
        _ promise: ReadPromise,
        _ node: SimulatedNode
    ) throws(Violation) {
        switch promise {
        case .stale:
            try answerRead(call, node)
        case .bounded(let maxStaleness):
            if let age = age(of: node), age <= maxStaleness {
                try answerRead(call, node)
            } else {
                sendReply(.readRefused, call.attempt)
            }
        case .session(let position):
            let index = LogIndex(position.rawValue)
            let latest = node.clock.reading(at: now).advanced(
                byNanoseconds: Span.milliseconds(250)
            )
            if let applied = node.core?.appliedIndex, index <= applied {
                try answerRead(call, node)
            } else {
                wait(call, .applied(index), min(latest, deadline(on: node)), node)
            }
        case .linearizable:
            wait(call, .quorumRound, deadline(on: node), node)
        }
    }

    private func wait(
        _ call: ClientCall,
        _ requirement: ReadRequirement,
        _ deadline: NodeInstant,
        _ node: SimulatedNode
    ) {
        node.lastTicket += 1
        let ticket = ReadTicket(rawValue: node.lastTicket)
        node.readers[ticket] = call
        stepCore(node, .read(ticket, requirement, deadline: deadline))
    }

    /// Returns the staleness bound that the node reports for its state.
    private func age(of node: SimulatedNode) -> Nanoseconds? {
        guard let core = node.core, !core.isSoleAuthority else { return 0 }
        return core.completeAsOf.map { node.clock.reading(at: now).nanoseconds(since: $0) }
    }

    // MARK: - Answers

    func answerClients(_ node: SimulatedNode) throws(Violation) {
        statistics.bulkWrites += node.effects.startedWrites.count
        for verdict in node.effects.verdicts {
            let command = try node.writes.finish(verdict.token, verdict.offset)
            if case .answered = verdict.result {
                try node.writes.checkOrder(ofApplied: command, leaderTerm: leaderTerm(of: node))
            }
            sendReply(try reply(to: command.call, verdict.result), command.call.attempt)
        }
        for (ticket, verdict) in node.effects.reads {
            guard let call = node.readers.removeValue(forKey: ticket) else { continue }
            switch verdict {
            case .ready: try answerRead(call, node)
            case .timedOut, .overloaded: sendReply(.readRefused, call.attempt)
            }
        }
    }

    private func reply(
        to call: ClientCall,
        _ result: WriteResult<Answer>
    ) throws(Violation) -> ClientReply {
        switch result {
        case .answered(let answer):
            try checks.answered(call.intent, answer, at: now)
            return .answered(answer)
        case .applied(let index):
            let position = Position(index.rawValue)
            try checks.reached(position, call.intent, at: now)
            return .boundary(position)
        case .noLeader, .overloaded:
            checks.attempts.refused(call.intent)
            return .notApplied
        case .unknown: return .unknown
        }
    }

    private func answerRead(_ call: ClientCall, _ node: SimulatedNode) throws(Violation) {
        // The state can't be read while a snapshot is being installed.
        guard node.pendingInstall == nil else {
            sendReply(.readRefused, call.attempt)
            return
        }
        guard case .read(let subject, let promise) = call.intent.content, let core = node.core
        else { return }
        let position = Position(core.appliedIndex.rawValue)
        // A node that is the only voter is never stale.
        let completeAsOf =
            core.isSoleAuthority ? now : core.completeAsOf.map { node.clock.trueTime(of: $0) }
        try checks.read(
            position,
            promise,
            completeAsOf: completeAsOf,
            arrivedAt: call.arrivedAt,
            on: node
        )
        let report = ReadReport(
            value: core.machine.state.value(of: subject),
            position: position,
            claimedStaleness: age(of: node)
        )
        try checks.model?.check(report.value, of: subject, at: position)
        sendReply(.read(report), call.attempt)
    }
}

extension SimulatedLedgerState {
    /// Returns the value that a read of `subject` finds in this state.
    fileprivate func value(of subject: ReadSubject) -> ReadValue {
        switch subject {
        case .level(let sku, let place):
            guard let item = itemKey(sku), let location = locationKey(place) else {
                return .level(nil)
            }
            return .level(level(LevelKey(location: location, item: item)))
        case .item(let sku):
            guard let key = itemKey(sku) else { return .item(nil, levels: []) }
            return .item(item(key), levels: views(ofItem: key, sku))
        case .location(let place): return .location(locationKey(place).flatMap { location($0) })
        case .reservation(let id): return .reservation(reservation(id))
        case .availability: return .availability([])
        }
    }

    private func views(ofItem key: ItemKey, _ sku: SKU) -> [LevelView] {
        levels(ofItem: key).compactMap { entry in
            location(entry.key.location).map {
                LevelView(sku: sku, location: $0.id, level: entry.level)
            }
        }.sorted { $0.location < $1.location }
    }
}
