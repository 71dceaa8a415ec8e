import Raft

/// One node of a test cluster: a core, its disk, and a state machine that remembers what it applied.
struct TestNode {
    let id: NodeID
    let settings: RaftConfiguration
    /// The configuration as of the last applied entry, or else the cluster's initial one.
    private(set) var configuration: LoggedConfiguration
    private(set) var core: RaftCore
    var disk: TestDisk
    private(set) var applied: [Entry] = []
    private(set) var isRunning = true
    var isPersistManual = false
    /// Whether committed entries are held back instead of applied.
    var isApplyHeld = false
    private var held: [CommittedRange] = []
    /// All events that the core has reported, across restarts; the next lists do the same for its outcomes.
    private(set) var events: [Event] = []
    private(set) var proposals: [ProposalOutcome] = []
    private(set) var reads: [ReadOutcome] = []
    private(set) var transfers: [TransferOutcome] = []
    private(set) var memberships: [MembershipOutcome] = []
    private(set) var loads = 0
    /// The snapshots that the core has asked to fetch from another node.
    private(set) var fetches: [SnapshotFetch] = []
    /// The downloaded snapshots; `fallback` is the state that a crash during an install reverts to.
    private var fetched: [LogPosition: [Entry]] = [:]
    private var fallback: (applied: [Entry], configuration: LoggedConfiguration)?
    private let bootstrapConfiguration: LoggedConfiguration
    /// The applied index that survives a crash, which is never ahead of the durable log (rule 29).
    private var persisted: LogIndex = 0
    private(set) var halt: FatalViolation?
    private var deferred: [DeferredEnvelope] = []
    private var outbox: [Envelope] = []
    private var seed: UInt64

    init(
        _ settings: RaftConfiguration,
        configuration: Configuration,
        hardState: HardState = HardState(),
        entries: [Entry] = [],
        seed: UInt64
    ) throws {
        id = settings.id
        self.settings = settings
        bootstrapConfiguration = LoggedConfiguration(index: 0, configuration: configuration)
        self.configuration = bootstrapConfiguration
        self.seed = seed
        disk = TestDisk(hardState: hardState, snapshot: .zero, entries: entries)
        let restored = RestoredState(
            configuration: configuration,
            hardState: hardState,
            entries: entries
        )
        core = try RaftCore(settings, restoring: restored, seed: seed)
    }

    var status: Status { core.status }

    /// The term of each entry in the core's log.
    var terms: [UInt64] {
        var result: [UInt64] = []
        var index: LogIndex = 1
        if status.snapshot.index > 0 { index = status.snapshot.index.next }
        while let term = core.term(at: index) {
            result.append(term.rawValue)
            index = index.next
        }
        return result
    }

    /// Steps the inputs, and carries out the effects until they produce no further input.
    mutating func run(_ inputs: [Input]) {
        guard isRunning else { return }
        var queue = inputs
        while !queue.isEmpty {
            var effects = Effects()
            do {
                try core.run(queue, into: &effects)
            } catch {
                isRunning = false
            }
            queue = act(on: effects)
            guard fallback == nil, let last = applied.last?.index else { continue }
            persisted = max(persisted, min(last, core.durableIndex))
        }
    }

    /// Completes up to `count` pending writes, in order.
    mutating func persist(_ count: Int = .max) {
        var left = count
        while left > 0, isRunning, let ticket = disk.completeOldest() {
            left -= 1
            if disk.installed.last?.index == applied.last?.index { fallback = nil }
            for message in deferred where message.ticket <= ticket {
                outbox.append(message.envelope)
            }
            deferred.removeAll { $0.ticket <= ticket }
            run([.storageDone(ticket)])
        }
    }

    mutating func failPersist() {
        guard let batch = disk.waiting.first else { return }
        run([.storageFailed(batch.ticket)])
    }

    /// Drops the log up to an index that was applied.
    mutating func compact(through index: LogIndex) {
        guard isRunning else { return }
        let through = min(index, status.appliedIndex, status.durableIndex)
        guard through > disk.snapshot.index, disk.waiting.isEmpty else { return }
        disk.compact(through: through)
        run([.compacted(through: through)])
    }

    mutating func takeFetches() -> [SnapshotFetch] {
        defer { fetches = [] }
        return fetches
    }

