import DequeModule
import Raft

/// The path of a write: through the scheduler and the queue, to a proposal or to the leader, and back as a verdict.
extension ReplicaCore {
    mutating func submit(_ write: Write, now: NodeInstant) {
        guard !scheduler.take(write) else { return }
        // Commands that the scheduler has already released must stay ahead of this write.
        performSchedulerActions(now: now)
        enqueue(
            write.token,
            from: 0,
            write.commands,
            chunk: nil,
            deadline: write.deadline,
            now: now
        )
    }

    mutating func performSchedulerActions(now: NodeInstant) {
        while !scheduler.actions.isEmpty {
            let actions = scheduler.actions
            scheduler.actions = []
            for action in actions {
                switch action {
                case .release(let token, let offset, let commands, let chunk, let deadline):
                    if offset == 0, chunk != nil { startedWrites.append(token) }
                    enqueue(
                        token,
                        from: offset,
                        commands,
                        chunk: chunk,
                        deadline: deadline,
                        now: now
                    )
                case .refuse(let token, let offsets, let refusal):
                    for offset in offsets {
                        finish(.local(token, offset: offset, chunk: nil), WriteResult(refusal))
                    }
                }
            }
        }
    }

    private mutating func enqueue(
        _ token: SubmitToken,
        from first: Int,
        _ commands: [[UInt8]],
        chunk: Int?,
        deadline: NodeInstant,
        now: NodeInstant
    ) {
        let waitsUntil = min(deadline, now.advanced(byNanoseconds: settings.leaderWaitNanoseconds))
        for (offset, command) in commands.enumerated() {
            let origin = Origin.local(token, offset: first + offset, chunk: chunk)
            enqueue(
                QueuedRequest(
                    origin: origin,
                    entry: command,
                    deadline: deadline,
                    waitsUntil: waitsUntil
                )
            )
        }
    }

    mutating func enqueue(_ request: QueuedRequest) {
        let charge = settings.writes.charge(for: request.entry.count)
        guard queuedBytes + charge <= settings.writes.waitingBytesMax else {
            finish(request.origin, .overloaded)
            return
        }
        queuedBytes += charge
        queue.append(request)
    }

    /// Proposes the queued requests as one batch on a leader, or forwards them to the leader on a follower.
    mutating func proposeQueued(atLeast fewest: Int, orForwardTo leader: NodeID?) {
        guard !queue.isEmpty else { return }
        let status = raft.status
        if status.role == .leader, isApplyPaused, applyWatch.isDiskBlocked {
            // This leader's disk is blocked and no other node has taken over, so these requests could not be applied.
            refuseQueued(.overloaded)
        } else if status.role == .leader {
            // Nothing can be proposed during a leadership transfer; the requests stay queued for the next leader.
            guard mayStamp, status.transferTarget == nil, damage == nil else { return }
            if queue.count >= fewest { proposeAsLeader() }
        } else if let leader {
            forwardAll(to: leader, of: status.term)
        } else if status.configuration.configuration.retired.contains(id) {
            // This node was removed from the cluster, so no leader will contact it again.
            refuseQueued(.noLeader)
        } else {
            refusePeersRequests()
        }
    }

    private mutating func proposeAsLeader() {
        let capacity = settings.unappliedMax - pending.count
        let count = min(capacity, queue.count)
        guard count > 0 else { return }
        var payloads: [[UInt8]] = []
        payloads.reserveCapacity(count)
        for index in 0..<count {
            payloads.append(queue[index].entry)
            queue[index].entry = []
            queuedBytes -= settings.writes.charge(for: payloads[index].count)
            machine.stamp(&payloads[index], time: stamp, featureVersion: raft.featureVersion)
        }
        lastProposal += 1
        proposing = (ProposalToken(rawValue: lastProposal), queue.prefix(count).map { $0.origin })
        queue.removeFirst(count)
        stepRaft(
            .propose(
                Proposal(token: ProposalToken(rawValue: lastProposal), payloads: payloads)
            )
        )
        takeProposalOutcomes()
    }

