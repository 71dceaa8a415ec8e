import Ledger

/// The times at which products are due.
///
/// Times must be set in rising order, and only a product's last one counts.
struct Timetable: Sendable {
    private var entries: ArraySlice<(time: LogTime, slot: ProductBook.Slot)> = []
    private var times: [ProductBook.Slot: LogTime] = [:]

    var next: LogTime? { entries.first?.time }

    mutating func set(_ slot: ProductBook.Slot, to time: LogTime) {
        entries.append((time, slot))
        times[slot] = time
    }

    /// Removes and returns the products that are due.
    mutating func take(at now: LogTime) -> [ProductBook.Slot] {
        var due: [ProductBook.Slot] = []
        while let (time, slot) = entries.first, time <= now {
            entries.removeFirst()
            guard times[slot] == time else { continue }
            times[slot] = nil
            due.append(slot)
        }
        return due
    }
}
