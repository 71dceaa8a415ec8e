/// The leader's replication state for one peer.
///
///               heartbeat reply, ack            gap, unreachable
///      probe ────────────────────────▶ replicate ──────────────▶ probe
///        └──────── entries compacted ───────▶ snapshot ── caught up ──▶ probe
///
/// Invariant: `match < next`; in `replicate`, everything in `match + 1 ..< next` is in flight.
struct Progress: Sendable {
    let id: NodeID
    /// Whether the peer has lost its state, and so needs the next snapshot even if its log is complete.
    var wantsSnapshot = false
    var isVoter: Bool
    var isOutgoing: Bool
    private(set) var mode = ReplicationMode.probe
    /// The index up to which the peer's durable log matches the leader's.
    private(set) var match: LogIndex = 0
    /// The applied index that the peer last reported, which can decrease after the peer restarts.
    var applied: LogIndex = 0
    /// The next entry to send.
    private(set) var next: LogIndex
    /// Whether a probe is in flight, so that the next append must wait for the peer's reply.
    private(set) var isPaused = false
    private(set) var inFlight = InFlight()
    /// The first index of the entries that are being read from disk for this peer, if any.
    var loadingFrom: LogIndex?
    /// Whether to send an append even without new entries, because the peer is alive but behind.
    var needsAppend = false
    /// The highest commit index that was sent to the peer.
    var sentCommit: LogIndex = 0
    /// When the peer's last message of the current term arrived.
    var lastSeenAt: Tick { didSet { hasAnswered = true } }
    /// Whether the peer has sent any message in this term; until it has, `lastSeenAt` is only an initial value.
    private(set) var hasAnswered = false
    /// Whether this leader added the peer in the current term, and the peer has been a learner ever since.
    var isNewLearner = false
    /// The latest heartbeat round that the peer has answered.
    var answeredSequence: UInt64 = 0
    /// The snapshot offered to the peer in `snapshot` mode; nil while the snapshot is still being taken.
    private(set) var offered: SnapshotOffer?
    /// When the snapshot was offered, or when the peer last made progress fetching it.
    private(set) var offeredAt: Tick = 0
    /// The number of payload bytes that the peer last reported it can accept.
    var freeBytes = Int.max

    init(id: NodeID, next: LogIndex, now: Tick) {
        self.id = id
        self.next = next
        isVoter = false
        isOutgoing = false
        lastSeenAt = now
    }

    /// Records the peer's acknowledgement of all entries through `index`, and returns whether `match` advanced.
    mutating func acknowledge(_ index: LogIndex, firstAvailable: LogIndex) -> Bool {
        isPaused = false
        inFlight.release(through: index)
        let hasAdvanced = index > match
        match = max(match, index)
        switch mode {
        case .probe:
            next = match.next
            mode = .replicate
        case .replicate:
            next = max(next, match.next)
        case .snapshot where match.next >= firstAvailable:
            probe(from: match.next)
        case .snapshot:
            break
        }
        return hasAdvanced
    }

    /// Handles the peer's rejection of the append after `previous`, and returns whether a new probe begins.
    ///
    /// Pipelined appends are rejected one after another. The first rejection starts a probe, and the others are ignored
    /// as stale.
    mutating func refuse(previous: LogIndex, retryFrom index: LogIndex) -> Bool {
        switch mode {
        case .replicate where previous > match, .probe where next.previous == previous:
            guard previous > match else { return false }
            probe(from: max(match.next, min(previous, index)))
            return true
        case .replicate, .probe, .snapshot:
            return false
        }
    }

    /// Records that an append ending at `index` was sent.
    mutating func sent(through index: LogIndex, byteCount: Int) {
        needsAppend = false
        switch mode {
        case .probe:
            isPaused = true
        case .replicate:
            guard index >= next else { return }
            inFlight.add(through: index, byteCount: byteCount)
            next = index.next
        case .snapshot:
            break
        }
    }

    /// Switches to `probe` mode, which sends one append at a time starting at `index`.
    mutating func probe(from index: LogIndex) {
        mode = .probe
        next = max(index, match.next)
        isPaused = false
        loadingFrom = nil
        inFlight.removeAll()
    }

    mutating func awaitSnapshot(now: Tick) {
        mode = .snapshot
        offered = nil
        offeredAt = now
        isPaused = false
        loadingFrom = nil
        inFlight.removeAll()
    }

    mutating func offer(_ offer: SnapshotOffer, now: Tick) {
        offered = offer
        offeredAt = now
    }

    /// Forgets the snapshot offer, after the peer failed to fetch that snapshot.
    mutating func withdrawOffer() { offered = nil }

    /// Restarts the snapshot timeout, because the peer has made progress fetching.
    mutating func advanceSnapshot(now: Tick) { offeredAt = now }

    mutating func resume() { isPaused = false }

    /// Returns whether the peer's state machine has reached `index`, or is close enough to reach it in a moment.
    ///
    /// A node with a full log but a lagging state machine could lead, but would answer no client until it caught up.
    /// After a snapshot install that can take seconds.
    func hasApplied(_ index: LogIndex, _ limits: Limits) -> Bool {
        // Don't add to `applied`: a peer may report any number, so the sum could overflow.
        applied >= index || applied.distance(to: index) <= limits.unappliedEntriesMax
    }

    /// Returns whether no more appends may be sent, because of the in-flight limits or the peer's free space.
    ///
    /// One append is always allowed, even if the peer reports no space. Its memory may be full of exactly the next
    /// entries, written by an earlier leader. Until it receives them again it can't learn that they match, so it would
    /// never commit and release them.
    func isFull(_ limits: Limits) -> Bool {
        inFlight.isFull(limits) || !inFlight.isEmpty && inFlight.byteCount >= freeBytes
    }
}

/// A queue of the unacknowledged appends to one peer, with their payload sizes.
struct InFlight: Sendable {
    private struct Item: Sendable {
        let last: LogIndex
        let byteCount: Int
    }

    private var items: [Item] = []
    private var head = 0
    private(set) var byteCount = 0

    var count: Int { items.count - head }
    var isEmpty: Bool { count == 0 }

    func isFull(_ limits: Limits) -> Bool {
        count >= limits.inFlightAppendsMax || byteCount >= limits.inFlightBytesMax
    }

    mutating func add(through last: LogIndex, byteCount: Int) {
        items.append(Item(last: last, byteCount: byteCount))
        self.byteCount += byteCount
    }

    mutating func release(through index: LogIndex) {
        while head < items.count, items[head].last <= index {
            byteCount -= items[head].byteCount
            head += 1
        }
        if head >= count {
            items.removeFirst(head)
            head = 0
        }
    }

    mutating func removeAll() {
        items.removeAll(keepingCapacity: true)
        head = 0
        byteCount = 0
    }
}
