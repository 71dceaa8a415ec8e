/// Recall on demand: a request that lacks only units which connected stores hold is not refused.
///
/// 1. The request gets a provisional answer that names those levels. The answer is neither journaled nor remembered.
/// 2. Its node submits a ``RecallAllotment``, and each agent returns its allotment with a durable fact.
/// 3. The node submits the request again, and the ordinary rules decide.
///
/// Only an agent's own fact ever frees its units, so no unit is promised twice, whatever is late or lost.
extension LedgerRules {
    /// What a request that is short of stock comes to when allotments are taken into account.
    struct ShortageReview {
        /// The outcome after a recall.
        ///
        /// A refusal names the units in stores that can't be reached.
        var outcome: Outcome
        /// Empty if a recall wouldn't help.
        var levelsToRecall: [LevelView] = []
    }

    /// Returns nil unless the outcome is a shortage of items that agents hold units of.
    static func reviewShortage<State: LedgerState>(
        _ outcome: Outcome,
        of request: Request,
        _ origin: CommandOrigin,
        _ state: inout State
    ) throws(State.Failure) -> ShortageReview? {
        guard origin.usesStoreLinks, case .refused(let refusal) = outcome else { return nil }
        // An agent asks for a grant because it lacks the units itself.
        if case .grantAllotment = request.command { return nil }
        let unrecalled = try namingUnreachable(in: refusal, recalling: false, &state)
        guard unrecalled != refusal else { return nil }
        if request.skipsRecall { return ShortageReview(outcome: .refused(unrecalled)) }

        let trial = try dryRun(request, origin, recalling: true, &state)
        if case .refused(let remaining) = trial.outcome {
            return ShortageReview(
                outcome: .refused(try namingUnreachable(in: remaining, recalling: true, &state))
            )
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

    /// Adds to each line of a shortage the units that agents hold; with `recalling`, only those that no recall frees.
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

    /// The levels that could have served a line and have allotted units.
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

extension LedgerRows {
    /// The agent of a level's store with its allotment of the item; nil if the store has no agent.
    package mutating func agentAllotment(
        _ key: LevelKey
    ) throws(Failure) -> (agent: StoreAgent, allotment: Allotment)? {
        guard let agent = try LedgerRules.agent(key.location, &self) else { return nil }
        return (agent, try LedgerRules.allotment(key, epoch: agent.epoch, &self))
    }
}
