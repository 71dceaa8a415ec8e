import AgentCore
import Doubles
import Ledger
import LedgerModel

/// A stand-in for the cluster that applies the ledger's rules in memory, and serves agents a feed and pages.
///
/// It is a value, so that a copy serves as a backup. With ``SimulatedNodes``, it decides nothing and follows their log.
struct SimulatedCluster {
    private static let base: UInt64 = 1_700_000_000_000_000

    private(set) var state = InMemoryLedgerState()
    /// The cluster's id, which changes with every restore.
    var identity = Reference(unchecked: "cluster-0")
    /// The number of rows in a page, which is small by default so that a mirror's download takes several pages.
    var pageRows = 2
    /// The model that predicts each answer, if the run has one.
    var model: NaiveLedger?
    var bug: LedgerBug?
    /// Head office's requests that wait to be sent to simulated nodes, or nil if each is applied at once.
    var unsent: [Request]?
    /// The first answer that the model didn't predict.
    private(set) var disagreement: Disagreement?
    private(set) var coverage = Coverage()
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
                // Extra weight can oversell, so plans that expect no overselling keep the default of ten percent.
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
    mutating func send(_ command: Command) {
        let request = request(command)
        if unsent == nil { _ = apply(request) } else { unsent?.append(request) }
    }

    /// Wraps a command in a request with a new id.
    mutating func request(_ command: Command) -> Request {
        requests += 1
        // The time keeps ids unique even after a restore has reset the counter.
        let id = RequestID(unchecked: "centre-\(requests)-\(time)")
        return Request(id: id, actor: Actor(unchecked: "centre"), command: command).asNodesLogIt
    }

    /// Returns the request that a node makes of an agent's call, after recomputing any hashes, or nil for a query.
    func request(for payload: ClusterCall.Payload) -> Request? {
        switch payload {
        case .command(let request): request.asNodesLogIt
        case .submit(let submission):
            Request(
                id: submission.request,
                actor: Actor(unchecked: submission.location.text),
                command: .submitFacts(submission.command(by: codec))
            ).asNodesLogIt
        case .page, .items, .find: nil
        }
    }

    /// Returns the cluster as a node sees it that has applied only a part of the log.
    func seen(with rows: InMemoryLedgerState) -> SimulatedCluster {
        var seen = self
        seen.state = rows
        return seen
    }

    mutating func answer(_ payload: ClusterCall.Payload, to location: LocationID) -> ClusterAnswer {
        if let request = request(for: payload) { return ClusterAnswer(apply(request)) }
        switch payload {
        case .command, .submit: return .failed
        case .page(let table, let token, let atLeast):
            guard atLeast <= state.header.position else { return .failed }
            return .page(MirrorPage(table, token, rows: pageRows, of: location, in: state))
        case .items(let skus, let atLeast):
            guard atLeast <= state.header.position else { return .failed }
            let first = skus.prefix(pageRows)
            let items = first.compactMap { state.itemKey($0).flatMap { state.item($0) } }
            return .items(items, ofFirst: first.count)
        case .find(let id): return .found(state.document(withID: id))
        }
    }

    mutating func apply(_ request: Request) -> Answer {
        var entry = LedgerEntry.request(request, stamp: LogTime(microseconds: time))
        entry.featureVersion = .newest
        guard let answer = apply(entry) else { preconditionFailure("a request has an answer") }
        return answer
    }

    /// Takes the next position, whose entry is nil if it is one of Raft's own.
    @discardableResult
    mutating func apply(_ entry: LedgerEntry?) -> Answer? {
        let position = Position(state.header.position.rawValue + 1)
        guard let entry else {
            state.header.position = position
            return nil
        }
        let read = bug?.misreading(entry) ?? entry
        var changes = LedgerChanges()
        let answer = LedgerRules.apply(read, at: position, to: &state, changes: &changes).answer
        let prediction = model?.apply(entry, at: position, beside: state)
        guard case .request(let request, _) = entry.content, let answer else { return nil }
        compare(answer, to: request, with: prediction)
        remember(answer.outcome, of: request.command)
        return answer
    }

    private mutating func compare(
        _ answer: Answer,
        to request: Request,
        with prediction: Prediction?
    ) {
        guard let model, disagreement == nil else { return }
        coverage.count(answer, to: request.command)
        coverage.countLastEntry(of: model)
        do {
            try prediction?.check(answer, to: request)
        } catch {
            disagreement = error
        }
    }

    /// Records who owns each epoch, and the result of each fact.
    private mutating func remember(_ outcome: Outcome, of command: Command) {
        switch (outcome, command) {
        case (.store(let agent), _):
            owners[EpochName(location: agent.location, epoch: agent.epoch)] = agent.instance
        case (.allotments(let epoch, _), .revokeAllotment(let command)):
            let before = EpochName(location: command.location, epoch: epoch - 1)
            let after = EpochName(location: command.location, epoch: epoch)
            if let owner = owners[before], owners[after] == nil { owners[after] = owner }
        case (.facts(let receipt), .submitFacts(let submission)):
            for (sequence, fate) in zip(submission.firstSequence..., receipt.fates) {
                let mark = FactMark(
                    location: submission.location,
                    epoch: submission.epoch,
                    sequence: sequence
                )
                if let before = fates.updateValue(fate, forKey: mark), before != fate {
                    changedFates.append(mark)
                }
            }
        default: break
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
        return (item.firstSKU, locationKey.id)
    }
}

extension Request {
    /// The request with the flags that a node sets.
    fileprivate var asNodesLogIt: Request {
        var request = self
        (request.handlesMeasured, request.movesUnchangedLines) = (true, command.replacesHold)
        return request
    }
}

extension ClusterAnswer {
    /// Wraps the ledger's answer as a node does, which gives the store credit for more facts.
    init(_ answer: Answer) {
        if case .facts = answer.outcome {
            self = .applied(answer, credit: 1_024)
        } else {
            self = .applied(answer)
        }
    }
}
