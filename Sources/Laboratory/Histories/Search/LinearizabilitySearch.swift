import Ledger

/// Searches for an order of the operations that explains every answer, by Wing and Gong's algorithm with Lowe's cache.
///
/// The search is depth first. It skips a configuration that it has reached before with the same operations linearized
/// and the same state, because that one could not be completed. Operations that leave the state unchanged (reads and
/// refusals) are linearized as soon as they match, without branching, since placing them later gains nothing.
///
/// The log's order is tried first. That is only a hint: a wrong hint costs time, and every other order that real time
/// allows is tried too.
final class LinearizabilitySearch {
    /// The result of searching one part of the history.
    enum Verdict: Equatable {
        case linearizable
        case notLinearizable(DeadEnd)
        case undecided(DeadEnd)
    }

    /// The longest order that was found, and the operation that could not follow it.
    struct DeadEnd: Equatable {
        let order: [Configuration.Placed]
        /// The operation that returns next and does not fit.
        let returning: Int
        /// The total number of operations in the part.
        let total: Int
    }

    /// A step from one configuration to another.
    private enum Step {
        case execute(Int)
        case expire(Slot)
    }

    /// A configuration on the search stack, with the steps that remain to be tried from it.
    private struct Frame {
        let mark: Configuration.Mark
        /// The operation that returns next, which sets `deadline`.
        let returning: Int
        let deadline: Deadline
        let steps: [Step]
        var next = 0
    }

    private let problem: SearchProblem
    private let usesHints: Bool
    private let configuration: Configuration
    private var marks: Neighbourhood.Marks
    private var stepsLeft: Int
    private var frames: [Frame] = []
    private var seen: Set<Fingerprint> = []
    private var deadEnd: DeadEnd?
    /// For each read, the model's `clock` when the read last failed to match.
    private var misfits: [Int]

    init(_ problem: SearchProblem, stepsMax: Int, usesHints: Bool = true) {
        self.problem = problem
        self.usesHints = usesHints
        configuration = Configuration(problem)
        marks = Neighbourhood.Marks(
            operations: problem.operations.count,
            variables: problem.variables.variables.count
        )
        stepsLeft = stepsMax
        misfits = Array(repeating: -1, count: problem.operations.count)
    }

    /// The model's state after the last order that was tried.
    var state: ModelState { configuration.state }

    /// Searches one part of the history, which must share no variable with the parts searched before.
    func judge(_ part: [Int]) -> Verdict {
        configuration.begin(part)
        frames = []
        seen = []
        deadEnd = nil
        let before = configuration.order.count
        guard advance() else { return .linearizable }
        while let frame = frames.last {
            configuration.rewind(to: frame.mark)
            guard stepsLeft > 0 else {
                noteDeadEnd(frame.returning, part, before)
                return .undecided(end(frame.returning, part, before))
            }
            guard frame.next < frame.steps.count else {
                noteDeadEnd(frame.returning, part, before)
                frames.removeLast()
                continue
            }
            frames[frames.count - 1].next += 1
            guard take(frame.steps[frame.next], by: frame.deadline),
                seen.insert(configuration.fingerprint).inserted
            else { continue }
            if !advance() { return .linearizable }
        }
        return .notLinearizable(end(part[0], part, before))
    }

    private func take(_ step: Step, by deadline: Deadline) -> Bool {
        stepsLeft -= 1
        switch step {
        case .execute(let operation): return configuration.execute(operation, by: deadline)
        case .expire(let slot): return configuration.expire(slot, by: deadline)
        }
    }

    // MARK: - Frames

    /// Takes all steps that need no choice and pushes a frame with the choices, or returns false if the part is
    /// complete.
    private func advance() -> Bool {
        while let returning = configuration.open.firstToEnd {
            guard let instant = problem.ends[returning] else { return false }
            let neighbourhood = Neighbourhood(
                of: returning,
                by: instant,
                in: configuration,
                &marks
            )
            let mark = configuration.mark
            let rest = doPassive(neighbourhood)
            // A newly placed operation may have unblocked others, so compute the neighbourhood again.
            guard !configuration.hasPlaced(since: mark) else { continue }
            frames.append(
                Frame(
                    mark: configuration.mark,
                    returning: returning,
                    deadline: neighbourhood.deadline,
                    steps: steps(rest, neighbourhood)
                )
            )
            return true
        }
        return false
    }

