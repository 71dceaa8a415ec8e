package import CLIOutput
package import JSON
import Ledger
import LedgerAPI

/// The catalogue changes and stock movements that a dry run has predicted.
package struct DryRunEffects {
    /// An item, location or offer that the import would create or change.
    struct Change: Equatable {
        /// The kind of entity: `item`, `location` or `offer`.
        var noun: String
        var name: String
        var isNew: Bool
        /// A description of each changed field, such as `price 2.50 GBP → 3.00 GBP`.
        var details: [String]
    }

    /// The predicted change of one item's stock on hand at one location.
    struct Movement: Equatable {
        var sku: SKU
        var location: LocationID
        var before: Quantity
        var change: Quantity
        var measure = Measure.piece
        var after: Quantity { before + change }

        /// The size of the change in whole units, scaled so that different measures can be compared.
        fileprivate var size: Int128 {
            Int128(change.magnitude)
                * Int128(Measure(unit: "", decimals: Measure.decimalsMax - measure.decimals).one)
        }
    }

    private(set) var changes: [Change] = []
    private(set) var same = 0
    private var levels: [LevelIdentifiers: Movement] = [:]

    mutating func note<Thing: Entity>(_ next: Thing, over present: Thing?) {
        note(Thing.noun, next.identity.text, Self.facts(next), over: present.map(Self.facts))
    }

    mutating func note(_ next: Offer, over present: Offer?) {
        note(
            "offer",
            "\(next.sku) at \(next.location)",
            Self.facts(next),
            over: present.map(Self.facts)
        )
    }

    /// Adds the changes that a later part of the same import would make.
    mutating func addChanges(of other: Self) {
        changes += other.changes
        same += other.same
    }

    /// Counts an edit that would change nothing.
    mutating func noteSame() { same += 1 }

    mutating func move(
        _ level: LevelIdentifiers,
        from before: Quantity,
        to after: Quantity,
        _ measure: Measure
    ) {
        let unmoved = Movement(
            sku: level.sku,
            location: level.location,
            before: before,
            change: 0,
            measure: measure
        )
        levels[level, default: unmoved].change += after - before
    }

    /// The predicted stock movements, sorted by location and then by SKU.
    var movements: [Movement] {
        levels.values.sorted { ($0.location, $0.sku) < ($1.location, $1.sku) }
    }

    typealias Facts = [(name: String, value: String, isSet: Bool)]

    mutating func note(
        _ noun: String,
        _ name: String,
        _ next: Facts,
        over present: Facts?
    ) {
        guard let present else {
            let details = next.filter(\.isSet).map { "\($0.name) \($0.value)" }
            changes.append(Change(noun: noun, name: name, isNew: true, details: details))
            return
        }
        let details = zip(present, next).compactMap { old, new in
            old.value == new.value ? nil : "\(new.name) \(old.value) → \(new.value)"
        }
        if details.isEmpty {
            same += 1
        } else {
            changes.append(Change(noun: noun, name: name, isNew: false, details: details))
        }
    }

    private static func facts<Thing: FieldOwner>(_ thing: Thing) -> Facts {
        (Thing.briefFields + Thing.fields.filter { !$0.isBrief }).map { field in
            let text = thing.text(field)
            // An item that is sold by the piece isn't described as having 0 decimals.
            let isUsed = field.level < .thirdRelease || field.isPresent(in: thing)
            return (field.label, text, isUsed && !text.isEmpty)
        }
    }
}

extension DryRunEffects {
    /// The maximum number of rows in each table.
    ///
    /// The JSON output has all rows.
    private static let rowsMax = 20

    package var tables: [Table] {
        let changeTable = Table(
            of: Array(changes.prefix(Self.rowsMax)),
            .left("WOULD") {
                $0.isNew ? Table.Cell("create", .good) : Table.Cell("change", .warning)
            },
            .left("") { Table.Cell($0.noun) },
            .left("NAME") { Table.Cell($0.name) },
            .left("DETAILS") { Table.Cell($0.details.joined(separator: ", ")) }
        )
        // Show the largest movements first, because a mistake there does the most harm.
        let greatest = movements.sorted { $0.size > $1.size }
        let movementTable = Table(
            of: Array(greatest.prefix(Self.rowsMax)),
            .left("SKU") { Table.Cell($0.sku.text) },
            .left("LOCATION") { Table.Cell($0.location.text) },
            .right("ON HAND") { $0.measure.cell($0.before) },
            .right("CHANGE") {
                Table.Cell(($0.change > 0 ? "+" : "") + $0.measure.label($0.change))
            },
            .right("WOULD BE") { $0.measure.cell($0.after, $0.after < 0 ? .bad : .plain) }
        )
        return (changes.isEmpty ? [] : [changeTable]) + (greatest.isEmpty ? [] : [movementTable])
    }

    package var notes: [String] {
        let created = changes.count { $0.isNew }
        var notes = [
            """
            Nothing was changed. The import would create \(created), change \(changes.count - created) and leave \
            \(same) as they are, and would change \(levels.count) stock levels.
            """
        ]
        if changes.count > Self.rowsMax || levels.count > Self.rowsMax {
            notes.append(
                """
                Only the first \(Self.rowsMax) changes and the \(Self.rowsMax) largest movements are shown; --output \
                json has all of them.
                """
            )
        }
        return notes
    }

    package var json: JSONValue {
        [
            "changes": .array(
                changes.map { change in
                    [
                        "noun": .string(change.noun),
                        "name": .string(change.name),
                        "new": .bool(change.isNew),
                        "details": .array(change.details.map(JSONValue.string)),
                    ]
                }
            ),
            "unchanged": .integer(Int64(same)),
            "movements": .array(
                movements.map { movement in
                    let level: JSONValue = [
                        "sku": .string(movement.sku.text),
                        "location": .string(movement.location.text),
                    ]
                    return level
                        + movement.measure.json([
                            "before": movement.before, "change": movement.change,
                            "after": movement.after,
                        ])
                }
            ),
        ]
    }
}
