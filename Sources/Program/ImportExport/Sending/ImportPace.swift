import Ledger
import LedgerClient

/// How fast an import goes: with all that line and nodes can do while nobody else writes, and gently while somebody does.
///
/// Positions between those of its own answers are other people's.
package struct ImportPace: Sendable {
    /// What may be asked of the nodes at once.
    package struct Step: Equatable, Sendable {
        var batchesInFlightMax: Int
        /// Whatever else is written meanwhile waits for all commands of a call.
        var requestsPerCallMax: Int
        /// Questions that are under way for one batch.
        var readsAtOnce: Int
        /// Whether the import rests after a call for as long as that took, and now and then while it reads its file.
        var rests: Bool

        package static let gentle = Step(
            batchesInFlightMax: 1,
            requestsPerCallMax: 25,
            readsAtOnce: 4,
            rests: true
        )
    }

    private let limits: ImportLimits
    private var portion: AdaptiveBatchSize
    private var gentleUntil: ContinuousClock.Instant
    /// Only answers tell of others, so the time since the last one says nothing.
    private var answeredAt: ContinuousClock.Instant
    /// The highest position that an answer has named.
    private var seen: Position
    /// Through this position it is known whose each one is.
    private var judged: Position
    /// The import's own, behind `judged`.
    private var own: [Position] = []
    /// For each call that is under way, a position that its commands lie behind.
    private var floors: [Position] = []

    init(after start: Position, limits: ImportLimits, now: ContinuousClock.Instant) {
        self.limits = limits
        let fewest = Step.gentle.requestsPerCallMax
        portion = AdaptiveBatchSize(
            fewest...max(fewest, limits.entriesPerBatchMax),
            in: .seconds(1),
            timeout: limits.patience
        )
        seen = start
        judged = start
        answeredAt = now
        // Long enough to meet the others of a busy ledger.
        gentleUntil = now + limits.courtesy / 20
    }

    var step: Step {
        guard answeredAt >= gentleUntil else { return .gentle }
        return Step(
            batchesInFlightMax: limits.batchesInFlightMax,
            requestsPerCallMax: portion.rows,
            readsAtOnce: 64,
            rests: false
        )
    }

    /// Whether it matters that others write.
    var heedsOthers: Bool { limits.courtesy > .zero }

    /// A call begins; `end` wants the result back.
    mutating func begin() -> Position {
        floors.append(seen)
        return seen
    }

    /// A call has ended, with answers at these positions.
    mutating func end(_ floor: Position, at positions: [Position], now: ContinuousClock.Instant) {
        if let index = floors.firstIndex(of: floor) { floors.remove(at: index) }
        own += positions.filter { $0 > judged }
        if let last = positions.max() { see(last, now: now) }
    }

    /// A call with so many commands has taken so long.
    mutating func note(_ count: Int, took: Duration) { portion.note(count, took: took) }

    /// An answer says that the ledger has come so far.
    mutating func see(_ position: Position, now: ContinuousClock.Instant) {
        answeredAt = now
        seen = max(seen, position)
        let through = floors.min() ?? seen
        let ownCount = own.count { $0 <= through }
        if through.rawValue - judged.rawValue > ownCount { gentleUntil = now + limits.courtesy }
        own.removeAll { $0 <= through }
        judged = through
    }
}

extension Command {
    /// For how many commands it counts in a call: 25 items with descriptions are too long for a slow line.
    var weight: Int { 1 + byteCount / 256 }
}