    /// Handles the outcome of the current proposal, which the Raft core returns in the same step.
    mutating func takeProposalOutcomes() {
        for outcome in raftEffects.proposalOutcomes {
            guard let (token, origins) = proposing, token == outcome.token else { continue }
            proposing = nil
            switch outcome.result {
            case .accepted(let first, _):
                if settings.raft.has(.answersBeforeCommit) {
                    answerUncommitted(origins, from: first)
                    return
                }
                for (offset, origin) in origins.enumerated() {
                    let position = LogPosition(
                        index: first.index.advanced(by: offset),
                        term: first.term
                    )
                    pending.append(PendingRequest(position: position, origin: origin))
                }
            case .refused(.overloaded):
                for origin in origins { finish(origin, .overloaded) }
            case .refused(.notLeader), .refused(.transferring):
                for origin in origins { finish(origin, .noLeader) }
            }
        }
        raftEffects.proposalOutcomes.removeAll(keepingCapacity: true)
    }

    /// Implements `KnownBug.answersBeforeCommit`, by answering proposals from a copy of the state before they commit.
    private mutating func answerUncommitted(_ origins: [Origin], from first: LogPosition) {
        raftEffects.proposalOutcomes.removeAll(keepingCapacity: true)
        var future = machine
        for (offset, origin) in origins.enumerated() {
            guard let entry = raft.entry(at: first.index.advanced(by: offset)),
                let answer = try? future.apply([entry], at: 0).output
            else { continue }
            finish(origin, .answered(answer))
        }
    }

    private mutating func forwardAll(to leader: NodeID, of term: Term) {
        while let request = queue.popFirst() {
            queuedBytes -= settings.writes.charge(for: request.entry.count)
            guard case .local = request.origin else {
                // A request is forwarded only once; the peer that sent it here will look for the leader again.
                finish(request.origin, .noLeader)
                continue
            }
            guard forwarded.count < settings.forwardedMax else {
                finish(request.origin, .overloaded)
                continue
            }
            lastForwardID &+= 1
            forwarded[lastForwardID] = ForwardedRequest(queued: request, leader: leader, term: term)
            if request.entry.count >= Entry.longPayloadBytes { longForwarded.append(lastForwardID) }
            peerMessages.append((leader, .forward(id: lastForwardID, entry: request.entry)))
        }
    }

    /// Refuses all queued requests at once, instead of letting them time out.
    private mutating func refuseQueued(_ result: WriteResult<Machine.Output>) {
        while let request = queue.popFirst() { finish(request.origin, result) }
        queuedBytes = 0
    }

    /// Refuses the queued requests of peers while there is no leader; this node's own clients may wait a little longer.
    private mutating func refusePeersRequests() {
        guard queue.contains(where: { if case .peer = $0.origin { true } else { false } })
        else { return }
        let waiting = queue
        queue.removeAll(keepingCapacity: true)
        for request in waiting {
            if case .peer = request.origin {
                queuedBytes -= settings.writes.charge(for: request.entry.count)
                finish(request.origin, .noLeader)
            } else {
                queue.append(request)
            }
        }
    }

    /// Passes a result to its client or peer; `index` is where the command was applied, if that is known.
    mutating func finish(
        _ origin: Origin,
        _ result: WriteResult<Machine.Output>,
        at index: LogIndex? = nil
    ) {
        switch origin {
        case .local(let token, let offset, let chunk):
            verdicts.append(WriteVerdict(token: token, offset: offset, result: result))
            if let chunk { finishBulk(token, in: chunk, result, at: index) }
        case .peer(let peer, let id):
            let reply: ForwardResult =
                switch result {
                case .answered(let output): .answered(Machine.encode(output))
                case .applied(let index): .applied(index)
                case .noLeader: .noLeader
                case .overloaded: .overloaded
                case .unknown: .unknown
                }
            peerMessages.append((peer, .forwardReply(id: id, reply)))
        case .none:
            break
        }
    }

    private mutating func finishBulk(
        _ token: SubmitToken,
        in chunk: Int,
        _ result: WriteResult<Machine.Output>,
        at index: LogIndex?
    ) {
        switch result {
        case .answered, .applied:
            return scheduler.window.finish(in: chunk, isAnswered: true, at: index)
        case .overloaded: scheduler.refuse(token, .overloaded)
        case .unknown: scheduler.refuse(token, .noLeader)
        // Refuse all waiting writes, or each chunk in turn would wait for a leader.
        case .noLeader: scheduler.refuseAll(.noLeader)
        }
        scheduler.window.finish(in: chunk, isAnswered: false, at: nil)
    }

