/// How far a table of movements has been read: the highest cursor, and the *gaps* below it that have had no row.
///
/// A transaction takes its ids before it commits, so a gap is either a rollback or a row that is still to come. Nothing
/// distinguishes the two, so every gap is read again until it is a week old. Invariant: each id up to `last` is in a
/// gap or has been returned by the source, and the gaps are sorted and disjoint. A cursor of times has no gaps.
struct Cursor: Equatable {
    struct Gap: Equatable {
        var ids: ClosedRange<Int64>
        /// The second since 1970 at which the gap was first seen.
        var since: Int64

        var recordName: String { Record.gap + padded(ids.lowerBound) }
    }

    /// The highest id that a cursor may have.
    static let idMax = Int64.max - 1
    static let gapLifetime: Int64 = 7 * 86_400
    /// The number of newest gaps that each poll reads, and also of older ones that it reads in turn.
    static let gapsPerPoll = 16

    private(set) var last: Int64
    /// The fingerprint of the row at `last`, or nil if no row has been read.
    private(set) var fingerprint: String?
    private(set) var gaps: [Gap] = []
    /// The id after which the next poll goes on with the older gaps.
    private var sweptThrough: Int64 = -1
    private var changes: [String: String?] = [:]

    init(after last: Int64) {
        self.last = last
        changes[Record.cursor] = "\(last)"
    }

    /// Restores a cursor from its record and those of its gaps, or returns nil if they are damaged.
    init?(_ record: String, gaps records: [String: String]) {
        let parts = record.split(separator: " ")
        guard let last = parts.first.flatMap({ Int64($0) }) else { return nil }
        self.last = last
        fingerprint = parts.dropFirst().first.map(String.init)
        for (name, text) in records.sorted(by: { $0.key < $1.key }) {
            let numbers = text.split(separator: " ").compactMap { Int64($0) }
            guard let first = Int64(name), numbers.count == 2, first <= numbers[0] else {
                return nil
            }
            gaps.append(Gap(ids: first...numbers[0], since: numbers[1]))
        }
    }

    /// Notes a row beyond `last` or in a gap.
    mutating func note(_ id: Int64, fingerprint: String, now: Int64) {
        guard id > last else { return fill(id) }
        if id > last + 1 { insert(Gap(ids: last + 1...id - 1, since: now), at: gaps.count) }
        (last, self.fingerprint) = (id, fingerprint)
        changes[Record.cursor] = "\(id) \(fingerprint)"
    }

    /// Sets `last` without opening a gap: forwards for a cursor of times, or backwards when the newest rows are gone.
    mutating func move(to position: Int64) {
        while let gap = gaps.last, gap.ids.upperBound > position {
            remove(at: gaps.count - 1)
            guard gap.ids.lowerBound <= position else { continue }
            insert(Gap(ids: gap.ids.lowerBound...position, since: gap.since), at: gaps.count)
        }
        (last, fingerprint) = (position, nil)
        changes[Record.cursor] = "\(position)"
    }

    func hasGap(at id: Int64) -> Bool { gapIndex(of: id) != nil }

    /// Returns the gaps that this poll reads.
    mutating func dueGaps() -> [Gap] {
        let older = gaps.dropLast(Self.gapsPerPoll)
        let start = min(index(atOrAfter: sweptThrough + 1), older.count)
        let turn = older[(start == older.count ? 0 : start)...].prefix(Self.gapsPerPoll)
        sweptThrough = turn.last?.ids.upperBound ?? -1
        return Array(turn) + gaps.suffix(Self.gapsPerPoll)
    }

    /// Drops a gap that was found empty, if it is old enough.
    ///
    /// A gap expires only after it was read, so a connector that was stopped for long still gets its rows.
    mutating func expire(_ gap: Gap, now: Int64) {
        guard now - gap.since > Self.gapLifetime, let place = gapIndex(of: gap.ids.lowerBound)
        else { return }
        remove(at: place)
    }

    /// Returns the records that have changed since the last call.
    mutating func takeChanges() -> [String: String?] {
        defer { changes = [:] }
        return changes
    }

    private mutating func fill(_ id: Int64) {
        guard let place = gapIndex(of: id) else { return }
        let (ids, since) = (gaps[place].ids, gaps[place].since)
        remove(at: place)
        if id < ids.upperBound {
            insert(Gap(ids: id + 1...ids.upperBound, since: since), at: place)
        }
        if id > ids.lowerBound {
            insert(Gap(ids: ids.lowerBound...id - 1, since: since), at: place)
        }
    }

    private mutating func remove(at index: Int) {
        changes.updateValue(nil, forKey: gaps.remove(at: index).recordName)
    }

    private func gapIndex(of id: Int64) -> Int? {
        let place = index(atOrAfter: id + 1) - 1
        return place >= 0 && gaps[place].ids.contains(id) ? place : nil
    }

    private mutating func insert(_ gap: Gap, at index: Int) {
        gaps.insert(gap, at: index)
        changes[gap.recordName] = "\(gap.ids.upperBound) \(gap.since)"
    }

    private func index(atOrAfter id: Int64) -> Int {
        var (low, high) = (0, gaps.count)
        while low < high {
            let middle = (low + high) / 2
            if gaps[middle].ids.lowerBound < id { low = middle + 1 } else { high = middle }
        }
        return low
    }
}
