import HeapModule
import Ledger
import NIOCore

/// Those for whom there is nothing yet, by what they wait for: a change wakes those whom it concerns, and the
/// others aren't looked at.
struct ChangeWaiters: Sendable {
    private struct Due: Comparable {
        var deadline: NIODeadline
        var id: UInt64
        var location: LocationID?

        static func < (left: Self, right: Self) -> Bool {
            (left.deadline, left.id) < (right.deadline, right.id)
        }
    }

    /// By location, nil being everything, and by number.
    private var queries: [LocationID?: [UInt64: ChangeQuery]] = [:]
    /// Of those who were woken too, until then.
    private var deadlines = Heap<Due>()
    private var lastID: UInt64 = 0
    private(set) var count = 0

    /// No later than the first has to be answered.
    var nextDeadline: NIODeadline { deadlines.min?.deadline ?? .distantFuture }
    /// Whether anybody waits for one location.
    var hasLocationFollowers: Bool { queries.count > (queries[nil] == nil ? 0 : 1) }

    mutating func add(_ query: ChangeQuery) {
        lastID += 1
        count += 1
        queries[query.location, default: [:]][lastID] = query
        deadlines.insert(Due(deadline: query.deadline, id: lastID, location: query.location))
    }

    /// Takes out those who wait for a location; nil: for everything.
    mutating func take(_ location: LocationID?) -> [ChangeQuery] {
        let woken = queries.removeValue(forKey: location) ?? [:]
        count -= woken.count
        return Array(woken.values)
    }

    mutating func takeAll() -> [ChangeQuery] {
        let all = queries.values.flatMap(\.values)
        self = ChangeWaiters()
        return all
    }

    mutating func takeExpired(now: NIODeadline) -> [ChangeQuery] {
        var expired: [ChangeQuery] = []
        while let due = deadlines.min, due.deadline <= now {
            deadlines.removeMin()
            guard let query = queries[due.location]?.removeValue(forKey: due.id) else {
                continue
            }
            if queries[due.location]?.isEmpty == true { queries[due.location] = nil }
            count -= 1
            expired.append(query)
        }
        return expired
    }
}
