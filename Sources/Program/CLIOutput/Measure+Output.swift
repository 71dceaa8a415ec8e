package import JSON
package import Ledger

/// Output for quantities, which are whole numbers for pieces and decimal text for measured items.
extension Measure {
    /// The members `unit` and `decimals`, or no members for pieces.
    package var members: JSONValue {
        isMeasured ? ["unit": .string(unit), "decimals": .integer(Int64(decimals))] : [:]
    }

    /// Returns a number for pieces, and otherwise a string such as `1.250`, which no script mistakes for a count.
    package func json(_ quantity: Quantity) -> JSONValue {
        isMeasured ? .string(text(quantity)) : .integer(quantity)
    }

    /// Returns an object with these quantities, after the unit if there is one.
    package func json(_ quantities: KeyValuePairs<String, Quantity>) -> JSONValue {
        members.adding(quantities.map { .init(name: $0.key, value: json($0.value)) })
    }

    /// Returns a cell such as `3` or `1.250 kg`.
    package func cell(_ quantity: Quantity, _ tone: Table.Tone = .plain) -> Table.Cell {
        Table.Cell(label(quantity), tone)
    }

    /// Returns a change with its sign, such as `+1.250 kg`, or an empty string for zero.
    package func signedLabel(_ change: Quantity) -> String {
        change == 0 ? "" : (change > 0 ? "+" : "") + label(change)
    }
}
