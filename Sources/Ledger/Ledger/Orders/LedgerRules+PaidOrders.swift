/// The rules that book an order that was paid elsewhere.
extension LedgerRules {
    /// Reserves every line whether or not the stock exists; writing the levels opens a conflict for any shortfall.
    static func book<State: LedgerRows>(
        _ command: BookPaidOrder,
        _ origin: CommandOrigin,
        _ state: inout State,
        _ pending: inout PendingLevels,
        _ changes: inout LedgerChanges
    ) throws(State.Failure) -> Outcome {
        let lines: [MergedLine]
        switch try resolve(command, &state) {
        case .refused(let refusal): return .refused(refusal)
        case .merged(let merged): lines = merged
        }
        let owner = Owner(kind: .order, reference: Reference(to: command.reservation))
        if let refusal = try add(lines, for: owner, &state, &pending) { return .refused(refusal) }
        let now = state.header.logTime
        var order = Reservation(
            id: command.reservation,
            owner: owner,
            state: .confirmed,
            lines: lines.map {
                ReservationLine(sku: $0.sku, location: $0.location, requested: $0.quantity)
            },
            expireTime: now,
            maxExpireTime: now.advanced(by: LedgerLimits.lifetimeMax),
            orderReference: command.number,
            version: 1
        )
        let prices = Dictionary(
            command.lines.map { (LineName(sku: $0.sku, location: $0.location), $0.price) }
        ) { first, _ in first }
        let decimals = decimals(of: order, state)
        let agreed = order.lineNames.map { prices[$0] }
        order.agree(on: agreed, decimals: decimals, payBy: nil, origin.featureVersion)
        if let refusal = order.agree(onAmountsOf: command, decimals: decimals)
            ?? refusal(ofTotalOf: order, origin)
        {
            return .refused(refusal)
        }
        if origin.featureVersion >= .fourthRelease {
            order.pay(order.agreedTotal, as: command.payment, at: now)
        } else {
            order.payment = OrderPayment(reference: command.payment, time: now)
        }
        order.recipient = command.recipient
        return store(order, previous: nil, origin, &state, &changes)
    }

    /// Returns a provisional answer if the order lacks units at levels that connected stores hold allotments of.
    ///
    /// Unlike a hold, the order recalls allotments even if they cover only a part of what it lacks.
    static func recallFirst<State: LedgerRows>(
        for command: BookPaidOrder,
        _ state: inout State
    ) throws(State.Failure) -> Answer? {
        guard case .merged(let lines) = try resolve(command, &state) else { return nil }
        var shortages: [Shortage] = []
        var levels: [LevelView] = []
        for line in lines {
            let level = try state.level(line.key)
            guard !level.canPromise(line.quantity),
                let (agent, allotment) = try state.agentAllotment(line.key),
                agent.link.isConnected, allotment.open > 0
            else { continue }
            shortages.append(line.shortage(line.quantity, of: level.available))
            levels.append(line.view(level))
        }
        guard !levels.isEmpty else { return nil }
        var answer = Answer(
            position: state.header.position,
            logTime: state.header.logTime,
            outcome: .refused(.insufficientStock(shortages))
        )
        answer.levelsToRecall = levels
        return answer
    }

    private static func resolve<State: LedgerRows>(
        _ command: BookPaidOrder,
        _ state: inout State
    ) throws(State.Failure) -> LineResolution {
        guard try state.reservation(command.reservation) == nil else {
            return .refused(.reservationExists(command.reservation))
        }
        return try resolve(command.stockLines, to: .record, &state)
    }
}
