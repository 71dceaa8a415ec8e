import HeapModule
import Ledger
import NIOCore

/// The long polls that have no changes yet, indexed by location so that a change wakes only those that it concerns.
struct ChangeWaiters: Sendable {
    private struct Due: Comparable {
        var deadline: NIODeadline
        var id: UInt64
        var location: LocationID?

        static func < (left: Self, right: Self) -> Bool {
            (left.deadline, left.id) < (right.deadline, right.id)
        }
    }

    /// The queries by location (nil means all changes), and then by id.
    private var queries: [LocationID?: [UInt64: ChangeQuery]] = [:]
    /// The queries' deadlines; the entry of a query that was woken stays in the heap until its deadline passes.
    private var deadlines = Heap<Due>()
    private var lastID: UInt64 = 0
    private(set) var count = 0

    /// A time no later than the earliest deadline of a waiting query.
    var nextDeadline: NIODeadline { deadlines.min?.deadline ?? .distantFuture }
    /// Whether any query waits for the changes of a specific location.
    var hasLocationFollowers: Bool { queries.count > (queries[nil] == nil ? 0 : 1) }

    mutating func add(_ query: ChangeQuery) {
        lastID += 1
        count += 1
        queries[query.location, default: [:]][lastID] = query
        deadlines.insert(Due(deadline: query.deadline, id: lastID, location: query.location))
    }

    /// Removes and returns the queries for a location; nil selects the queries for all changes.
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
