import Ledger

/// A piece of ledger state that operations read and change.
enum Variable: Hashable, Sendable {
    /// The stock of an item at a location.
    case level(SKU, LocationID)
    case reservation(ReservationID)
    case item(SKU)
    case location(LocationID)
    /// The command that owns a request id, for ids that were used with several commands.
    case identity(RequestID)
}

/// The index of a variable in the model's arrays.
struct Slot: Hashable, Comparable, Sendable {
    let index: Int

    static func < (left: Self, right: Self) -> Bool { left.index < right.index }
}

/// All variables of a history, numbered in the order in which they are first named.
struct VariableTable: Sendable {
    private(set) var variables: [Variable] = []
    private var slots: [Variable: Slot] = [:]

    /// Returns a variable's slot, which is assigned at its first use.
    mutating func slot(_ variable: Variable) -> Slot {
        if let slot = slots[variable] { return slot }
        let slot = Slot(index: variables.count)
        variables.append(variable)
        slots[variable] = slot
        return slot
    }

    /// Returns the slots of all levels in the history that match the predicate, in slot order.
    func levels(where isMeant: (SKU, LocationID) -> Bool) -> [Slot] {
        variables.indices.compactMap { index in
            guard case .level(let sku, let location) = variables[index], isMeant(sku, location)
            else { return nil }
            return Slot(index: index)
        }
    }
}
