/// The rules that grant, recall and revoke allotments.
///
/// Only these rules and the booking of facts move units into or out of an agent's allotment.
extension LedgerRules {
    private enum FoundAgent {
        case found(StoreAgent, LocationKey)
        case refused(Refusal)
    }

    private static func find<State: LedgerRows>(
        _ location: LocationID,
        _ state: inout State
    ) throws(State.Failure) -> FoundAgent {
        guard let key = try state.locationKey(location) else {
            return .refused(.locationNotFound(location))
        }
        guard let agent = try agent(key, &state) else {
            return .refused(.storeNotRegistered(location))
        }
        return .found(agent, key)
    }

    /// Grants as much of each line as availability and the store's share allow, and refuses only if that is nothing.
    static func grant<State: LedgerRows>(
        _ command: GrantAllotment,
        _ origin: CommandOrigin,
        _ state: inout State,
        _ pending: inout PendingLevels
    ) throws(State.Failure) -> Outcome {
        var agent: StoreAgent
        let key: LocationKey
        switch try find(command.location, &state) {
        case .refused(let refusal): return .refused(refusal)
        case .found(let found, let foundKey): (agent, key) = (found, foundKey)
        }
        guard command.epoch == agent.epoch else {
            return .refused(.staleEpoch(command.location, current: agent.epoch))
        }
        guard agent.state == .active else { return .refused(.storeFrozen(command.location)) }
        let lines: [MergedLine]
        let requested = command.lines.map {
            StockLine(sku: $0.sku, location: command.location, quantity: $0.quantity)
        }
        // A draining store takes no new holds, but its tills sell what is left.
        switch try resolve(
            requested,
            to: origin.featureVersion >= .thirdRelease ? .take : .promise,
            &state
        ) {
        case .refused(let refusal): return .refused(refusal)
        case .merged(let merged): lines = merged
        }
        var shortages: [Shortage] = []
        var granted: [(MergedLine, Quantity)] = []
        for line in lines {
            let slot = try pending.slot(of: line.key, &state)
            // Requests that wait for this store come before its next allotment.
            let left = try pending.level(slot).available - state.levelOrders(line.key).requested
            let quantity = pending.level(slot).grantable(min(line.quantity, left), agent.settings)
            if quantity > 0 {
                granted.append((line, quantity))
            } else {
                shortages.append(line.shortage(line.quantity, of: 0))
            }
        }
        guard !granted.isEmpty else { return .refused(.insufficientStock(shortages)) }
        guard agent.canAllot(granted.reduce(0) { $0 + $1.1 }) else {
            return .refused(.quantityOverflow(granted[0].0.sku, command.location))
        }
        var views: [AllotmentView] = []
        views.reserveCapacity(granted.count)
        for (line, quantity) in granted {
            let slot = try pending.slot(of: line.key, &state)
            let done = pending.add(quantity, to: .allotted, slot)
            precondition(done, "an allotment never exceeds on-hand stock, so it can't overflow")
            var allotment = try allotment(line.key, epoch: agent.epoch, &state)
            allotment.granted += quantity
            set(allotment, line.key, change: quantity, of: &agent, &state)
            views.append(AllotmentView(sku: line.sku, allotment: allotment))
        }
        agent.version += 1
        state.setStoreRecord(.agent(agent), key: .agent(key))
        return .allotments(epoch: agent.epoch, views)
    }

