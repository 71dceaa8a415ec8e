import DequeModule
package import Ledger

/// Which of the newest rows concern which location, so that whoever follows one looks at no others.
///
/// Rows are known by their numbers, which rise.
package struct LocationRows: Sendable {
    /// By location, nil being everybody: rising, and never empty.
    private var rows: [LocationID?: Deque<UInt64>] = [:]
    /// The same in order, to forget them by.
    private var order = Deque<(sequence: UInt64, location: LocationID?)>()

    package init() {}

    /// Notes a row behind all others, for a location; nil: for everybody.
    package mutating func add(_ sequence: UInt64, at location: LocationID?) {
        rows[location, default: []].append(sequence)
        order.append((sequence, location))
    }

    /// Forgets rows through a sequence.
    package mutating func drop(through sequence: UInt64) {
        while let first = order.first, first.sequence <= sequence {
            order.removeFirst()
            rows[first.location]?.removeFirst()
            if rows[first.location]?.isEmpty == true { rows[first.location] = nil }
        }
    }

    /// The next row behind a sequence that concerns a location.
    package func next(after sequence: UInt64, of location: LocationID) -> UInt64? {
        func next(_ rows: Deque<UInt64>?) -> UInt64? {
            guard let rows else { return nil }
            let index = rows.partitionPoint { $0 > sequence }
            return index < rows.count ? rows[index] : nil
        }
        return [next(rows[location]), next(rows[nil])].compactMap { $0 }.min()
    }
}
