/// How far a table of movements has been read: the highest cursor, and the *gaps* below it that have had no row.
///
/// A transaction takes its ids before it commits, so a gap is either a rollback or a row that is still to come. Nothing
/// distinguishes the two, so every gap is read again until it is a week old. Invariant: each id up to `last` is in a
/// gap or has been returned by the source, and the gaps are sorted and disjoint.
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

    /// Notes a row beyond `last`.
    mutating func advance(to id: Int64, fingerprint: String, now: Int64) {
        if id > last + 1 { insert(Gap(ids: last + 1...id - 1, since: now), at: gaps.count) }
        (last, self.fingerprint) = (id, fingerprint)
        changes[Record.cursor] = "\(id) \(fingerprint)"
    }

    /// Returns the gaps that this poll reads.
    mutating func dueGaps() -> [Gap] {
        let older = gaps.dropLast(Self.gapsPerPoll)
        let start = min(index(atOrAfter: sweptThrough + 1), older.count)
        let turn = older[(start == older.count ? 0 : start)...].prefix(Self.gapsPerPoll)
        sweptThrough = turn.last?.ids.upperBound ?? -1
        return Array(turn) + gaps.suffix(Self.gapsPerPoll)
    }

    /// Notes the ascending ids that a due gap has turned out to have.
    mutating func fill(_ gap: Gap, with ids: [Int64], now: Int64) {
        // A gap expires only after it was read, so a connector that was stopped for long still gets its rows.
        guard !ids.isEmpty || now - gap.since > Self.gapLifetime else { return }
        var place = index(atOrAfter: gap.ids.lowerBound)
        changes.updateValue(nil, forKey: gaps.remove(at: place).recordName)
        guard !ids.isEmpty else { return }
        var first = gap.ids.lowerBound
        for end in ids + [gap.ids.upperBound + 1] {
            defer { first = end + 1 }
            guard first < end else { continue }
            insert(Gap(ids: first...end - 1, since: gap.since), at: place)
            place += 1
        }
    }

    /// Returns the records that have changed since the last call.
    mutating func takeChanges() -> [String: String?] {
        defer { changes = [:] }
        return changes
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
