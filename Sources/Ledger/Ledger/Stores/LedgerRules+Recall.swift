/// The rules for recall on demand, which serve a request that lacks only units allotted to connected stores.
///
/// 1. The request gets a provisional answer that names those levels. The answer is neither journaled nor remembered.
/// 2. Its node submits a ``RecallAllotment``, and each agent returns its allotment with a durable fact.
/// 3. The node submits the request again, and the ordinary rules decide.
///
/// Only the agent's own fact frees its units, so no unit is promised twice, even if messages are late or lost.
extension LedgerRules {
    /// The result of checking whether recalling allotments would satisfy a request that lacks stock.
    struct ShortageReview {
        /// The outcome that the request would have after a recall.
        ///
        /// A refusal includes the number of units at stores that can't be reached.
        var outcome: Outcome
        /// The levels whose allotments should be recalled, or an empty list if a recall wouldn't help.
        var levelsToRecall: [LevelView] = []
    }

    /// Checks whether a recall would help a refused request; returns nil unless it lacks items that are allotted.
    static func reviewShortage<State: LedgerState>(
        _ outcome: Outcome,
        of request: Request,
        _ origin: CommandOrigin,
        _ state: inout State
    ) throws(State.Failure) -> ShortageReview? {
        guard origin.featureVersion >= .thirdRelease, case .refused(let refusal) = outcome else {
            return nil
        }
        // Never recall for a grant, because the agent that requests it is itself short of units.
        if case .grantAllotment = request.command { return nil }
        let unrecalled = try namingUnreachable(in: refusal, recalling: false, &state)
        guard unrecalled != refusal else { return nil }
        let isNamed = !request.command.countsOfflineUnits
        if request.skipsRecall {
            return ShortageReview(outcome: .refused(isNamed ? unrecalled : refusal))
        }

        let trial = try dryRun(request, origin, recalling: true, &state)
        if case .refused(let remaining) = trial.outcome {
            let named = try namingUnreachable(in: remaining, recalling: true, &state)
            return ShortageReview(outcome: .refused(isNamed ? named : remaining))
        }
        var review = ShortageReview(outcome: trial.outcome)
        for key in trial.needed {
            let (sku, location) = try names(of: key, &state)
            review.levelsToRecall.append(
                LevelView(sku: sku, location: location, level: try state.level(key))
            )
        }
        return review
    }

    /// Adds the units allotted to agents to each shortage; with `recalling`, only those that a recall can't free.
    private static func namingUnreachable<State: LedgerRows>(
        in refusal: Refusal,
        recalling: Bool,
        _ state: inout State
    ) throws(State.Failure) -> Refusal {
        switch refusal {
        case .batchRefused(let index, let inner):
            return .batchRefused(
                index: index,
                try namingUnreachable(in: inner, recalling: recalling, &state)
            )
        case .insufficientStock(var shortages):
            let limit = placementLimit(lines: shortages.count)
            for index in shortages.indices {
                for key in try allottedLevels(of: shortages[index], limit: limit, &state) {
                    guard let (agent, allotment) = try state.agentAllotment(key) else { continue }
                    let isRecalled = recalling && agent.link.isConnected
                    shortages[index].unreachable +=
                        isRecalled ? allotment.frozen : allotment.allotted
                }
            }
            return .insufficientStock(shortages)
        default: return refusal
        }
    }

    /// Returns the levels that could have supplied the short line and that have allotted units.
    private static func allottedLevels<State: LedgerRows>(
        of shortage: Shortage,
        limit: Int,
        _ state: inout State
    ) throws(State.Failure) -> [LevelKey] {
        // A refused batch may name an item or a location that it would have created.
        guard let item = try state.itemKey(shortage.sku) else { return [] }
        if let id = shortage.location {
            guard let location = try state.locationKey(id) else { return [] }
            let key = LevelKey(location: location, item: item)
            return try state.level(key).allotted > 0 ? [key] : []
        }
        var keys: [LevelKey] = []
        for location in try state.onlineLocations(limit: limit) {
            let key = LevelKey(location: location.key, item: item)
            if try state.levelToPlace(key)?.allotted ?? 0 > 0 { keys.append(key) }
        }
        return keys
    }
}

extension Command {
    /// Whether the command's shortages count offline stores' units as available, because it may request them.
    fileprivate var countsOfflineUnits: Bool {
        if case .reserve(let hold) = self { hold.mayRequest } else { kind == .confirm }
    }
}

extension LedgerRows {
    /// Returns the agent of the level's store and its allotment of the item, or nil if the store has no agent.
    package mutating func agentAllotment(
        _ key: LevelKey
    ) throws(Failure) -> (agent: StoreAgent, allotment: Allotment)? {
        guard let agent = try LedgerRules.agent(key.location, &self) else { return nil }
        return (agent, try LedgerRules.allotment(key, epoch: agent.epoch, &self))
    }
}