    /// Records the units that the cluster wants back; the agent later returns them in a fact.
    static func recall<State: LedgerRows>(
        _ command: RecallAllotment,
        _ state: inout State
    ) throws(State.Failure) -> Outcome {
        let agent: StoreAgent
        switch try find(command.location, &state) {
        case .refused(let refusal): return .refused(refusal)
        case .found(let found, _): agent = found
        }
        let requested = command.lines.map {
            StockLine(sku: $0.sku, location: command.location, quantity: $0.quantity)
        }
        let lines: [MergedLine]
        switch try resolve(requested, to: .record, &state) {
        case .refused(let refusal): return .refused(refusal)
        case .merged(let merged): lines = merged
        }
        var views: [AllotmentView] = []
        views.reserveCapacity(lines.count)
        for line in lines {
            var allotment = try allotment(line.key, epoch: agent.epoch, &state)
            allotment.recalled = max(0, min(line.quantity, allotment.open))
            state.setStoreRecord(.allotment(allotment), key: .allotment(line.key))
            views.append(AllotmentView(sku: line.sku, allotment: allotment))
        }
        return .allotments(epoch: agent.epoch, views)
    }

    /// Ends the store's current epoch if the command names it, and frees the allotments of ended epochs.
    static func revoke<State: LedgerRows>(
        _ command: RevokeAllotment,
        _ state: inout State,
        _ pending: inout PendingLevels,
        _ changes: inout LedgerChanges
    ) throws(State.Failure) -> Outcome {
        guard command.reason != nil else { return .refused(.reasonRequired) }
        var agent: StoreAgent
        let key: LocationKey
        switch try find(command.location, &state) {
        case .refused(let refusal): return .refused(refusal)
        case .found(let found, let foundKey): (agent, key) = (found, foundKey)
        }
        guard command.epoch <= agent.epoch, command.epoch > 0 else {
            return .refused(.staleEpoch(command.location, current: agent.epoch))
        }
        let named = command.skus.map {
            StockLine(sku: $0, location: command.location, quantity: 0)
        }
        let lines: [MergedLine]
        switch try resolve(named, to: .record, &state) {
        case .refused(let refusal): return .refused(refusal)
        case .merged(let merged): lines = merged
        }
        if command.epoch == agent.epoch {
            guard agent.epoch < LedgerLimits.epochMax else {
                return .refused(.storeFrozen(command.location))
            }
            // The same agent continues its chain of facts in the next epoch, and loses only its allotments.
            closeEpoch(agent, key, &state)
            agent.epoch += 1
            changes.stores.append(key)
        }
        var views: [AllotmentView] = []
        views.reserveCapacity(lines.count)
        for line in lines {
            let slot = try pending.slot(of: line.key, &state)
            var allotment = try allotment(line.key, epoch: agent.epoch, &state)
            let freed = allotment.frozen
            let done = pending.add(-freed, to: .allotted, slot)
            precondition(done, "frozen units must be counted as allotted")
            allotment.frozen = 0
            set(allotment, line.key, change: -freed, of: &agent, &state)
            allotment.frozen = freed
            views.append(AllotmentView(sku: line.sku, allotment: allotment))
        }
        agent.version += 1
        state.setStoreRecord(.agent(agent), key: .agent(key))
        return .allotments(epoch: agent.epoch, views)
    }

    /// Frees the allotments of ended epochs after a count, which reflects any sales that those agents made.
    static func freeFrozen<State: LedgerRows>(
        _ key: LevelKey,
        _ slot: Int,
        _ state: inout State,
        _ pending: inout PendingLevels
    ) throws(State.Failure) {
        guard var agent = try agent(key.location, &state) else { return }
        var allotment = try allotment(key, epoch: agent.epoch, &state)
        let freed = allotment.frozen
        guard freed > 0 else { return }
        let done = pending.add(-freed, to: .allotted, slot)
        precondition(done, "frozen units must be counted as allotted")
        allotment.frozen = 0
        set(allotment, key, change: -freed, of: &agent, &state)
        state.setStoreRecord(.agent(agent), key: .agent(key.location))
    }
}

extension StockLevel {
    /// Returns how many of the requested units can be allotted, given the available stock and the store's share.
    func grantable(_ requested: Quantity, _ settings: StoreSettings) -> Quantity {
        max(0, min(requested, available, settings.allotmentMax(onHand: onHand) - allotted))
    }
}
