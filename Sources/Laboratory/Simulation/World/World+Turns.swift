import Ledger
import LedgerMachine
import Raft
import RaftLog
import Replica

/// Simulates a node's loop, which passes each input to the core at once and then processes them together in a turn.
extension World {
    func stepCore(_ node: SimulatedNode, _ input: ReplicaInput) {
        node.core?.step(input, now: node.clock.reading(at: now))
        scheduleTurn(node)
    }

    func scheduleTurn(_ node: SimulatedNode) {
        guard !node.isTurnScheduled else { return }
        node.isTurnScheduled = true
        schedule(.turn(node.life), after: node.chance.span(in: 0...Span.microseconds(40)))
    }

    func tick(_ life: Life) throws(Violation) {
        guard let node = node(life) else { return }
        let length = plan.clock.tick + node.chance.span(in: 0...plan.clock.tickJitter)
        schedule(.tick(life), after: length * 1_000_000 / node.clock.ratePPM)
        node.core?.step(.tick, now: node.clock.reading(at: now))
        submitGathered(node)
        watchState(node)
        settleLogIfIdle(node)
        tidySnapshots(node)
        scrub(node)
        shareWatermarks(node)
        try turn(node)
        rollBackDiskIfDue(node)
    }

    func takeTurn(_ life: Life) throws(Violation) {
        guard let node = node(life), node.isTurnScheduled else { return }
        try turn(node)
    }

    /// Runs one turn, with the same steps in the same order as production's loop.
    private func turn(_ node: SimulatedNode) throws(Violation) {
        node.isTurnScheduled = false
        node.effects.removeAll()
        // For one seed in eight, a turn has time to apply only one entry.
        let isSlow = options.seed % 8 == 3
        // For even seeds, a node knows immediately that a peer is unreachable. Otherwise it keeps sending.
        let isWarned = options.seed % 2 == 0
        let reading = node.clock.reading(at: now)
        node.core?.replicate(
            now: reading,
            wallMicroseconds: UInt64(
                Int64(node.clock.wallMicroseconds(at: now)) + commonStepMicroseconds
            ),
            proposalMin: isStrained(node) ? 16 : 1,
            isConnected: { !isWarned || reaches($0, from: node) },
            into: &node.effects
        )
        if plan.isLoaded { try writeAndSend(node) }
        let (isResting, isCongested) = (isStrained(node), isStrained(node))
        node.core?.conclude(
            now: reading,
            applying: !isResting,
            isCongested: { _ in isCongested },
            until: { isSlow },
            into: &node.effects
        )
        if let halt = node.effects.halt {
            try answerClients(node)
            try halted(node, halt)
            return
        }
        try writeAndSend(node)
        node.core?.machine.changes.removeAll()
        try checkStatus(node)
        try answerClients(node)
        for event in node.effects.events { try noteEvent(event, node) }
        answerOperator(node)
        readLog(node)
        moveStates(node)
        try sealIfDue(node)
        // A turn that is due later is left to the next tick.
        if let due = node.core?.nextTurn, due <= reading { scheduleTurn(node) }
    }

    private func writeAndSend(_ node: SimulatedNode) throws(Violation) {
        for batch in node.effects.persist {
            try checks.issued(batch, by: node)
            beginInstall(batch, node)
            node.commands.append(.persist(batch))
        }
        writeLog(node)
        try sendMessages(node)
        node.effects.persist.removeAll(keepingCapacity: true)
        node.effects.send.removeAll(keepingCapacity: true)
        node.effects.peerMessages.removeAll(keepingCapacity: true)
    }

    private func reaches(_ peer: NodeID, from node: SimulatedNode) -> Bool {
        guard let slot = slots[peer] else { return false }
        return [.running, .paused].contains(nodes[slot].phase)
            && network.isOpen(from: node.slot, to: slot)
    }

    private func sendMessages(_ node: SimulatedNode) throws(Violation) {
        for envelope in node.effects.send {
            try checks.sends(envelope, node)
            trace.add(now, node.slot, .sent(envelope))
            scratch.removeAll(keepingCapacity: true)
            envelope.encode(into: &scratch)
            send(.raft, from: node.slot, to: envelope.to)
        }
        for (peer, message) in node.effects.peerMessages {
            scratch.removeAll(keepingCapacity: true)
            message.encode(into: &scratch)
            send(.replica, from: node.slot, to: peer)
        }
    }

