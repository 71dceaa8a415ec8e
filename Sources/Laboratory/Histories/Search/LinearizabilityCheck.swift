import Ledger

/// Checks that some order of all operations, each taking effect between its call and its return, explains every answer.
struct LinearizabilityCheck {
    let indexed: IndexedHistory
    let problem: SearchProblem
    let options: HistoryOptions

    /// Returns at most one fault for each part of the history, and stops at the first part that can't be decided.
    func faults() -> [HistoryFault] {
        if let fault = limitFault() ?? modelFault() { return [fault] }
        let search = LinearizabilitySearch(problem, stepsMax: options.searchStepsMax)
        var faults: [HistoryFault] = []
        for part in problem.parts {
            switch search.judge(part) {
            case .linearizable: continue
            case .notLinearizable(let end):
                faults.append(fault(.notLinearizable, end))
            case .undecided(let end):
                return faults + [fault(.undecided, end)]
            }
        }
        return faults
    }

    /// Reports the history as undecided if an owner may reach its quota of open holds, which the model doesn't count.
    private func limitFault() -> HistoryFault? {
        var holds: [Owner: Int] = [:]
        for request in indexed.requests {
            guard case .reserve(let reserve) = request.command else { continue }
            holds[reserve.owner, default: 0] += 1
            guard holds[reserve.owner] == LedgerLimits.openHoldsPerOwnerMax else { continue }
            return HistoryFault(
                .undecided,
                "\(reserve.owner.reference) takes more holds than the ledger allows one owner",
                calls: request.calls
            )
        }
        return nil
    }

    /// Reports the history as undecided if it contains a command that the model doesn't know.
    private func modelFault() -> HistoryFault? {
        guard let request = indexed.requests.first(where: { !$0.command.isModelled }) else {
            return nil
        }
        return HistoryFault(
            .undecided,
            "the search has no model of \(indexed.summary(for: request.calls))",
            calls: request.calls
        )
    }

    private func fault(
        _ kind: HistoryFault.Kind,
        _ end: LinearizabilitySearch.DeadEnd
    ) -> HistoryFault {
        let call = problem.operations[end.returning].call
        let why =
            kind == .undecided
            ? "the search gave up; the longest order found"
            : "no order explains the answers; the longest valid order"
        let state = replay(end.order).summary(
            for: problem.operations[end.returning].footprint,
            problem.variables
        )
        let placed = end.order.compactMap { placed -> Int? in
            guard case .operation(let operation) = placed else { return nil }
            return operation
        }
        let latest = placed.suffix(8).map { problem.operations[$0].call }
        return HistoryFault(
            kind,
            """
            \(why) has \(placed.count) of \(end.total) operations and reaches the state \(state), where it cannot \
            place \(indexed.summary(for: [call])). The last operations of that order: \
            \(indexed.summary(for: latest))
            """,
            calls: [call]
        )
    }

    /// Returns the model's state after an order that the search found.
    private func replay(_ order: [Configuration.Placed]) -> ModelState {
        let configuration = Configuration(problem)
        let ever = Deadline(HistoryInstant(nanoseconds: .max), problem)
        for placed in order {
            let isDone =
                switch placed {
                case .operation(let index): configuration.execute(index, by: ever)
                case .expiry(let slot): configuration.expire(slot, by: ever)
                }
            precondition(isDone, "an order that the search found must be replayable")
        }
        return configuration.state
    }
}

extension ModelState {
    /// Returns a readable description of the variables at `slots`.
    fileprivate func summary(for slots: [Slot], _ table: VariableTable) -> String {
        slots.map { summary(for: $0, table.variables[$0.index]) }.joined(separator: "; ")
    }

    private func summary(for slot: Slot, _ variable: Variable) -> String {
        switch variable {
        case .level(let sku, let location):
            "\(sku) at \(location): \(levels[slot.index].summary)"
        case .reservation(let id):
            "\(id): " + (reservations[slot.index]?.reservation.summary ?? "none")
        case .item(let sku): "\(sku): version \(items[slot.index]?.item.version ?? 0)"
        case .location(let id): "\(id): version \(locations[slot.index]?.location.version ?? 0)"
        case .identity(let id):
            "\(id): command \(identities[slot.index].map(String.init) ?? "none")"
        }
    }
}
