/// Buffers the changes that one command makes to stock levels.
///
/// Nothing is written to the state until the command has passed all its checks. So all lines take effect or none does,
/// and a level that is changed twice gets one movement.
struct PendingLevels {
    /// Names one of the quantities of a stock level.
    enum Bucket {
        case onHand
        case reserved
        case allotted
        case unavailable
        case incoming
    }

    /// The fact being booked, if any; a fact is never refused for lack of stock or for a location's state.
    let cause: FactMark?

    /// A kind that replaces the command's own in the journal row.
    var kind: JournalRow.Kind?
    /// A reason code that replaces the command's own in the journal row.
    var reason: Reference?
    /// A document that replaces the command's own in the journal row.
    var document: Reference?
    /// The reason to open a conflict for a fact that is booked although its money doesn't match its document.
    var mismatch: Refusal.Reason?
    /// The item that `mismatch` concerns, or nil for the first item of the fact.
    var mismatchedItem: SKU?
    /// The costs of goods that arrive, with which the journal row is valued.
    var costs: [CostInput] = []
    private(set) var movements: [Movement] = []
    private var table = SlotTable<LevelKey>()
    /// Whether every buffered level counts as changed, even if none of its buckets has moved.
    private var isEdit = false

    init(cause: FactMark? = nil) { self.cause = cause }

    /// Whether the command is a store's fact, which has already happened and so must be booked.
    var isFact: Bool { cause != nil }

    /// Returns `purpose`, or `.record` for a fact, whose lines are booked whatever the location's state.
    func purpose(_ purpose: LinePurpose) -> LinePurpose { isFact ? .record : purpose }

    /// Returns the index of a level in the buffer, loading the level on first use.
    mutating func slot<State: LedgerRows>(
        of key: LevelKey,
        _ state: inout State
    ) throws(State.Failure) -> Int {
        if let slot = table.slot(of: key, in: movements, by: \.key) { return slot }
        movements.append(Movement(key: key, after: try state.level(key)))
        return movements.count - 1
    }

    /// Returns the buffered level with the command's changes so far.
    func level(_ slot: Int) -> StockLevel { movements[slot].after }

    /// Adds `delta` to a bucket, or returns false and changes nothing if the result would be out of range.
    mutating func add(_ delta: Quantity, to bucket: Bucket, _ slot: Int) -> Bool {
        movements[slot].add(delta, to: bucket)
    }

    /// Returns the units that an online order may take from a level, including pending changes, without buffering it.
    mutating func capacity<State: LedgerRows>(
        _ key: LevelKey,
        backorders: Bool,
        _ state: inout State
    ) throws(State.Failure) -> Quantity {
        try levelToPlace(key, &state)?.capacity(backorders: backorders) ?? 0
    }

    /// Returns a level with its pending changes, without buffering it, or nil if it can't supply an online order.
    mutating func levelToPlace<State: LedgerRows>(
        _ key: LevelKey,
        _ state: inout State
    ) throws(State.Failure) -> StockLevel? {
        if let slot = table.slot(of: key, in: movements, by: \.key) { return level(slot) }
        return try state.levelToPlace(key)
    }

    /// Changes the stock policy of the only buffered level, which gets a new version although no bucket moves.
    mutating func setPolicy(safetyStock: Quantity?, backorderLimit: Quantity?, _ slot: Int) {
        precondition(movements.count == 1, "a stock policy is changed for exactly one level")
        if let safetyStock { movements[slot].after.safetyStock = safetyStock }
        if let backorderLimit { movements[slot].after.backorderLimit = backorderLimit }
        countAllAsChanged()
    }

    /// Restates a level's stock and policy in another unit, which ``countAllAsChanged()`` must follow.
    mutating func rescale(_ slot: Int, to level: StockLevel) {
        let before = movements[slot].after
        let fits =
            add(level.onHand - before.onHand, to: .onHand, slot)
            && add(level.unavailable - before.unavailable, to: .unavailable, slot)
        precondition(fits, "the rule has checked that the level fits its new unit")
        movements[slot].after.safetyStock = level.safetyStock
        movements[slot].after.backorderLimit = level.backorderLimit
    }

    /// Gives unchanged levels a new version and a movement too; this must be the command's last step.
    mutating func countAllAsChanged() {
        for slot in movements.indices where !movements[slot].changes {
            movements[slot].after.version += 1
        }
        isEdit = true
    }

    /// Stores the changed levels, adds their keys to `changes`, and opens or closes their conflicts.
    func write<State: LedgerRows>(
        to state: inout State,
        _ changes: inout LedgerChanges
    ) throws(State.Failure) {
        for movement in movements where isEdit || movement.changes {
            let before = isEdit ? try state.level(movement.key) : movement.before
            if before.hasStockConflict || movement.after.hasStockConflict {
                try LedgerRules.noteConflicts(movement, before, cause, &state)
            }
            if movement.unavailable < 0 {
                try LedgerRules.forgetMissing(-movement.unavailable, at: movement.key, &state)
            }
            state.setLevel(movement.after, key: movement.key)
            changes.levels.append(movement.key)
        }
    }

    /// The movements to write to the journal, which omit levels that don't count as changed.
    var changedMovements: [Movement] {
        isEdit || movements.allSatisfy(\.changes) ? movements : movements.filter(\.changes)
    }
}

extension Movement {
    /// The level with its buckets as they were before this movement; its policy and version are those after it.
    package var before: StockLevel {
        var before = after
        before.onHand -= onHand
        before.reserved -= reserved
        before.allotted -= allotted
        before.unavailable -= unavailable
        before.incoming -= incoming
        return before
    }

    /// Whether the movement changes any bucket.
    var changes: Bool {
        onHand | reserved | allotted | unavailable | incoming != 0
    }

    fileprivate mutating func add(_ delta: Quantity, to bucket: PendingLevels.Bucket) -> Bool {
        let changedBefore = changes
        let done =
            switch bucket {
            case .onHand: Self.add(delta, &onHand, &after.onHand)
            case .reserved: Self.add(delta, &reserved, &after.reserved)
            case .allotted: Self.add(delta, &allotted, &after.allotted)
            case .unavailable: Self.add(delta, &unavailable, &after.unavailable)
            case .incoming: Self.add(delta, &incoming, &after.incoming)
            }
        // The version rises once however often the command changes the level, and not at all if the changes cancel.
        switch (changedBefore, changes) {
        case (false, true): after.version += 1
        case (true, false): after.version -= 1
        default: break
        }
        return done
    }

    private static func add(
        _ delta: Quantity,
        _ sum: inout Quantity,
        _ bucket: inout Quantity
    ) -> Bool {
        let (value, overflow) = bucket.addingReportingOverflow(delta)
        guard !overflow, value.magnitude <= LedgerLimits.bucketMax.magnitude else { return false }
        bucket = value
        sum += delta
        return true
    }
}
