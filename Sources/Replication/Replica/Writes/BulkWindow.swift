import DequeModule
import Raft

/// Limits the cost of the bulk commands in flight, which is all the bulk work that a sale can find ahead of it.
///
/// The window is wide while nobody else writes. Otherwise it is proportional to the shortest round trip of a commit,
/// so that a sale waits for a few round trips on any hardware, and distant nodes lose no bulk throughput.
struct BulkWindow {
    /// Commands of one write that were released together.
    private struct Chunk {
        let cost: Int
        let sentAt: NodeInstant
        let isHurried: Bool
        var unfinished: Int
        var hasAnswer = false
        var isTimed = false
        /// When its cost leaves the window; nil until all of its commands have finished.
        var endsAt: NodeInstant?
    }

    /// Others count as writing for this long after their last entry.
    private static let sharedNanoseconds: UInt64 = 1_000_000_000
    /// The shortest round trip is trusted for this long.
    private static let roundTripNanoseconds: UInt64 = 10_000_000_000
    /// A chunk that met an election must not stop bulk work for as long again.
    private static let pauseNanosecondsMax: UInt64 = 100_000_000

    private let settings: WriteSchedulerSettings
    private var chunks = Deque<Chunk>()
    private var firstChunk = 0
    /// Chunks whose first answer or last result came since ``update(now:)``.
    private var changed: [Int] = []
    private(set) var costInFlight = 0
    private var roundTrip: (nanoseconds: UInt64, at: NodeInstant)?
    /// Every entry up to here is known to be this node's bulk work or somebody else's.
    private var lastIndex: LogIndex = 0
    private var hasSeenOthers = false
    private var sharedUntil = NodeInstant(nanoseconds: 0)

    init(_ settings: WriteSchedulerSettings) { self.settings = settings }

    /// When ``update(now:)`` has something to do; zero means at once.
    var nextUpdate: NodeInstant? {
        changed.isEmpty ? chunks.first?.endsAt : NodeInstant(nanoseconds: 0)
    }

    /// The cost that may be in flight; it is never zero, so one command can always go.
    func size(isHurried: Bool, backpressure: Backpressure, now: NodeInstant) -> Int {
        guard now < sharedUntil, !isHurried else { return settings.windowBytesMax }
        let microseconds = Int(max(roundTrip?.nanoseconds ?? 0, 1_000_000) / 1_000)
        let size = min(settings.quantumBytes * microseconds / 1_000, settings.windowBytesMax)
        return max(1, backpressure.scale(window: size))
    }

    /// Records a chunk as in flight, and returns its number.
    mutating func send(count: Int, cost: Int, isHurried: Bool, now: NodeInstant) -> Int {
        chunks.append(Chunk(cost: cost, sentAt: now, isHurried: isHurried, unfinished: count))
        costInFlight += cost
        return firstChunk + chunks.count - 1
    }

    /// Records the result of one command; a gap before its `index` shows that others write.
    mutating func finish(in chunk: Int, isAnswered: Bool, at index: LogIndex?) {
        let offset = chunk - firstChunk
        chunks[offset].unfinished -= 1
        if chunks[offset].unfinished == 0 || (isAnswered && !chunks[offset].hasAnswer) {
            changed.append(chunk)
        }
        guard isAnswered else { return }
        chunks[offset].hasAnswer = true
        // The reply to a repeated command names its first entry, although it has used another index.
        lastIndex = lastIndex.next
        if let index { noteOthers(through: index) }
    }

    /// Entries that are applied while no bulk work is in flight are somebody else's.
    mutating func noteApplied(through index: LogIndex) {
        if chunks.allSatisfy({ $0.unfinished == 0 }) { noteOthers(through: index) }
    }

    mutating func noteInteractiveWrite() { hasSeenOthers = true }

    private mutating func noteOthers(through index: LogIndex) {
        guard index > lastIndex else { return }
        lastIndex = index
        hasSeenOthers = true
    }

    /// Times the chunks that have changed, and frees the window of those whose pause is over.
    mutating func update(now: NodeInstant) {
        if hasSeenOthers { sharedUntil = now.advanced(byNanoseconds: Self.sharedNanoseconds) }
        hasSeenOthers = false
        for number in changed { time(number - firstChunk, now: now) }
        changed.removeAll(keepingCapacity: true)
        while let first = chunks.first, let end = first.endsAt, end <= now {
            costInFlight -= first.cost
            chunks.removeFirst()
            firstChunk += 1
        }
    }

    private mutating func time(_ offset: Int, now: NodeInstant) {
        let chunk = chunks[offset]
        let elapsed = now.nanoseconds(since: chunk.sentAt)
        // Only the first answer counts, because the last one would grow with the window and widen it further.
        if chunk.hasAnswer, !chunk.isTimed {
            chunks[offset].isTimed = true
            noteRoundTrip(elapsed, now: now)
        }
        guard chunk.unfinished == 0 else { return }
        let share = UInt64(now < sharedUntil && !chunk.isHurried ? settings.bulkShare : 100)
        let pause = min(elapsed * (100 - share) / share, Self.pauseNanosecondsMax)
        chunks[offset].endsAt = now.advanced(byNanoseconds: pause)
    }

    /// An outdated minimum may at most double, so that one slow commit can't open the window.
    private mutating func noteRoundTrip(_ sample: UInt64, now: NodeInstant) {
        guard let (shortest, at) = roundTrip else {
            roundTrip = (sample, now)
            return
        }
        if sample <= shortest || now.nanoseconds(since: at) >= Self.roundTripNanoseconds {
            roundTrip = (min(sample, 2 * max(shortest, 1_000_000)), now)
        }
    }
}
