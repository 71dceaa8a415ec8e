import Histories
import Ledger
import LedgerModel

/// The simulated clients: how they choose operations and nodes, and how they handle replies.
extension World {
    var instant: HistoryInstant { HistoryInstant(nanoseconds: now.nanoseconds) }

    // MARK: - Beginning

    /// Starts a client's next operation, or the next attempt at its current one.
    func beginOperation(of number: Int) {
        if let operation = clients[number].operation {
            if operation.outstanding.isEmpty { attempt(by: number) }
            return
        }
        guard !waitsForOpening(number), !waitsForBurst(number) else { return }
        guard let intent = nextIntent(of: number) else {
            if stage == .breaking, clientPool.begun >= options.operations { beginHealing() }
            moveOnWhenIdle()
            return
        }
        trace.add(now, nil, .called(client: number, intent))
        let call: CallID? =
            switch intent.content {
            case .command(let request, _):
                clientPool.history.invoke(client: number, .command(request), at: instant)
            case .read(let subject, let promise):
                clientPool.history.invoke(client: number, .read(subject, promise), at: instant)
            case .boundary: nil
            }
        clients[number].operation = SimulatedClient.Operation(
            intent: intent,
            call: call,
            firstAttempt: clients[number].lastAttempt + 1,
            isFickle: stage == .breaking
                && clientPool.chance.permille(plan.clients.abandonPermille),
            isPersistent: stage != .breaking || clientPool.isOpening
        )
        clientPool.busy += 1
        attempt(by: number)
        if stage == .breaking, clientPool.chance.permille(plan.clients.hedgePermille) {
            attempt(by: number)
        }
    }

    private func waitsForOpening(_ number: Int) -> Bool {
        guard stage == .breaking, clientPool.isOpening else { return false }
        guard number == 0, clientPool.opening.isEmpty else { return number != 0 }
        clientPool.isOpening = false
        wakeClients()
        if !plan.faults.isEmpty {
            // Schedule the first fault early, or fast clients would finish before it.
            schedule(.fault, after: faults.chance.span(in: 0...4 * plan.clients.pauseBetween))
        }
        return true
    }

    private func nextIntent(of number: Int) -> ClientIntent? {
        switch stage {
        case .breaking:
            if let intent = burstIntent(of: number) { return intent }
            guard clientPool.begun < options.operations else { return nil }
            clientPool.begun += 1
            return randomIntent(of: number)
        case .asking, .reading: return clientPool.pendingIntents.popLast()
        case .mending, .settling, .done: return nil
        }
    }

    private func randomIntent(of number: Int) -> ClientIntent {
        if let command = clientPool.opening.popLast() { return newIntent(command, of: number) }
        if clientPool.chance.permille(plan.clients.readPermille) {
            let question = clientPool.source.question(clients[number], &clientPool.chance)
            return ClientIntent(question, requestedAt: now)
        }
        if !clients[number].answered.isEmpty,
            clientPool.chance.permille(plan.clients.repeatPermille)
        {
            return clientPool.chance.pick(clients[number].answered)
        }
        if clientPool.chance.once(in: 200) {
            var entry: [UInt8] = []
            let content = LedgerEntry.Content.boundary(token: clientPool.chance.bits())
            LedgerEntry(stamp: LogTime(microseconds: 0), content: content).encode(into: &entry)
            return ClientIntent(.boundary(entry: entry), requestedAt: now)
        }
        clients[number].lastRequest += 1
        while let model = checks.model?.ledger,
            let command = clientPool.generator?.command(for: model)
        {
            if case .reserve(let hold) = command { clients[number].remember(hold.reservation) }
            let intent = newIntent(command, of: number)
            // A node refuses a malformed request before the log.
            if intent.request?.validate().isEmpty == true { return intent }
        }
        return newIntent(
            clientPool.source.command(&clients[number], &clientPool.chance),
            of: number
        )
    }

    func newIntent(_ command: Command, of number: Int) -> ClientIntent {
        clients[number].lastRequest += 1
        var request = Request(
            id: RequestID(unchecked: "q-\(number)-\(clients[number].lastRequest)"),
            actor: Actor(unchecked: "client-\(number)"),
            command: command
        )
        guard !plan.clients.sendsEverything else {
            // No agent answers a recall here, so a request is decided without one.
            (request.handlesMeasured, request.skipsRecall) = (true, true)
            request.movesUnchangedLines = command.replacesHold
            checks.model?.requests[request.id] = request
            return ClientIntent(options.ledgerBug?.misreading(request) ?? request, requestedAt: now)
        }
        // A real log has requests with and without this flag, since nodes set it only once they know the feature
        // version.
        request.movesUnchangedLines = command.replacesHold && number.isMultiple(of: 2)
        request.handlesMeasured =
            plan.clients.weighs && !clients[number].lastRequest.isMultiple(of: 16)
        return ClientIntent(request, requestedAt: now)
    }

    // MARK: - Attempts

