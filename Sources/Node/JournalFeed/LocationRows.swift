import DequeModule
package import Ledger

/// An index of the newest journal rows by location, so that a location's subscriber never scans other rows.
///
/// Rows are identified by their increasing sequence numbers.
package struct LocationRows: Sendable {
    /// The ascending, non-empty sequence numbers for each location; the nil key holds rows that concern all locations.
    private var rows: [LocationID?: Deque<UInt64>] = [:]
    /// All entries of `rows` in sequence order, so that the oldest can be dropped.
    private var order = Deque<(sequence: UInt64, location: LocationID?)>()

    package init() {}

    /// Records that the newest row concerns a location, or all locations if `location` is nil.
    package mutating func add(_ sequence: UInt64, at location: LocationID?) {
        rows[location, default: []].append(sequence)
        order.append((sequence, location))
    }

    /// Forgets all rows up to and including `sequence`.
    package mutating func drop(through sequence: UInt64) {
        while let first = order.first, first.sequence <= sequence {
            order.removeFirst()
            rows[first.location]?.removeFirst()
            if rows[first.location]?.isEmpty == true { rows[first.location] = nil }
        }
    }

    /// Returns the first row after `sequence` that concerns a location.
    package func next(after sequence: UInt64, of location: LocationID) -> UInt64? {
        func next(_ rows: Deque<UInt64>?) -> UInt64? {
            guard let rows else { return nil }
            let index = rows.partitionPoint { $0 > sequence }
            return index < rows.count ? rows[index] : nil
        }
        return [next(rows[location]), next(rows[nil])].compactMap { $0 }.min()
    }
}
