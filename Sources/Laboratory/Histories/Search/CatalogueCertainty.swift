import Ledger

/// Determines whether an item's or a location's status is certain during an interval, from the answers to its upserts.
///
/// Most histories create a catalogue once and then move stock. As an ordinary variable, the catalogue would link all
/// operations at a location. If every order that respects real time gives the same status throughout an operation's
/// interval, the status is a constant for that operation, which can then be searched separately from the upserts.
struct CatalogueCertainty<Value: Equatable & Sendable>: Sendable {
    fileprivate struct Upsert {
        let begin: HistoryInstant
        /// The time of the upsert's return, or nil if it may or may not have taken effect.
        let end: HistoryInstant?
        let value: Value
    }

    private var upserts: [Upsert] = []
    /// The earliest return of an upsert that is known to have succeeded.
    private var firstEnd: HistoryInstant?
    private var isUniform = true
    private let absent: Value

    /// Starts without upserts, where `absent` is the value of something that doesn't exist.
    init(absent: Value) { self.absent = absent }

    /// Adds an upsert that succeeded, or may have.
    mutating func add(_ value: Value, begin: HistoryInstant, end: HistoryInstant?) {
        if let first = upserts.first, first.value != value { isUniform = false }
        upserts.append(Upsert(begin: begin, end: end, value: value))
        if let end { firstEnd = min(firstEnd ?? end, end) }
    }

    /// Returns the value that holds from `begin` to `end` in every order of events, or nil if several are possible.
    func value(from begin: HistoryInstant, to end: HistoryInstant?) -> Value? {
        let exists = firstEnd.map { $0 < begin } ?? false
        if isUniform {
            if exists { return upserts.first?.value }
            return upserts.contains { $0.begins(by: end) } ? nil : absent
        }
        // Find the latest start among the completed upserts. Any upsert that returned before that has been overwritten.
        let latest = upserts.filter { $0.end.map { $0 < begin } ?? false }.map(\.begin).max()
        var only = exists ? nil : absent
        for upsert in upserts where upsert.begins(by: end) {
            if let latest, let over = upsert.end, over < latest { continue }
            if let only, only != upsert.value { return nil }
            only = upsert.value
        }
        return only
    }
}

extension CatalogueCertainty.Upsert {
    /// Returns whether this upsert may take effect before an interval ends.
    fileprivate func begins(by end: HistoryInstant?) -> Bool { end.map { begin <= $0 } ?? true }
}