    /// Reports to the core that a snapshot has been completely downloaded.
    mutating func fetched(_ position: LogPosition, _ state: [Entry]) {
        fetched[position] = state
        run([.snapshotFetched(position)])
    }

    mutating func takeOutbox() -> [Envelope] {
        defer { outbox = [] }
        return outbox
    }

    mutating func crash() {
        isRunning = false
        disk.loseWaiting()
        deferred = []
        outbox = []
        fetches = []
        fetched = [:]
        held = []
        if let fallback { (applied, configuration) = fallback }
        fallback = nil
        applied.removeAll { $0.index > max(persisted, disk.snapshot.index) }
        guard configuration.index > max(persisted, disk.snapshot.index) else { return }
        configuration = bootstrapConfiguration
        activateConfigurations(in: applied)
    }

    /// Restarts the node from its durable state.
    mutating func restart() throws {
        crash()
        seed &+= 1
        let restored = RestoredState(
            hardState: disk.hardState,
            snapshot: disk.snapshot,
            configuration: configuration,
            laterConfigurations: [],
            termRuns: [],
            lastIndex: disk.lastIndex,
            tail: disk.entries,
            appliedIndex: applied.last?.index ?? 0
        )
        core = try RaftCore(settings, restoring: restored, seed: seed)
        halt = nil
        isRunning = true
    }

    private mutating func act(on effects: Effects) -> [Input] {
        outbox += effects.send
        deferred += effects.sendAfter
        events += effects.events
        proposals += effects.proposalOutcomes
        reads += effects.readOutcomes
        transfers += effects.transferOutcomes
        memberships += effects.membershipOutcomes
        loads += effects.load.count
        fetches += effects.fetches
        halt = effects.halt ?? halt
        for batch in effects.persist { beginInstall(batch.install) }
        disk.enqueue(effects.persist)
        var following: [Input] = effects.load.map { .entriesLoaded(load($0)) }
        for peer in effects.takeSnapshots {
            guard let last = applied.last else { continue }
            following.append(
                .snapshotTaken(
                    SnapshotTaken(peer: peer, last: last.position, configuration: configuration)
                )
            )
        }
        held += effects.apply
        for range in isApplyHeld ? [] : takeHeld() {
            let entries = range.entries.isEmpty ? read(range.first, range.last) : range.entries
            precondition(entries.first?.index == range.first && entries.last?.index == range.last)
            applied += entries
            activateConfigurations(in: entries)
            following.append(.applied(through: range.last))
        }
        if !isPersistManual {
            while let ticket = disk.completeOldest() { following.append(.storageDone(ticket)) }
            fallback = nil
            // All writes are durable now, so the deferred messages can be sent.
            outbox += deferred.map(\.envelope)
            deferred = []
        }
        return following
    }

    private mutating func activateConfigurations(in entries: [Entry]) {
        for entry in entries where entry.kind == .configuration {
            guard let found = try? Configuration(payload: entry.payload) else { continue }
            configuration = LoggedConfiguration(index: entry.index, configuration: found)
        }
    }

    private mutating func takeHeld() -> [CommittedRange] {
        defer { held = [] }
        return held
    }

    /// Applies the entries that were held back, and stops holding entries back.
    mutating func releaseApply() {
        isApplyHeld = false
        for range in takeHeld() {
            applied += range.entries
            run([.applied(through: range.last)])
        }
    }

    private mutating func beginInstall(_ install: SnapshotInstall?) {
        guard let install, let state = fetched[install.last] else { return }
        fallback = fallback ?? (applied, configuration)
        applied = state
        configuration = install.configuration
        fetched = [:]
    }

    private func load(_ request: LoadRequest) -> LoadedEntries {
        var entries: [Entry] = []
        var bytes = 0
        for entry in read(request.from, request.through) {
            bytes += entry.payload.count
            if !entries.isEmpty, bytes > request.payloadBytesMax { break }
            entries.append(entry)
        }
        return LoadedEntries(peer: request.peer, from: request.from, entries: entries)
    }

    private func read(_ low: LogIndex, _ high: LogIndex) -> [Entry] {
        (low...high).compactMap { disk.entry(at: $0) }
    }
}