    /// Reports an unknown outcome for the proposals after `lastRetained`, which may still commit under another leader.
    mutating func abandonPending(after lastRetained: LogIndex = 0) {
        guard let first = pending.firstIndex(where: { $0.position.index > lastRetained }) else {
            return
        }
        for slot in first..<pending.count { finish(pending[slot].origin, .unknown) }
        pending.removeLast(pending.count - first)
    }

    /// Abandons all requests to a peer, because they or their replies may be lost.
    ///
    /// This node retries the reads itself. Callers must retry writes and admin requests, with the same request ids.
    mutating func abandonRequests(to peer: NodeID) {
        abandonForwarded(to: peer)
        abandonAdmin(to: peer)
        abandonRounds { $0.leader == peer }
    }

    /// Reports an unknown outcome for the requests forwarded to `peer`, or if nil to any node but the current leader.
    mutating func abandonForwarded(to peer: NodeID?) {
        let leader = raft.leader
        let lost = forwarded.filter { entry in
            peer.map { entry.value.leader == $0 } ?? (entry.value.leader != leader)
        }
        for id in lost.keys.sorted() {
            guard let request = forwarded.removeValue(forKey: id) else { continue }
            finish(request.queued.origin, .unknown)
        }
    }

    mutating func receive(_ message: PeerMessage, from sender: NodeID, now: NodeInstant) {
        switch message {
        case .forward(let id, let entry):
            // The forwarding node enforces the client's own deadline.
            let timeout = now.advanced(byNanoseconds: settings.leaderWaitNanoseconds)
            enqueue(
                QueuedRequest(
                    origin: .peer(sender, id: id),
                    entry: entry,
                    deadline: timeout,
                    waitsUntil: timeout
                )
            )
        case .forwardReply(let id, let result):
            receive(result, id: id, from: sender, now: now)
        case .readIndexQuery(let id):
            reads.addQuery(from: sender, id: id, limit: settings.readsWaitingMax)
        case .readIndexReply(let id, let index):
            if let round = reads.rounds[id], round.leader == sender {
                leaderWatch.answered(requestedAt: round.requestedAt, last: raft.status.last.index)
            }
            finishRound(id, from: sender, index: index)
        case .admin(let id, let request):
            receive(request, id: id, from: sender)
        case .adminReply(let id, let result):
            receive(result, id: id, from: sender)
        case .clockQuery(let id):
            receiveClockQuery(id, from: sender)
        case .clockReply(let id, let wall):
            let requestedAt = NodeInstant(nanoseconds: id)
            clocks.record(from: sender, wall: wall, requestedAt: requestedAt, now: now)
        case .snapshotRequest(let position, let offset):
            receiveRequest(for: position, offset: offset, from: sender, now: now)
        case .snapshotChunk(let position, let chunk):
            receive(chunk, of: position, from: sender)
        case .snapshotWanted(let index):
            receiveSnapshotRequest(atLeast: index, from: sender, now: now)
        case .snapshotGone(let position):
            receiveGone(position, from: sender)
        }
    }

    /// Ends the requests and reads that are past their deadlines.
    ///
    /// A queued request is refused, since it is in no log; a forwarded one gets an unknown outcome.
    mutating func expireWaiting(now: NodeInstant) {
        if let first = queue.first, first.waitsUntil <= now {
            let waiting = queue
            queue.removeAll(keepingCapacity: true)
            for request in waiting {
                if request.waitsUntil <= now {
                    queuedBytes -= settings.writes.charge(for: request.entry.count)
                    finish(request.origin, isLeader ? .overloaded : .noLeader)
                } else {
                    queue.append(request)
                }
            }
        }
        if !forwarded.isEmpty, now >= nextForwardedCheck {
            nextForwardedCheck = now.advanced(byNanoseconds: 100_000_000)
            for id in forwarded.filter({ $0.value.queued.deadline <= now }).keys.sorted() {
                guard let request = forwarded.removeValue(forKey: id) else { continue }
                finish(request.queued.origin, .unknown)
            }
        }
        expireReads(now: now)
    }
}
