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
    private var questions: [LocationID?: [UInt64: ChangeQuestion]] = [:]
    /// Of those who were woken too, until then.
    private var deadlines = Heap<Due>()
    private var lastID: UInt64 = 0
    private(set) var count = 0

    /// No later than the first has to be answered.
    var nextDeadline: NIODeadline { deadlines.min?.deadline ?? .distantFuture }
    /// Whether anybody waits for one location.
    var followLocations: Bool { questions.count > (questions[nil] == nil ? 0 : 1) }

    mutating func add(_ question: ChangeQuestion) {
        lastID += 1
        count += 1
        questions[question.location, default: [:]][lastID] = question
        deadlines.insert(Due(deadline: question.deadline, id: lastID, location: question.location))
    }

    /// Takes out those who wait for a location; nil: for everything.
    mutating func take(_ location: LocationID?) -> [ChangeQuestion] {
        let woken = questions.removeValue(forKey: location) ?? [:]
        count -= woken.count
        return Array(woken.values)
    }

    mutating func takeAll() -> [ChangeQuestion] {
        let all = questions.values.flatMap(\.values)
        self = ChangeWaiters()
        return all
    }

    mutating func takeExpired(now: NIODeadline) -> [ChangeQuestion] {
        var expired: [ChangeQuestion] = []
        while let due = deadlines.min, due.deadline <= now {
            deadlines.removeMin()
            guard let question = questions[due.location]?.removeValue(forKey: due.id) else {
                continue
            }
            if questions[due.location]?.isEmpty == true { questions[due.location] = nil }
            count -= 1
            expired.append(question)
        }
        return expired
    }
}
