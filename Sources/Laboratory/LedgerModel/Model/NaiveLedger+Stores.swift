import Ledger

/// The model's rules for stores' agents and their allotments.
extension NaiveLedger {
    struct Store {
        var agent: StoreAgent
        /// The last fact of each epoch that has ended.
        var endedEpochs: [UInt32: ClosedEpoch] = [:]
        var facts: [FactMark: (hash: FactHash, fate: FactFate)] = [:]
        var quarantine = Table<FactMark, SubmittedFact>()
        /// When a count from elsewhere last found a difference, by item.
        var foreignCounts: [SKU: LogTime] = [:]
        /// When each item and its damaged units were last counted by anybody, also if the catalogue lacks the item.
        var counts: [SKU: LogTime] = [:]
        var damageCounts: [SKU: LogTime] = [:]
    }

    func agent(at location: LocationID) throws(Refused) -> StoreAgent {
        try require(locations[location] != nil, else: .locationNotFound(location))
        return try require(stores[location]?.agent, else: .storeNotRegistered(location))
    }

    /// Returns the record of a store's agent, with its total of allotted units.
    func record(of location: LocationID) -> StoreAgent? {
        var agent = stores[location]?.agent
        for (pair, allotment) in allotments where pair.location == location {
            agent?.allottedUnits += allotment.allotted
        }
        return agent
    }

    /// Raises the version of an agent's record, and returns the record.
    @discardableResult
    mutating func changeAgent(at location: LocationID) -> Outcome {
        stores[location]?.agent.version += 1
        return record(of: location).map(Outcome.store) ?? .done
    }

    mutating func setConnected(_ isConnected: Bool, at location: LocationID) {
        guard var link = stores[location]?.agent.link, link.isConnected != isConnected
        else { return }
        (link.isConnected, link.since, link.version) = (isConnected, position, link.version + 1)
        stores[location]?.agent.link = link
    }

    mutating func register(_ command: RegisterStore) throws(Refused) -> Outcome {
        let id = command.location
        let location = try require(locations[id], else: .locationNotFound(id))
        guard let old = stores[id]?.agent else {
            try require(location.state != .closed, else: .locationClosed(id))
            let agent = StoreAgent(
                location: id,
                epoch: 1,
                instance: command.instance,
                settings: command.settings ?? StoreSettings(),
                lastSeen: time
            )
            stores[id] = Store(agent: agent)
            return .store(agent)
        }
        if command.instance == old.instance {
            try require(old.state == .active, else: .storeFrozen(id))
        } else {
            let taken = Refusal.storeTaken(id, instance: old.instance, epoch: old.epoch)
            try require(command.takeover, else: taken)
            var new = endEpoch(of: old)
            (new.instance, new.state) = (command.instance, .active)
            (new.lastSequence, new.lastHash) = (0, .start)
            (new.knownThrough, new.sourceHealth) = (LogTime(microseconds: 0), SourceHealth())
            stores[id]?.agent = new
            setConnected(false, at: id)
            conflicts[.fork(key(id))] = nil
        }
        stores[id]?.agent.settings = command.settings ?? old.settings
        stores[id]?.agent.lastSeen = time
        return changeAgent(at: id)
    }

    /// Freezes a store's allotments, and returns its agent's record in the next epoch.
    private mutating func endEpoch(of agent: StoreAgent) -> StoreAgent {
        var next = agent
        next.epoch += 1
        stores[agent.location]?.endedEpochs[agent.epoch] = ClosedEpoch(
            instance: agent.instance,
            lastSequence: agent.lastSequence,
            lastHash: agent.lastHash
        )
        for (pair, old) in allotments where pair.location == agent.location {
            allotments[pair] = Allotment(epoch: next.epoch)
            allotments[pair]?.frozen = old.allotted
        }
        return next
    }

    mutating func disconnect(_ command: DisconnectStore) throws(Refused) -> Outcome {
        let agent = try agent(at: command.location)
        try require(agent.link.isConnected, else: .versionMismatch(current: agent.version))
        try require(version: agent.version, toBe: command.expectedVersion)
        setConnected(false, at: command.location)
        noteComplete(through: command.knownThrough, at: command.location)
        return changeAgent(at: command.location)
    }

    mutating func noteComplete(through end: LogTime, at location: LocationID) {
        guard let known = stores[location]?.agent.knownThrough else { return }
        stores[location]?.agent.knownThrough = max(known, min(end, time))
    }

    // MARK: - Allotments

    func allotment(_ pair: Pair) -> Allotment {
        allotments[pair] ?? Allotment(epoch: stores[pair.location]?.agent.epoch ?? 0)
    }

    mutating func grant(_ command: GrantAllotment) throws(Refused) -> Outcome {
        let id = command.location
        let agent = try agent(at: id)
        try require(command.epoch == agent.epoch, else: .staleEpoch(id, current: agent.epoch))
        try require(agent.state == .active, else: .storeFrozen(id))
        let lines = command.lines.at(id)
        try require(lines.map(\.pair), to: .take)
        var granted: [AllotmentView] = []
        for line in lines {
            let level = level(line.pair)
            let share = level.onHand * Quantity(100 - agent.settings.onlineShare) / 100
            let units = min(
                line.quantity,
                level.free - asked(at: line.pair),
                share - level.allotted
            )
            guard units > 0 else { continue }
            allotments[line.pair] = allotment(line.pair)
            allotments[line.pair]?.granted += units
            granted.append(AllotmentView(sku: line.sku, allotment: allotment(line.pair)))
        }
        if granted.isEmpty {
            try require(sums(lines), atMost: { _ in 0 }, else: Refusal.insufficientStock)
        }
        changeAgent(at: id)
        return .allotments(epoch: agent.epoch, granted)
    }

    mutating func recall(_ command: RecallAllotment) throws(Refused) -> Outcome {
        let epoch = try agent(at: command.location).epoch
        let lines = command.lines.at(command.location)
        try require(lines.map(\.pair), to: .record)
        for line in lines {
            var allotment = allotment(line.pair)
            allotment.recalled = min(line.quantity, allotment.open)
            allotments[line.pair] = allotment
        }
        return .allotments(
            epoch: epoch,
            lines.map { AllotmentView(sku: $0.sku, allotment: allotment($0.pair)) }
        )
    }

    mutating func revoke(_ command: RevokeAllotment) throws(Refused) -> Outcome {
        let id = command.location
        try require(command.reason != nil, else: .reasonRequired)
        var agent = try agent(at: id)
        try require(
            (1...agent.epoch).contains(command.epoch),
            else: .staleEpoch(id, current: agent.epoch)
        )
        try require(command.skus.map { Pair($0, id) }, to: .record)
        if command.epoch == agent.epoch { agent = endEpoch(of: agent) }
        stores[id]?.agent = agent
        // The answer shows the frozen units that the command has freed.
        let freed = command.skus.map { AllotmentView(sku: $0, allotment: allotment(Pair($0, id))) }
        for sku in command.skus { allotments[Pair(sku, id)]?.frozen = 0 }
        changeAgent(at: id)
        return .allotments(epoch: agent.epoch, freed)
    }

    /// Acts as if every connected store had answered a recall.
    mutating func takeBackConnectedAllotments() {
        for (pair, allotment) in allotments
        where stores[pair.location]?.agent.link.isConnected == true {
            allotments[pair]?.used += allotment.open
            booked[pair]?.allotted -= allotment.open
        }
    }
}
