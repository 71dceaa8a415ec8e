package import Ledger
package import NIOCore

/// Bounds on the facts that a node takes in at once.
///
/// After a mass outage every store has much to tell. It is told in turns, far below what the node takes
/// of commands, so that those of everybody else go on as ever.
package struct FactAdmissionLimits: Sendable {
    /// Bytes of facts that are being proposed: those of several stores go in one write to the log.
    package var bytesUnderWayMax = 4 << 10
    /// Submissions that are being proposed: a call costs as much as several facts, however short it is.
    ///
    /// Stores that have to wait gather what they sell meanwhile, so calls get fuller as a chain gets busier.
    package var submissionsUnderWayMax = 2
    /// Submissions of one store that wait.
    package var waitingPerStoreMax = 8
    /// Submissions that wait.
    package var waitingMax = 4_096
    /// Bytes of facts that wait.
    package var waitingBytesMax = 16 << 20
    /// How long one waits at most.
    package var patience = TimeAmount.seconds(5)
    /// A submission keeps its room for so many times as long as it took: what facts leave of a node
    /// that has its hands full to everybody else.
    package var restFactor = 1.0
    /// And no longer than this.
    package var restMax = TimeAmount.milliseconds(100)
    /// Facts that a store is let have under way.
    ///
    /// Whatever is written meanwhile waits for all of a submission to be applied, so this is what one of
    /// them may cost everybody else. With fewer, calls take the time that facts should have.
    package var credit = 64
    /// A fact that ends holds counts as so many: they are searched for, and each gets a row.
    package var curingFactWeight = 4
    /// Who is refused comes again after this at the earliest.
    package var retryDelayMin = Milliseconds(250)
    /// And at the latest.
    package var retryDelayMax = Milliseconds(5_000)

    package init() {}

    /// The most of a node's time, in percent, that facts may be under way: what ``restFactor`` leaves them.
    package var share: Int {
        get { Int((100 / (1 + restFactor)).rounded()) }
        set { restFactor = 100 / Double(newValue) - 1 }
    }

    /// What a store is told with an answer: its next facts are likely to cost what its last did.
    func credit(after outcome: Outcome) -> Int {
        guard case .facts(let receipt) = outcome, !receipt.fates.isEmpty else { return credit }
        let weight = receipt.fates.reduce(0) {
            $0 + ($1.contains(.curedHolds) ? curingFactWeight : 1)
        }
        return max(1, credit * receipt.fates.count / weight)
    }
}

/// Who of the stores may have facts proposed, and who waits: turns go round the stores that wait.
///
/// Invariants:
/// * A store's submissions start in the order in which they came; a later one is never let in while an
///   earlier one waits, and is refused with it.
/// * What is under way is within the limits, but for a single submission that is longer than they are.
/// * A store is in the round, once, exactly when something of it waits.
struct FactAdmission<Work> {
    /// What is done with a submission that has come.
    enum Verdict {
        case start(Work)
        case wait
        case refuse(Work)
    }

    private struct Waiting {
        let bytes: Int
        let deadline: NIODeadline
        let work: Work
    }

    private let limits: FactAdmissionLimits
    private var stores: [LocationID: [Waiting]] = [:]
    /// Whose turn is next.
    private var round = CircularBuffer<LocationID>()
    private var submissionsUnderWay = 0
    private(set) var bytesUnderWay = 0
    private(set) var waitingCount = 0
    private(set) var waitingBytes = 0

    init(limits: FactAdmissionLimits) { self.limits = limits }

    /// Stores that have something waiting.
    var storeCount: Int { stores.count }

    /// Takes a submission that has come.
    mutating func arrive(
        from location: LocationID,
        bytes: Int,
        until deadline: NIODeadline,
        _ work: Work
    ) -> Verdict {
        if round.isEmpty, takeRoom(for: bytes) { return .start(work) }
        let before = stores[location]?.count ?? 0
        guard before < limits.waitingPerStoreMax, waitingCount < limits.waitingMax,
            waitingBytes + bytes <= limits.waitingBytesMax
        else { return .refuse(work) }
        if before == 0 { round.append(location) }
        stores[location, default: []].append(Waiting(bytes: bytes, deadline: deadline, work: work))
        waitingCount += 1
        waitingBytes += bytes
        return .wait
    }

    /// What may start now that a submission is done.
    mutating func finish(bytes: Int) -> [Work] {
        precondition(submissionsUnderWay > 0, "only what was let in is done")
        submissionsUnderWay -= 1
        bytesUnderWay -= bytes
        return next()
    }

    /// What has waited too long, with all that the same store has sent after it, since it would only be a
    /// gap; and what may start in its place.
    mutating func expire(at now: NIODeadline) -> (refused: [Work], started: [Work]) {
        var refused: [Work] = []
        for (location, waiting) in stores {
            guard let late = waiting.firstIndex(where: { $0.deadline <= now }) else { continue }
            refused += take(late..<waiting.count, of: location)
        }
        guard !refused.isEmpty else { return ([], []) }
        round = round.filter { stores[$0] != nil }
        return (refused, next())
    }

    /// When to come again: later and more spread the more stores wait.
    func retryDelay(using random: inout some RandomNumberGenerator) -> Milliseconds {
        let low = limits.retryDelayMin.rawValue
        let spread = low + 10 * UInt64(waitingCount)
        let high = min(max(low + spread, low), limits.retryDelayMax.rawValue)
        return Milliseconds(UInt64.random(in: low...max(low, high), using: &random))
    }

    /// Goes round the stores that wait for as long as there is room: nobody overtakes one that is long.
    private mutating func next() -> [Work] {
        var started: [Work] = []
        while let location = round.first, let head = stores[location]?.first,
            takeRoom(for: head.bytes)
        {
            round.removeFirst()
            started += take(0..<1, of: location)
            if stores[location] != nil { round.append(location) }
        }
        return started
    }

    /// These of a store's submissions wait no more.
    private mutating func take(_ places: Range<Int>, of location: LocationID) -> [Work] {
        var waiting = stores.removeValue(forKey: location) ?? []
        let taken = waiting[places].map(\.work)
        waitingCount -= places.count
        waitingBytes -= waiting[places].reduce(0) { $0 + $1.bytes }
        waiting.removeSubrange(places)
        if !waiting.isEmpty { stores[location] = waiting }
        return taken
    }

    /// False if there is none.
    private mutating func takeRoom(for bytes: Int) -> Bool {
        let fits =
            submissionsUnderWay < limits.submissionsUnderWayMax
            && bytesUnderWay + bytes <= limits.bytesUnderWayMax
        guard fits || submissionsUnderWay == 0 else { return false }
        submissionsUnderWay += 1
        bytesUnderWay += bytes
        return true
    }
}
