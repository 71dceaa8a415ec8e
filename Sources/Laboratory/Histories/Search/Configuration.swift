import Ledger

/// The time by which a search step must take effect: the return of the next operation to return.
struct Deadline {
    let instant: HistoryInstant
    /// The greatest log time of any entry that takes effect by the deadline, or nil if there is no bound.
    let greatestLogTime: LogTime?

    init(_ instant: HistoryInstant, _ problem: SearchProblem) {
        self.instant = instant
        greatestLogTime = problem.logTimes.greatest(by: instant)
    }

    /// Returns whether a hold can have expired by the deadline.
    func allows(_ held: ModelReservation) -> Bool {
        greatestLogTime.map { held.earliestExpiry <= $0 } ?? true
    }
}

/// A point in the search: the operations linearized so far, and the ledger state that they produce.
final class Configuration {
    let problem: SearchProblem
    let open: OpenOperations
    let state: ModelState
    /// The order found so far.
    private(set) var order: [Placed] = []
    private var doneFingerprint = Fingerprint()

    /// Creates the initial configuration, in which no operation is linearized.
    init(_ problem: SearchProblem) {
        let count = problem.variables.variables.count
        self.problem = problem
        open = OpenOperations(problem)
        state = ModelState(variables: count)
    }

    /// One step of the linearization order.
    enum Placed: Equatable {
        case operation(Int)
        /// A hold expired through a log entry that no client saw.
        case expiry(Slot)
    }

    /// A point to which the search can backtrack.
    struct Mark {
        fileprivate let placedCount: Int
        fileprivate let changeCount: Int
    }

    /// The current point of the search, for a later `rewind(to:)`.
    var mark: Mark { Mark(placedCount: order.count, changeCount: state.changeCount) }

    /// A hash of the linearized operations and the ledger state, which identifies a configuration that was seen before.
    var fingerprint: Fingerprint { doneFingerprint.union(state.fingerprint) }

    /// Returns whether the ledger state has changed since `mark`.
    func hasChanged(since mark: Mark) -> Bool { state.changeCount != mark.changeCount }

    /// Returns whether any step has been added to the order since `mark`.
    func hasPlaced(since mark: Mark) -> Bool { order.count != mark.placedCount }

    /// Undoes every step since `mark`.
    func rewind(to mark: Mark) {
        while order.count > mark.placedCount, let placed = order.popLast() {
            guard case .operation(let operation) = placed else { continue }
            open.reopen(operation, ends: problem.ends[operation] != nil)
            doneFingerprint.toggle(Fingerprint.Fact(.done, operation))
        }
        state.rewind(to: mark.changeCount)
    }

    /// Starts on the next independent part of the history, keeping the steps of earlier parts.
    func begin(_ part: [Int]) { open.begin(part, problem.ends) }

    // MARK: - Steps

    /// Linearizes an operation next, before the deadline, if its result there matches the observed one.
    ///
    /// Otherwise this changes nothing, and returns false.
    func execute(_ index: Int, by deadline: Deadline) -> Bool {
        let operation = problem.operations[index]
        let start = mark
        let moment = ModelMoment(
            logTime: operation.logTime,
            earliest: problem.earliestLogTimes[index]
        )
        guard expireDue(before: operation, by: deadline),
            state.execute(operation, number: index, at: moment)
        else {
            rewind(to: start)
            return false
        }
        open.close(index, ends: operation.end != nil)
        order.append(.operation(index))
        doneFingerprint.toggle(Fingerprint.Fact(.done, index))
        return versionsAllowOpenOperations(since: start)
    }

    /// Expires a hold through an unseen entry before the deadline, or changes nothing and returns false if it can't.
    func expire(_ slot: Slot, by deadline: Deadline) -> Bool {
        guard let held = state.reservations[slot.index], held.isHeld,
            deadline.allows(held), isFree(held, slot)
        else { return false }
        let start = mark
        state.expire(slot)
        order.append(.expiry(slot))
        return versionsAllowOpenOperations(since: start)
    }

    /// Returns whether the new versions still allow every open operation, and undoes the steps since `start` if not.
    private func versionsAllowOpenOperations(since start: Mark) -> Bool {
        for slot in state.changed(since: start.changeCount) {
            guard let max = open.versionMax(of: slot), state.version(of: slot) > max else {
                continue
            }
            rewind(to: start)
            return false
        }
        return true
    }

    /// Returns whether every operation that touches the hold or its levels, and precedes its expiry, is linearized.
    private func isFree(_ held: ModelReservation, _ slot: Slot) -> Bool {
        for touched in held.levels + [slot] {
            if let least = open.leastLogTime(touching: touched), least < held.earliestExpiry {
                return false
            }
        }
        return true
    }

    /// Whether an operation that touches `slot` and isn't linearized yet must come before the hold's expiry.
    func isHeldBack(_ held: ModelReservation, at slot: Slot) -> Bool {
        open.leastLogTime(touching: slot).map { $0 < held.earliestExpiry } ?? false
    }

    /// Expires the holds that the operation must see as expired, or returns false if another operation must come first.
    private func expireDue(
        before operation: ModelOperation,
        by deadline: Deadline
    ) -> Bool {
        guard let logTime = operation.logTime else { return true }
        for slot in operation.footprint {
            if let own = state.reservations[slot.index] {
                let isNamed = operation.names(slot)
                guard expire(own, slot, dueBy: logTime, isNamed: isNamed, by: deadline)
                else { return false }
            }
            for hold in state.holds[slot.index] {
                guard let held = state.reservations[hold.index] else { continue }
                guard expire(held, hold, dueBy: logTime, isNamed: false, by: deadline)
                else { return false }
            }
        }
        return true
    }

    private func expire(
        _ held: ModelReservation,
        _ slot: Slot,
        dueBy logTime: LogTime,
        isNamed: Bool,
        by deadline: Deadline
    ) -> Bool {
        guard held.isHeld, held.knowsExpireTime else { return true }
        let expiry = held.reservation.expireTime
        let isDue =
            isNamed
            ? expiry <= logTime : problem.logTimes.isCertain(expiry, by: logTime)
        guard isDue else { return true }
        guard deadline.allows(held), isFree(held, slot) else { return false }
        state.expire(slot)
        return true
    }
}

extension ModelOperation {
    /// Returns whether the command names this reservation, and so sees it expire however many other holds are due.
    fileprivate func names(_ slot: Slot) -> Bool {
        guard case .command(let command, _) = action else { return false }
        return switch command {
        case .extend(let named, _), .confirm(let named, _, _), .fulfill(let named, _),
            .release(let named, _):
            named == slot
        case .reserve(_, _, _, let replaces, _): replaces == slot
        case .upsertItem, .upsertLocation, .receive, .adjust, .sell, .malformed, .unmodelled: false
        }
    }
}