    /// Linearizes every matching operation that changes nothing, and returns the remaining candidates.
    ///
    /// A read that didn't match before is skipped if its variables are unchanged. Refusals can't be skipped that way,
    /// because they have log times, which interact with the order of expiries.
    private func doPassive(_ neighbourhood: Neighbourhood) -> [Int] {
        neighbourhood.operations.filter { index in
            guard problem.arePassive[index] else { return true }
            guard isAltered(index) else { return false }
            stepsLeft -= 1
            let mark = configuration.mark
            guard configuration.execute(index, by: neighbourhood.deadline) else {
                if problem.areReads[index] { misfits[index] = configuration.state.clock }
                return false
            }
            guard configuration.hasChanged(since: mark) else { return false }
            configuration.rewind(to: mark)
            return true
        }
    }

    private func isAltered(_ index: Int) -> Bool {
        let misfit = misfits[index]
        return problem.footprints[index].contains {
            configuration.state.touchedAt[$0.index] > misfit
        }
    }

    /// Returns the possible next steps, the most promising first.
    ///
    /// If the hints are right, the operation with the smallest hint is next. If it doesn't match, something happened
    /// that no client saw: a hold expired, or an unanswered operation took effect. The likeliest ones are due by then
    /// and share a variable with that operation.
    private func steps(_ operations: [Int], _ neighbourhood: Neighbourhood) -> [Step] {
        let ordered = usesHints ? operations.sorted { rank($0) < rank($1) } : operations.sorted()
        let known = ordered.filter { problem.ends[$0] != nil }
        let unknown = ordered.filter { problem.ends[$0] == nil }
        guard usesHints,
            let next = neighbourhood.operations.min(by: { rank($0) < rank($1) })
        else {
            return known.map { .execute($0) } + neighbourhood.holds.map { .expire($0) }
                + unknown.map { .execute($0) }
        }
        let touched = Set(problem.footprints[next])
        let expiries = neighbourhood.holds.sorted { turn(of: $0) < turn(of: $1) }
        let due = expiries.filter { isDue($0, before: next, touched) }
        let near = unknown.filter { !touched.isDisjoint(with: problem.footprints[$0]) }
        let far = unknown.filter { touched.isDisjoint(with: problem.footprints[$0]) }
        let likely = known.filter { $0 == next }
        return likely.map { .execute($0) }
            + due.map { .expire($0) }
            + near.map { .execute($0) }
            + known.filter { $0 != next }.map { .execute($0) }
            + expiries.filter { !isDue($0, before: next, touched) }.map { .expire($0) }
            + far.map { .execute($0) }
    }

    private func rank(_ operation: Int) -> Int { problem.ranks[operation] }

    /// Returns whether a hold's expiry affects an operation's variables, and precedes the operation according to the
    /// hints.
    private func isDue(_ hold: Slot, before operation: Int, _ touched: Set<Slot>) -> Bool {
        guard let held = configuration.state.reservations[hold.index],
            touched.contains(hold) || held.levels.contains(where: touched.contains)
        else { return false }
        return problem.hintedLogTimes[operation].map { held.earliestExpiry <= $0 } ?? true
    }

    /// Returns the sort key for the order in which the ledger expires holds: by expiry time, then by creation.
    private func turn(of slot: Slot) -> (LogTime, Int) {
        guard let held = configuration.state.reservations[slot.index] else {
            return (LogTime(microseconds: 0), 0)
        }
        return (held.earliestExpiry, rank(held.creator))
    }

    // MARK: - Dead ends

    private func noteDeadEnd(_ returning: Int, _ part: [Int], _ before: Int) {
        let length = configuration.order.count - before
        guard length > deadEnd?.order.count ?? -1 else { return }
        deadEnd = DeadEnd(
            order: Array(configuration.order.dropFirst(before)),
            returning: returning,
            total: part.count
        )
    }

    private func end(_ returning: Int, _ part: [Int], _ before: Int) -> DeadEnd {
        deadEnd ?? DeadEnd(order: [], returning: returning, total: part.count)
    }
}
