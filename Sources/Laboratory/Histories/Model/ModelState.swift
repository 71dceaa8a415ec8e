import Ledger

/// A model of the ledger's levels, reservations and catalogue, written independently of the rules that the nodes run.
///
/// Every change is logged, so that the search can undo it, and updates the state's fingerprint.
final class ModelState {
    struct ModelItem: Sendable {
        var item: Item
        /// The index of the operation that wrote the item.
        var writer: Int
    }

    struct ModelLocation: Sendable {
        var location: Location
        var writer: Int
    }

    /// An undo record: the value that a change replaced.
    private enum Replaced: Sendable {
        case level(Slot, StockLevel)
        case reservation(Slot, ModelReservation?)
        case item(Slot, ModelItem?)
        case location(Slot, ModelLocation?)
        case identity(Slot, Int?)

        var slot: Slot {
            switch self {
            case .level(let slot, _), .reservation(let slot, _), .item(let slot, _),
                .location(let slot, _), .identity(let slot, _):
                slot
            }
        }
    }

    private(set) var levels: [StockLevel]
    private(set) var reservations: [ModelReservation?]
    private(set) var items: [ModelItem?]
    private(set) var locations: [ModelLocation?]
    /// For each shared request id, the index of the command that used it first.
    private(set) var identities: [Int?]
    /// For each level, the slots of the holds that have a line there, in no particular order.
    private(set) var holds: [[Slot]]
    private(set) var fingerprint = Fingerprint()
    /// For each variable, the value of `clock` at its last change or undo.
    private(set) var touchedAt: [Int]
    private(set) var clock = 0
    private var replaced: [Replaced] = []

    /// Creates an empty ledger with `count` variables.
    init(variables count: Int) {
        levels = Array(repeating: StockLevel(), count: count)
        reservations = Array(repeating: nil, count: count)
        items = Array(repeating: nil, count: count)
        locations = Array(repeating: nil, count: count)
        identities = Array(repeating: nil, count: count)
        holds = Array(repeating: [], count: count)
        touchedAt = Array(repeating: 0, count: count)
    }

    // MARK: - Changes

    func set(_ level: StockLevel, at slot: Slot) {
        replaced.append(.level(slot, levels[slot.index]))
        put(level, at: slot)
    }

    func set(_ reservation: ModelReservation, at slot: Slot) {
        replaced.append(.reservation(slot, reservations[slot.index]))
        put(reservation, at: slot)
    }

    func set(_ item: ModelItem, at slot: Slot) {
        replaced.append(.item(slot, items[slot.index]))
        put(item, at: slot)
    }

    func set(_ location: ModelLocation, at slot: Slot) {
        replaced.append(.location(slot, locations[slot.index]))
        put(location, at: slot)
    }

    func set(identity: Int, at slot: Slot) {
        replaced.append(.identity(slot, identities[slot.index]))
        put(identity: identity, at: slot)
    }

    /// The number of changes that have been made and not undone.
    var changeCount: Int { replaced.count }

    /// Returns the slots that have changed since `changeCount` was `count`.
    func changed(since count: Int) -> [Slot] { replaced[count...].map(\.slot) }

    /// Returns the version of the variable at a slot, or 0 if it doesn't exist yet.
    func version(of slot: Slot) -> UInt64 {
        // A slot holds only one kind of variable, so the other terms are 0.
        levels[slot.index].version
            + (reservations[slot.index]?.reservation.version ?? 0)
            + (items[slot.index]?.item.version ?? 0)
            + (locations[slot.index]?.location.version ?? 0)
    }

    /// Undoes changes, the latest first, until `count` remain.
    func rewind(to count: Int) {
        while replaced.count > count, let change = replaced.popLast() {
            switch change {
            case .level(let slot, let level): put(level, at: slot)
            case .reservation(let slot, let reservation): put(reservation, at: slot)
            case .item(let slot, let item): put(item, at: slot)
            case .location(let slot, let location): put(location, at: slot)
            case .identity(let slot, let identity): put(identity: identity, at: slot)
            }
        }
    }

    // MARK: - Keeping the fingerprint and the index of holds

    private func touch(_ slot: Slot) {
        clock += 1
        touchedAt[slot.index] = clock
    }

    private func put(_ level: StockLevel, at slot: Slot) {
        touch(slot)
        fingerprint.toggle(Self.fact(levels[slot.index], slot))
        levels[slot.index] = level
        fingerprint.toggle(Self.fact(level, slot))
    }

    private func put(_ reservation: ModelReservation?, at slot: Slot) {
        touch(slot)
        if let old = reservations[slot.index] {
            fingerprint.toggle(old.fact(slot))
            if old.isHeld {
                for level in old.levels { holds[level.index].removeAll { $0 == slot } }
            }
        }
        reservations[slot.index] = reservation
        if let reservation {
            fingerprint.toggle(reservation.fact(slot))
            if reservation.isHeld {
                for level in reservation.levels { holds[level.index].append(slot) }
            }
        }
    }

    private func put(_ item: ModelItem?, at slot: Slot) {
        touch(slot)
        if let old = items[slot.index] {
            fingerprint.toggle(Self.fact(.item, slot, old.writer, old.item.version))
        }
        items[slot.index] = item
        if let item {
            fingerprint.toggle(Self.fact(.item, slot, item.writer, item.item.version))
        }
    }

    private func put(_ location: ModelLocation?, at slot: Slot) {
        touch(slot)
        if let old = locations[slot.index] {
            fingerprint.toggle(Self.fact(.location, slot, old.writer, old.location.version))
        }
        locations[slot.index] = location
        if let location {
            fingerprint.toggle(
                Self.fact(.location, slot, location.writer, location.location.version)
            )
        }
    }

    private func put(identity: Int?, at slot: Slot) {
        touch(slot)
        if let old = identities[slot.index] {
            fingerprint.toggle(Self.fact(.identity, slot, old, 0))
        }
        identities[slot.index] = identity
        if let identity { fingerprint.toggle(Self.fact(.identity, slot, identity, 0)) }
    }

    private static func fact(_ level: StockLevel, _ slot: Slot) -> Fingerprint.Fact {
        var fact = Fingerprint.Fact(.level, slot.index)
        fact.add(level.onHand)
        fact.add(level.reserved)
        fact.add(level.allotted)
        fact.add(level.version)
        return fact
    }

    /// Returns the fingerprint element of an item or a location, whose content follows from its writer and version.
    private static func fact(
        _ kind: Fingerprint.Kind,
        _ slot: Slot,
        _ writer: Int,
        _ version: UInt64
    ) -> Fingerprint.Fact {
        var fact = Fingerprint.Fact(kind, slot.index)
        fact.add(Int64(writer))
        fact.add(version)
        return fact
    }
}
