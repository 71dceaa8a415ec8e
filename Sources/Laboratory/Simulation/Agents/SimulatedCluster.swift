import AgentCore
import Doubles
import Ledger

/// A stand-in for the cluster that applies the ledger's rules in memory, and serves agents a feed and pages.
///
/// It is a value, so that a copy serves as a backup.
struct SimulatedCluster {
    private static let base: UInt64 = 1_700_000_000_000_000

    private(set) var state = InMemoryLedgerState()
    /// The cluster's id, which changes with every restore.
    var identity = Reference(unchecked: "cluster-0")
    /// Whether entries are applied as in a cluster whose nodes all support recalls on demand.
    var usesStoreLinks = true
    /// The number of rows in a page, which is small by default so that a mirror's download takes several pages.
    var pageRows = 2
    private var time = Self.base
    private var requests = 0
    private let codec = EntryFactCodec()
    /// The instance id of the database that owns each epoch of each store.
    private(set) var owners: [EpochName: Reference] = [:]
    /// The result that the ledger reported for each fact, which must never change.
    private(set) var fates: [FactMark: FactFate] = [:]
    /// The facts that got a different result when they were submitted again.
    private(set) var changedFates: [FactMark] = []

    struct EpochName: Hashable {
        let location: LocationID
        let epoch: UInt32
    }

    static func logTime(at now: WorldTime) -> LogTime {
        LogTime(microseconds: base + now.nanoseconds / 1_000)
    }

    mutating func setTime(_ now: WorldTime) {
        time = max(time, Self.logTime(at: now).microseconds)
    }

    mutating func found(_ plan: AgentPlan, _ chance: inout Chance) {
        for index in 0..<plan.stores {
            send(
                .upsertLocation(
                    UpsertLocation(id: AgentWorld.store(index), name: "Store \(index)")
                )
            )
        }
        for index in 0..<plan.items {
            let sku = Self.sku(index)
            var edit = UpsertItem(sku: sku, title: "Item \(index)", price: 99, currency: "EUR")
            if plan.weighs, index.isMultiple(of: 2) {
                edit.measure = Measure(unit: "kg", decimals: 1)
                // A heavier hand-over may exceed the store's allotment, which only some plans allow.
                edit.tolerance = plan.corrects ? 50 : 0
            }
            send(edit.command)
            for store in 0..<plan.stores {
                let line = StockLine(
                    sku: sku,
                    location: AgentWorld.store(store),
                    quantity: Quantity(chance.number(in: 1...60))
                )
                send(.receive(Receive(lines: [line])))
            }
        }
    }

    static func sku(_ index: Int) -> SKU { SKU(unchecked: "item-\(index)") }

    /// Applies a command from a client other than an agent.
    @discardableResult
    mutating func send(_ command: Command) -> Outcome { apply(request(command)).outcome }

    /// Wraps a command in a request with a new id.
    mutating func request(_ command: Command) -> Request {
        requests += 1
        // The time keeps ids unique even after a restore has reset the counter.
        let id = RequestID(unchecked: "centre-\(requests)-\(time)")
        var request = Request(id: id, actor: Actor(unchecked: "centre"), command: command)
        request.handlesMeasured = state.hasMeasuredItems
        return request
    }

    mutating func answer(
        _ payload: ClusterCall.Payload,
        to location: LocationID
    ) -> ClusterAnswer {
        switch payload {
        case .command(let request): return .applied(apply(request), credit: nil)
        case .submit(let submission): return .applied(take(submission), credit: 1_024)
        case .page(let table, let token, let atLeast):
            guard atLeast <= state.header.position else { return .failed }
            let page = MirrorPage(table, token, rows: pageRows, of: location, in: state)
            return page.map { .page($0) } ?? .failed
        case .items(let skus, let atLeast):
            guard atLeast <= state.header.position else { return .failed }
            let first = skus.prefix(pageRows)
            let items = first.compactMap { state.itemKey($0).flatMap { state.item($0) } }
            return .items(items, ofFirst: first.count)
        case .find(let id): return usesStoreLinks ? .found(state.document(withID: id)) : .declined
        }
    }

    mutating func apply(_ request: Request) -> Answer {
        var entry = LedgerEntry.request(request, stamp: LogTime(microseconds: time))
        entry.featureVersion = usesStoreLinks ? .newest : .first
        var changes = LedgerChanges()
        let applied = LedgerRules.apply(
            entry,
            at: Position(state.header.position.rawValue + 1),
            to: &state,
            changes: &changes
        )
        guard let answer = applied.answer else {
            preconditionFailure("a request has an answer")
        }
        if case .store(let agent) = answer.outcome {
            owners[EpochName(location: agent.location, epoch: agent.epoch)] = agent.instance
        }
        if case .allotments(let epoch, _) = answer.outcome,
            case .revokeAllotment(let command) = request.command
        {
            let before = EpochName(location: command.location, epoch: epoch - 1)
            let after = EpochName(location: command.location, epoch: epoch)
            if let owner = owners[before], owners[after] == nil { owners[after] = owner }
        }
        return answer
    }

    /// Applies a submission, after recomputing its hashes as a node does.
    private mutating func take(_ submission: OutboxSubmission) -> Answer {
        let answer = apply(
            Request(
                id: submission.request,
                actor: Actor(unchecked: submission.location.text),
                command: .submitFacts(submission.command(by: codec))
            )
        )
        if case .facts(let receipt) = answer.outcome { remember(receipt, submission) }
        return answer
    }

    private mutating func remember(_ receipt: FactsReceipt, _ submission: OutboxSubmission) {
        for (index, fate) in receipt.fates.enumerated() {
            let mark = FactMark(
                location: submission.location,
                epoch: submission.epoch,
                sequence: submission.firstSequence + UInt64(index)
            )
            if let before = fates.updateValue(fate, forKey: mark), before != fate {
                changedFates.append(mark)
            }
        }
    }

    // MARK: - Feed and queries

    func key(_ sku: SKU, at location: LocationID) -> LevelKey? {
        guard let item = state.itemKey(sku), let locationKey = state.locationKey(location) else {
            return nil
        }
        return LevelKey(location: locationKey, item: item)
    }

    func agent(at location: LocationID) -> StoreAgent? {
        guard let locationKey = state.locationKey(location),
            case .agent(let agent)? = state.storeRecord(.agent(locationKey))
        else { return nil }
        return agent
    }

    /// Returns a location's feed rows from about the next `entries` journal rows, and the position that they cover.
    func rows(
        after position: Position,
        at location: LocationID,
        entries: Int
    )
        -> (rows: [FeedRow], through: Position)
    {
        var low = 0
        var high = state.journal.count
        while low < high {
            let middle = (low + high) / 2
            if state.journal[middle].position <= position {
                low = middle + 1
            } else {
                high = middle
            }
        }
        var rows: [FeedRow] = []
        var through = state.header.position
        var seen = 0
        for row in state.journal[low...] {
            if seen >= entries, row.position > through { break }
            if let found = FeedRow(row, at: location, name: name) { rows.append(found) }
            seen += 1
            if seen == entries { through = row.position }
        }
        return (rows.filter { $0.position <= through }, through)
    }

    /// Returns the position of the last log entry that concerns a location.
    func lastPosition(at location: LocationID) -> Position {
        for row in state.journal.reversed() {
            if FeedRow(row, at: location, name: name) != nil { return row.position }
        }
        return Position(0)
    }

    private func name(_ key: LevelKey) -> (sku: SKU, location: LocationID)? {
        guard let item = state.item(key.item), let locationKey = state.location(key.location) else {
            return nil
        }
        return (item.sku, locationKey.id)
    }
}
