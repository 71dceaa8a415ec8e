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
        /// When the chunk's cost stops counting against the window; nil until all of its commands have finished.
        var endsAt: NodeInstant?
    }

    /// How long the window stays narrow after another client's last write.
    private static let sharedNanoseconds: UInt64 = 1_000_000_000
    /// How long a measurement of the shortest round trip stays valid.
    private static let roundTripNanoseconds: UInt64 = 10_000_000_000
    /// The longest pause after a chunk, so that a chunk delayed by an election doesn't cause an equally long pause.
    private static let pauseNanosecondsMax: UInt64 = 100_000_000

    private let settings: WriteSchedulerSettings
    private var chunks = Deque<Chunk>()
    private var firstChunk = 0
    /// The chunks whose first answer or last result arrived since the last call to ``update(now:)``.
    private var changed: [Int] = []
    private(set) var costInFlight = 0
    private var roundTrip: (nanoseconds: UInt64, at: NodeInstant)?
    /// The index up to which every entry has been attributed to this node's bulk work or to other writers.
    private var lastIndex: LogIndex = 0
    private var hasSeenOthers = false
    private var sharedUntil = NodeInstant(nanoseconds: 0)

    init(_ settings: WriteSchedulerSettings) { self.settings = settings }

    /// The time at which ``update(now:)`` next has work to do; zero means at once.
    var nextUpdate: NodeInstant? {
        changed.isEmpty ? chunks.first?.endsAt : NodeInstant(nanoseconds: 0)
    }

    /// Returns the total cost that may be in flight, which is never zero, so that one command can always be sent.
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

    /// Records the result of one bulk command; a gap before its `index` shows that other clients are writing.
    mutating func finish(in chunk: Int, isAnswered: Bool, at index: LogIndex?) {
        let offset = chunk - firstChunk
        chunks[offset].unfinished -= 1
        if chunks[offset].unfinished == 0 || (isAnswered && !chunks[offset].hasAnswer) {
            changed.append(chunk)
        }
        guard isAnswered else { return }
        chunks[offset].hasAnswer = true
        // Count the entry even so: the reply to a repeated command names its first entry, not the one just used.
        lastIndex = lastIndex.next
        if let index { noteOthers(through: index) }
    }

    /// Attributes applied entries to other writers if none of this node's bulk work is in flight.
    mutating func noteApplied(through index: LogIndex) {
        if chunks.allSatisfy({ $0.unfinished == 0 }) { noteOthers(through: index) }
    }

    mutating func noteInteractiveWrite() { hasSeenOthers = true }

    private mutating func noteOthers(through index: LogIndex) {
        guard index > lastIndex else { return }
        lastIndex = index
        hasSeenOthers = true
    }

    /// Measures the round trips of the changed chunks, and releases the cost of chunks whose pause is over.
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
        // Time only the first answer. The time to the last one grows with the window, and would widen it further.
        if chunk.hasAnswer, !chunk.isTimed {
            chunks[offset].isTimed = true
            noteRoundTrip(elapsed, now: now)
        }
        guard chunk.unfinished == 0 else { return }
        let share = UInt64(now < sharedUntil && !chunk.isHurried ? settings.bulkShare : 100)
        let pause = min(elapsed * (100 - share) / share, Self.pauseNanosecondsMax)
        chunks[offset].endsAt = now.advanced(byNanoseconds: pause)
    }

    /// Records a round trip; an expired minimum may at most double, so that one slow commit can't widen the window
    /// much.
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
