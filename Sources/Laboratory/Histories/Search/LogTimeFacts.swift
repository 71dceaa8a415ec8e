import Ledger

/// Infers from the log times in answers when holds must, or may, have expired.
///
/// A hold with expiry E ends with the first entry whose log time is E or later. Log time rises from entry to entry,
/// including ticks, which no client sees. So an operation with log time L sees the hold if L < E, and sees it expired
/// if L ≥ E. A read has no log time, and may see the hold expired whenever nothing contradicts that.
///
/// One entry expires a bounded number of holds. If more were due at once, an operation may still see some of them.
/// `isCertain` is false for those holds until the backlog must have been cleared.
struct LogTimeFacts: Sendable {
    /// The known log times after whose entry no due hold remains, sorted.
    private var clear: [LogTime] = []
    /// For each write in order of its start, the smallest log time of all writes that began then or later.
    private var begins: [(begin: HistoryInstant, least: LogTime)] = []
    /// For each write in order of its return, the greatest log time of all writes that had returned by then.
    private var ends: [(end: HistoryInstant, greatest: LogTime)] = []
    /// An upper bound on the log time of all entries, or nil if none is known.
    let latest: LogTime?
    /// Whether entries may expire holds in small batches.
    let isPaced: Bool

    init(_ indexed: IndexedHistory, _ options: HistoryOptions) {
        (latest, isPaced) = (options.latestLogTime, options.pacesExpiry)
        var entries = indexed.requests.compactMap { request -> Entry? in
            guard let answer = request.answer, let end = request.end else { return nil }
            return Entry(logTime: answer.logTime, begin: request.begin, end: end)
        }
        entries += indexed.reuses.map {
            Entry(logTime: $0.answer.logTime, begin: $0.begin, end: $0.end)
        }
        for entry in entries.sorted(by: { $0.begin > $1.begin }) {
            begins.append((entry.begin, min(begins.last?.least ?? entry.logTime, entry.logTime)))
        }
        begins.reverse()
        for entry in entries.sorted(by: { $0.end < $1.end }) {
            ends.append((entry.end, max(ends.last?.greatest ?? entry.logTime, entry.logTime)))
        }
        findClear(entries.map(\.logTime).sorted(), indexed)
    }

    private struct Entry {
        let logTime: LogTime
        let begin: HistoryInstant
        let end: HistoryInstant
    }

    private mutating func findClear(_ logTimes: [LogTime], _ indexed: IndexedHistory) {
        var due: [LogTime] = []
        var unknown = 0
        var linesMax = 1
        for request in indexed.requests {
            if case .reserve(let requested) = request.command {
                linesMax = max(linesMax, requested.lines.count)
            }
            switch (request.command, request.answer?.outcome) {
            case (.reserve, .reservation(let held)), (.extend, .reservation(let held)):
                due.append(held.expireTime)
                linesMax = max(linesMax, held.lines.count)
            case (.reserve, nil), (.extend, nil): unknown += 1
            default: break
            }
        }
        due.sort()
        var next = 0
        var backlog = 0
        var isBehind = false
        for logTime in logTimes {
            let before = next
            while next < due.count, due[next] <= logTime { next += 1 }
            let waiting = backlog + next - before
            // This is a lower bound, because unseen entries before this one can only expire more holds.
            let ended = ExpiryBatchSize(isPaced: isPaced, isTick: false, isBehind: isBehind)
                .certainHolds(linesMax: linesMax)
            isBehind = waiting + unknown > ended
            if !isBehind { clear.append(logTime) }
            backlog = max(0, waiting - ended)
        }
    }

    /// Whether all holds that are due at a known log time have certainly expired with its entry.
    func isClear(_ logTime: LogTime) -> Bool { isCertain(logTime, by: logTime) }

    /// Whether a hold that expires at `expiry` has certainly expired by an entry of log time `logTime`.
    func isCertain(_ expiry: LogTime, by logTime: LogTime) -> Bool {
        guard expiry <= logTime else { return false }
        let index = clear.partitionPoint { $0 >= expiry }
        return index < clear.count && clear[index] <= logTime
    }

    /// Returns the greatest log time of any entry that took effect by `instant`, or nil if there is no bound.
    func greatest(by instant: HistoryInstant) -> LogTime? {
        let index = begins.partitionPoint { $0.begin > instant }
        guard index < begins.count else { return latest }
        return latest.map { min($0, begins[index].least) } ?? begins[index].least
    }

    /// Returns a lower bound on the log time of any entry that takes effect at `instant` or later.
    func least(from instant: HistoryInstant) -> LogTime {
        let index = ends.partitionPoint { $0.end >= instant }
        return index == 0 ? LogTime(microseconds: 0) : ends[index - 1].greatest
    }
}

extension Array {
    /// Returns the index of the first element that satisfies the predicate, which must hold for all later elements too.
    func partitionPoint(where isBeyond: (Element) -> Bool) -> Int {
        var low = 0
        var high = count
        while low < high {
            let middle = (low + high) / 2
            if isBeyond(self[middle]) { high = middle } else { low = middle + 1 }
        }
        return low
    }
}
