import Bytes
import DequeModule
package import Ledger

/// The logic of a store's agent, which sells while offline and delivers every fact to the ledger exactly once.
///
/// The core takes inputs and returns effects. It has no clock, randomness or I/O of its own except the rows, whose
/// `commit` is durable when it returns. All inputs of one call share a commit, which happens before their effects are
/// returned. Invariants:
/// * A fact and its outbox entry are one row, and facts are numbered 1, 2, 3, … without a gap.
/// * An allotment is the units that the ledger is known to have granted in the epoch, less those that facts have used.
/// * The store's stock is the mirrored level plus the agent's facts that the mirror doesn't include yet.
///
/// If the rows fail, the driver discards the core and rebuilds it from them. If the disk is only full, the core does
/// that itself (`AgentCore+FullDisk.swift`).
package struct AgentCore<Rows: AgentRows, Codec: FactCodec> {
    package let settings: AgentSettings
    /// The agent's identity and progress.
    package internal(set) var head: AgentHead
    /// The agent's counters since it started.
    package internal(set) var counts = AgentCounts()

    /// The measures of the mirrored items that are not sold by the piece.
    package internal(set) var measures = Measures()
    /// The mirrored items whose SKU or unit was changed.
    package internal(set) var renames = Renames()
    /// The items whose change of unit the feed has shown, until they have been fetched.
    var awaitedUnits: Set<SKU> = []

    let codec: Codec
    /// A random tag for this run, so that even two copies of one database generate different sale ids.
    let run: String
    /// Whether an operator has allowed this agent to take the store over from another agent.
    let takesOver: Bool
    var staged: StagedRows<Rows>
    var savedHead: AgentHead
    var clock: AgentClock
    var random: SplitMix64
    var lastRequest: UInt64 = 0

    var link: ClusterLink
    var session: MirrorSync?
    /// Whether the mirror can't be updated from the feed and must be downloaded again.
    var needsResync = false
    /// Whether the feed has shown that the ledger has another epoch or instance for this store.
    var disagrees = false
    var pending: PendingChanges
    var outbox: OutboxSizes
    var waiting: [WaitingSale] = []
    var returns = OpenReturns()
    /// The unsent returns whose numbers must be looked up first, in sequence order.
    var unresolved: [UnresolvedReturn] = []
    var edits: [SKU: NumberedEdit] = [:]
    var editCount = 0
    var demand: DemandMeter
    var versions: StockVersions
    var review = ReviewQueue()
    var orderWaits = OrderWaits()
    /// The store's settings as the ledger last reported them, or the defaults until the agent has registered.
    var storeSettings = StoreSettings()
    var effects: [AgentEffect] = []
    /// The ledger's refusal of the last registration, or nil if there was none.
    var registrationRefusal: Refusal?
    /// The wall-clock time at which the agent went offline.
    var cutOffSince: LogTime?
    /// Set while the disk is full, during which the agent writes nothing and sends no calls.
    var fullDisk: FullDisk?
    /// The ledger time up to which the store's source has been read, or nil once the ledger has been sent that time.
    var sourceReadThrough: LogTime?
    /// What the reader says about the store's source, which every submission carries.
    var sourceHealth = SourceHealthReport()

    /// Loads an agent from its rows.
    ///
    ///
    /// - Parameters:
    ///   - rows: The agent's durable state.
    ///   - codec: The encoding and hashing of facts.
    ///   - settings: The policy, timeouts and limits.
    ///   - takesOver: Whether a new database may take the store from another agent.
    ///   - seed: A random number, which must differ at every start.
    ///   - clock: The current time.
    /// - Throws: Any failure to read the rows.
    package init(
        rows: Rows,
        codec: Codec,
        settings: AgentSettings,
        takesOver: Bool = false,
        seed: UInt64,
        clock: AgentClock
    ) throws(Rows.Failure) {
        var rows = rows
        guard case .head(let head)? = try rows.record(.head) else {
            preconditionFailure("the agent's rows must contain a head record")
        }
        self.settings = settings
        self.head = head
        savedHead = head
        self.codec = codec
        self.takesOver = takesOver
        self.clock = clock
        random = SplitMix64(seed: seed)
        versions = StockVersions(first: seed)
        let digits = String(random.next() % 78_364_164_096, radix: 36)
        run = String(repeating: "0", count: 7 - digits.utf8.count) + digits
        link = ClusterLink()
        link.progressAt = clock.steady
        demand = DemandMeter(from: clock.steady)
        pending = PendingChanges(after: head.mirror?.known ?? 0)
        outbox = OutboxSizes()
        cutOffSince = clock.wall
        staged = StagedRows(rows)
        try load()
    }

    /// The rows as of the last commit.
    ///
    /// A caller that changes anything that the core reads must then create a new core.
    package var rows: Rows {
        get { staged.rows }
        set { staged.rows = newValue }
    }

    /// Handles a batch of inputs in order, and appends the resulting effects to `effects`.
    ///
    /// If the rows fail, this throws. The caller must then perform none of the effects, and discard the core.
    package mutating func handle(
        _ inputs: [AgentInput],
        at clock: AgentClock,
        into effects: inout [AgentEffect]
    ) throws(Rows.Failure) {
        self.clock = AgentClock(
            wall: clock.wall,
            steady: max(clock.steady, self.clock.steady)
        )
        demand.turn(to: self.clock.steady)
        let before = TurnStart(waiting: waiting, returns: returns, counts: counts)
        do throws(Rows.Failure) {
            try work(on: inputs)
        } catch {
            guard let directory = staged.rows.fullDisk(behind: error) else { throw error }
            try handleFullDisk(at: directory, before, inputs)
        }
        effects.append(contentsOf: self.effects)
        if let wake = nextWake() { effects.append(.wake(at: wake)) }
    }

    private mutating func work(on inputs: [AgentInput]) throws(Rows.Failure) {
        effects.removeAll(keepingCapacity: true)
        try retryFullDisk()
        for input in inputs { try take(input) }
        guard fullDisk == nil else { return }
        try endWaits()
        try endReturns()
        try pump()
        try flush()
    }

    mutating func take(_ input: AgentInput) throws(Rows.Failure) {
        switch input {
        case .till(let ticket, let request): try take(request, ticket)
        case .connected(to: let cluster): connect(to: cluster)
        case .disconnected:
            link.isConnected = false
            try lose()
        case .answered(let call, let answer):
            guard let call = link.close(call) else { return }
            try take(answer, to: call)
        case .changes(let rows, let after, let through):
            try take(rows, after: after, through: through)
        case .feedLost(let loss): lose(loss)
        case .described(let location):
            if fullDisk == nil, try shop() != location {
                if try shop()?.state != location.state { review.nextReview = clock.steady }
                staged.set(.location(location), .location)
            }
        case .tick: break
        }
    }

    private mutating func connect(to cluster: Reference?) {
        if !link.isConnected { link.retryAt = nil }
        link.isConnected = true
        guard let cluster, cluster != head.cluster else { return }
        if head.cluster != nil {
            head.isRestored = true
            renew()
            link.retryAt = nil
        }
        head.cluster = cluster
    }

    /// Commits the staged writes, together with the head if it has changed enough to need saving.
    mutating func flush() throws(Rows.Failure) {
        var known = savedHead
        if head.lastSeenTime < known.lastSeenTime.advanced(by: settings.ledgerTimeSaveInterval) {
            known.lastSeenTime = head.lastSeenTime
        }
        if staged.isEmpty, let saved = known.mirror?.position, let mirror = head.mirror?.position,
            mirror > saved, mirror.rawValue - saved.rawValue < settings.passedEntriesMax
        {
            known.mirror?.position = mirror
        }
        if head != known {
            staged.set(.head(head), .head)
            savedHead = head
        }
        try staged.flush()
    }

    /// Rebuilds the in-memory state (pending changes, outbox sizes, open returns, waits and price edits) from the rows.
    mutating func load() throws(Rows.Failure) {
        var after = min(head.mirror?.known ?? 0, head.acknowledged)
        while after < head.sequence {
            let rows = try staged.facts(after: after, limit: 1_000)
            guard let last = rows.last else { break }
            for row in rows {
                if row.sequence > head.mirror?.known ?? 0 {
                    let fact = codec.decode(row.fact, at: head.location)
                    pending.add(try fact.map { fact throws(Rows.Failure) in try effect(of: fact) })
                }
                if row.sequence > head.acknowledged { outbox.add(row.fact.bytes.count) }
            }
            after = last.sequence
        }
        try loadReturns()
        try loadUnresolved()
        try loadMeasures()
        try loadRenames()
        try loadWaits()
        if try number(.completeMirror) != AgentKey.mirrorFormat { needsResync = true }
        for entry in try staged.records(.edit, after: nil, limit: .max) {
            guard case .edit(let edit) = entry.record, let number = UInt64(entry.name) else {
                continue
            }
            edits[edit.sku] = NumberedEdit(number: number, edit: edit)
            editCount += 1
        }
    }

    /// Returns a new id for one of the agent's own requests.
    mutating func mintRequest() -> RequestID {
        lastRequest += 1
        return RequestID(
            unchecked: "\(head.instance.text)~\(run)\(String(lastRequest, radix: 36))"
        )
    }

    /// Stops selling and sending for good, because the database contradicts the ledger.
    mutating func freeze(_ reason: AgentHead.Frozen) throws(Rows.Failure) {
        head.frozen = head.frozen ?? reason
        session = nil
        link.renew()
        link.isCutOff = true
        for sale in waiting { answer(sale.tickets, .unavailable(.frozen(reason))) }
        waiting = []
        try endReturns(all: true)
    }
}

/// The latest edit of a price, with its number.
struct NumberedEdit: Sendable {
    let number: UInt64
    let edit: PriceEdit
}

/// The payload sizes of the unacknowledged facts, and their total.
struct OutboxSizes: Sendable {
    private var sizes: Deque<Int> = []
    private(set) var bytes: UInt64 = 0

    mutating func add(_ size: Int) {
        sizes.append(size)
        bytes += UInt64(size)
    }

    /// Removes the sizes of the oldest `count` facts, which have been acknowledged.
    mutating func drop(_ count: UInt64) {
        for _ in 0..<min(sizes.count, Int(clamping: count)) { bytes -= UInt64(sizes.removeFirst()) }
    }
}
