package import Ledger
import LedgerDatabase
import SQLiteSupport

/// Lists stock movements, newest first, with one row for each level that a journal row moved.
package struct MovementList: ListQuery {
    package struct Row: Equatable, Sendable {
        /// The journal row, which may also concern other locations, and so must not be shown whole.
        package var cause: JournalRow
        package var item: ItemLabel
        package var location: LocationID
        package var movement: Movement
    }

    /// The number of journal rows that one search of the journal index returns.
    private static let batchRows = 256

    package var sku: SKU?
    /// The earliest log time to include.
    package var from: LogTime?
    /// The exclusive upper bound on the log time.
    package var until: LogTime?
    package var kind: JournalRow.Kind?
    /// Whether movements that leave the units on hand unchanged, such as holds and allotments, are skipped.
    package var changesOnHand = false

    package init(sku: SKU? = nil) { self.sku = sku }

    package func page(in context: ListContext) throws -> ListPage<Row> {
        let reader = context.reader
        let item = try sku.map(reader.knownItem)
        // The cursor is a journal row, and the index of the first of its movements that has not been listed.
        let cursor = try context.cursor(count: 2)
        guard
            let bounds = try reader.bounds(
                from: from,
                until: until,
                through: context.header.journalSequence
            )
        else { return context.page([]) }
        let cut = try reader.rows.cut().sequence
        let locations = Set(context.locations)
        var last = min(bounds.upperBound, cursor?[0] ?? .max)
        var rows: [Row] = []
        while last >= bounds.lowerBound {
            // Without an index to search, the column `kind` saves decoding the rows of other kinds.
            if let kind, item == nil, context.coversAllLocations, last > cut {
                guard context.scansLeft > 0 else { return context.page(rows, next: [last, 0]) }
                let count = min(last - max(cut, bounds.lowerBound - 1), UInt64(context.scansLeft))
                let newest = try reader.newestRow(of: kind, in: last - count + 1...last)
                context.scansLeft -= Int(last - (newest ?? last - count))
                last = newest ?? last - count
                if newest == nil { continue }
            }
            let sequences = try sequences(of: item, in: bounds.lowerBound...last, context)
            for sequence in sequences {
                let skipped = cursor.flatMap { $0[0] == sequence ? Int($0[1]) : nil } ?? 0
                guard context.decodesLeft > 0 else {
                    return context.page(rows, next: [sequence, UInt64(skipped)])
                }
                let row = try reader.anyRow(sequence)
                // A row in a volume costs the decompression of its block.
                context.decodesLeft -=
                    row.movements.count + (sequence > cut ? 1 : LevelList.pastLevelCost)
                guard kind ?? row.kind == row.kind else { continue }
                for (index, movement) in row.movements.enumerated().dropFirst(skipped) {
                    let key = movement.key
                    guard item ?? key.item == key.item, locations.contains(key.location),
                        !changesOnHand || movement.onHand != 0
                    else { continue }
                    guard rows.count < context.request.size else {
                        return context.page(rows, next: [sequence, UInt64(index)])
                    }
                    let location = try context.site(key.location).location.id
                    let label = try context.label(key.item)
                    let units = UnitHistory(label.unitChanges, to: label.measure)
                    rows.append(
                        Row(
                            cause: row,
                            item: label,
                            location: location,
                            movement: units.restated(movement, in: sequence)
                        )
                    )
                }
            }
            guard sequences.count == Self.batchRows, let oldest = sequences.last else { break }
            last = oldest - 1
        }
        return context.page(rows)
    }

    /// Returns the newest journal rows within `bounds` that concern the item and the list's locations.
    private func sequences(
        of item: ItemKey?,
        in bounds: ClosedRange<UInt64>,
        _ context: ListContext
    ) throws(DatabaseError) -> [UInt64] {
        var ranges = [item.map { IndexTermRange($0) }]
        if !context.coversAllLocations {
            ranges = context.locations.map { location in
                IndexTermRange(
                    item.map { IndexTerm(LevelKey(location: location, item: $0)) }
                        ?? IndexTerm(location)
                )
            }
        }
        var found: Set<UInt64> = []
        for range in ranges {
            found.formUnion(
                try context.reader.sequences(
                    range,
                    in: bounds,
                    newestFirst: true,
                    limit: Self.batchRows
                )
            )
        }
        return Array(found.sorted(by: >).prefix(Self.batchRows))
    }
}

extension DatabaseReader {
    /// Returns the number of the newest journal row of a kind within a range of the database's rows.
    fileprivate func newestRow(
        of kind: JournalRow.Kind,
        in range: ClosedRange<UInt64>
    ) throws(DatabaseError) -> UInt64? {
        let row = try prepare(
            """
            SELECT sequence FROM journal WHERE sequence BETWEEN ?1 AND ?2 AND kind = ?3
            ORDER BY sequence DESC LIMIT 1
            """
        )
        row.bind(values: range.lowerBound, range.upperBound, kind.rawValue)
        return try row.first { $0.unsigned(0) }
    }
}