    private func attempt(by number: Int) {
        guard let intent = clients[number].operation?.intent else { return }
        clients[number].lastAttempt += 1
        let attempt = Attempt(
            client: Int32(number),
            number: clients[number].lastAttempt,
            slot: Int32(chooseNode())
        )
        clients[number].operation?.outstanding.append(attempt.number)
        clients[number].operation?.attempts += 1
        if clientPool.isCalm || !clientPool.chance.permille(plan.clients.lossPermille) {
            schedule(.request(attempt, intent), after: clientPool.delay())
        }
        schedule(.clientTimeout(attempt), after: timeout(of: number))
    }

    /// Returns a client's timeout, which grows with its attempts so that retries don't overload a slow cluster.
    private func timeout(of number: Int) -> Nanoseconds {
        plan.clients.timeout << Nanoseconds(min(clients[number].operation?.attempts ?? 0, 6) / 2)
    }

    private func chooseNode() -> Int {
        // Occasionally choose among all machines, including former and future members.
        let known = clientPool.chance.once(in: 20) ? nodes : members
        let live = known.filter { $0.phase != .lost }
        if let hint = clientPool.hint, clientPool.chance.permille(plan.clients.leaderFirstPermille),
            live.contains(where: { $0.slot == hint })
        {
            return hint
        }
        return live.isEmpty ? 0 : clientPool.chance.pick(live).slot
    }

    /// Handles a node's reply, or a broken connection, at the client.
    func hear(_ reply: ClientReply, to attempt: Attempt) throws(Violation) {
        guard attempt.client != Attempt.outsider else {
            return outsideReplies.append((attempt.number, reply))
        }
        let number = Int(attempt.client)
        guard let operation = clients[number].operation,
            attempt.number >= operation.firstAttempt
        else { return }
        trace.add(now, nil, .told(client: number, reply))
        switch reply {
        case .answered(let answer):
            clientPool.hint = Int(attempt.slot)
            clients[number].seen = max(clients[number].seen, answer.position)
            clients[number].remember(operation.intent)
            count(answer, to: operation.intent.request?.command)
            finish(number, .answered(answer))
        case .boundary:
            finish(number, nil)
        case .read(let report):
            if let position = report.position {
                clients[number].seen = max(clients[number].seen, position)
            }
            finish(number, .read(report))
        case .readRefused, .notApplied:
            letGo(attempt, mayBeWritten: false)
        case .unknown, .connectionLost:
            letGo(attempt, mayBeWritten: true)
        }
    }

    func loseInterest(in attempt: Attempt) { letGo(attempt, mayBeWritten: true) }

    /// Ends a failed attempt, and once no other attempt is outstanding either retries or gives up the operation.
    private func letGo(_ attempt: Attempt, mayBeWritten: Bool) {
        let number = Int(attempt.client)
        guard var operation = clients[number].operation,
            let place = operation.outstanding.firstIndex(of: attempt.number)
        else { return }
        operation.outstanding.remove(at: place)
        operation.mayBeWritten = operation.mayBeWritten || mayBeWritten
        clients[number].operation = operation
        guard operation.outstanding.isEmpty else { return }
        let isTired = operation.isFickle || operation.attempts >= 8 || operation.intent.isRead
        if isTired, !operation.isPersistent, stage == .breaking || operation.intent.isRead {
            let isUnknown = operation.mayBeWritten && !operation.intent.isRead
            finish(number, isUnknown ? .unknown : .notApplied)
        } else {
            let pause = Span.milliseconds(20) << Nanoseconds(min(operation.attempts, 6))
            schedule(.nextOperation(client: number), after: clientPool.chance.span(about: pause))
        }
    }

    // MARK: - The end of an operation

    private func finish(_ number: Int, _ outcome: CallOutcome?) {
        guard let operation = clients[number].operation else { return }
        clients[number].operation = nil
        clientPool.busy -= 1
        if let call = operation.call, let outcome {
            clientPool.history.complete(call, outcome, at: instant)
        }
        note(operation, outcome)
        let isAtEase = stage == .breaking && !isBurstBuilding
        let pause = isAtEase ? clientPool.chance.span(about: plan.clients.pauseBetween) : 1
        schedule(.nextOperation(client: number), after: pause)
    }

    private func note(_ operation: SimulatedClient.Operation, _ outcome: CallOutcome?) {
        switch (operation.intent.content, outcome) {
        case (.command, .unknown):
            statistics.commandsUnknown += 1
            clientPool.unknown.append(operation.intent)
        case (.command(let request, _), .notApplied):
            statistics.commandsNotApplied += 1
            if !checks.answers.isKnown(request.id) { clientPool.notApplied.append(request.id) }
        case (.read, .notApplied): statistics.readsFailed += 1
        case (.read(_, .stale), _): statistics.staleReads += 1
        case (.read(_, .bounded), _): statistics.boundedReads += 1
        case (.read(_, .session), _): statistics.sessionReads += 1
        case (.read(_, .linearizable), _): statistics.linearizableReads += 1
        default: break
        }
    }

    private func count(_ answer: Answer, to command: Command?) {
        statistics.commandsAnswered += 1
        if answer.replayed { statistics.commandsReplayed += 1 }
        if case .refused = answer.outcome { statistics.commandsRefusedByRule += 1 }
        if case .fulfill(let handOver) = command, !handOver.lines.isEmpty,
            case .reservation = answer.outcome, plan.clients.weighs
        {
            statistics.weighedHandOvers += 1
        }
    }
}