    private func send(_ kind: Parcel.Kind, from: Int, to peer: NodeID) {
        guard let to = slots[peer], !dialsWrongAddress(nodes[from], of: peer) else { return }
        let delivery = network.send(kind, from: from, to: to, at: now)
        statistics.messagesSent += 1
        if delivery.arrivals.isEmpty { statistics.messagesLost += 1 }
        statistics.messagesRepeated += max(0, delivery.arrivals.count - 1)
        if let arrival = delivery.arrivals.first { announce(kind, from: from, to: to, by: arrival) }
        for arrival in delivery.arrivals {
            let parcel = Parcel(
                from: Int32(from),
                to: Int32(to),
                connection: delivery.connection,
                kind: kind,
                bytes: scratch
            )
            queue.schedule(.parcel(parcel), at: arrival)
        }
    }

    func deliver(_ parcel: Parcel) throws(Violation) {
        let node = nodes[Int(parcel.to)]
        guard node.core != nil, network.isCurrent(parcel) else {
            statistics.messagesLost += 1
            return
        }
        guard try remind(node, by: nodes[Int(parcel.from)]) else { return }
        fingerprint.add(parcel.bytes)
        greet(node, by: nodes[Int(parcel.from)])
        switch parcel.kind {
        case .raft:
            guard let envelope = try? Envelope(decoding: parcel.bytes.span.bytes) else { return }
            trace.add(now, node.slot, .received(envelope))
            stepCore(node, .raft(envelope))
        case .replica:
            guard let message = try? PeerMessage(decoding: parcel.bytes.span.bytes) else { return }
            if case .forwardReply(_, .remembered) = message { statistics.answersLookedUp += 1 }
            trace.add(now, node.slot, .heard(message, from: Int(parcel.from)))
            stepCore(node, .peer(message, from: nodes[Int(parcel.from)].id))
        }
    }

    /// Reports the sender's protocol version as a new connection does, which all members must do before a feature
    /// upgrade.
    private func greet(_ node: SimulatedNode, by sender: SimulatedNode) {
        let input = ReplicaInput.peerConnected(sender.id, version: PeerMessage.versions.upperBound)
        node.core?.step(input, now: node.clock.reading(at: now))
    }

    func unreachable(_ life: Life, _ peer: Int) {
        guard let node = node(life) else { return }
        trace.add(now, node.slot, .unreachable(peer))
        stepCore(node, .peerUnreachable(nodes[peer].id))
    }

    // MARK: - After a turn

    private func checkStatus(_ node: SimulatedNode) throws(Violation) {
        guard let status = node.core?.raftStatus else { return }
        fingerprint.add(status.term.rawValue)
        fingerprint.add(status.commitIndex.rawValue)
        fingerprint.add(UInt64(status.role.rawValue))
        let marks = node.core?.takeDigestMarks() ?? []
        try checks.turnEnded(node, status, nodes: nodes, marks: marks)
        if let applied = node.core?.appliedIndex { fingerprint.add(applied.rawValue) }
        for hold in node.core?.machine.state.takeExpired() ?? [] {
            try checks.holds.expired(hold, at: now)
        }
        if status.role == .leader, node.core?.machine.state.hasLeftDueHolds == true {
            statistics.turnsDuringBursts += 1
        }
    }

    private func noteEvent(_ event: Event, _ node: SimulatedNode) throws(Violation) {
        trace.add(now, node.slot, .event(event))
        switch event {
        case .roleChanged(.leader, let term):
            statistics.elections += 1
            try checks.elected(node, term)
        case .truncated: statistics.truncations += 1
        case .leadershipLost: statistics.leadershipsLost += 1
        case .storageStalled(true): statistics.storageStalls += 1
        case .handingOver: statistics.handovers += 1
        default: break
        }
    }
}

extension ReplicaCore<LedgerMachine<SimulatedLedgerState>> {
    /// Returns the digest after each entry that was applied since the last call.
    mutating func takeDigestMarks() -> [DigestMark] {
        machine.state.mark()
        return machine.state.takeMarks()
    }
}
