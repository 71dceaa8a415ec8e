package import AgentCore
import Doubles
package import Ledger

/// Serves agents' calls and feeds from an in-memory ledger that runs the real rules.
package struct InMemoryCluster: Sendable {
    package private(set) var state = InMemoryLedgerState()
    private var time: UInt64 = 1_000_000_000
    private let codec = EntryFactCodec()
    private var requests = 0
    /// The version whose rules apply to the next entries.
    package var featureVersion = FeatureVersion.first

    package init() {}

    /// Applies a request as the next log entry.
    @discardableResult
    package mutating func apply(_ request: Request) -> Answer {
        time += 1_000
        var changes = LedgerChanges()
        var request = request
        request.handlesMeasured = featureVersion >= .thirdRelease
        var entry = LedgerEntry.request(request, stamp: LogTime(microseconds: time))
        entry.featureVersion = featureVersion
        let position = Position(state.header.position.rawValue + 1)
        let applied = LedgerRules.apply(entry, at: position, to: &state, changes: &changes)
        guard let answer = applied.answer else { fatalError("a request is answered") }
        return answer
    }

    /// Applies a command from a client other than an agent.
    @discardableResult
    package mutating func apply(_ command: Command) -> Outcome {
        requests += 1
        let id = RequestID(unchecked: "centre-\(requests)-\(state.header.position.rawValue)")
        return apply(Request(id: id, actor: Actor(unchecked: "admin"), command: command)).outcome
    }

    /// Advances the ledger's clock.
    package mutating func pass(_ milliseconds: UInt64) { time += milliseconds * 1_000 }

    /// Returns the cluster's answer to an agent's call.
    package mutating func answer(_ payload: ClusterCall.Payload) -> ClusterAnswer {
        switch payload {
        case .command(let request): return .applied(apply(request))
        case .submit(let submission): return .applied(apply(submission))
        case .page(let table, let token, atLeast: let position):
            precondition(position <= state.header.position)
            return .page(MirrorPage(table, token, rows: 3, of: location, in: state))
        case .items(let skus, atLeast: let position):
            guard position <= state.header.position else { return .failed }
            let items = skus.compactMap { state.itemKey($0).flatMap { state.item($0) } }
            return .items(items, ofFirst: skus.count)
        // A node of an earlier release can't find sales.
        case .find(let number):
            guard featureVersion >= .thirdRelease else { return .declined }
            let orders = state.journal.compactMap(\.reservation).filter {
                $0.orderReference == number
            }
            guard Set(orders.map(\.id)).count > 1 else { return .found(find(number)) }
            return .ambiguous(FieldViolation(field: "number", description: "names several orders"))
        }
    }

    /// Finds a sale or an order by its id, its receipt number or its order number.
    private func find(_ number: Reference) -> Document? {
        if let found = state.document(withID: number) { return found }
        for row in state.journal {
            if let sale = row.madeSale, sale.receipt?.payment?.receipt == number {
                return state.sale(sale.id).map { .sale($0) }
            }
            if let order = row.reservation,
                order.orderReference == number
                    || order.tillPayments.contains(where: { $0.receipt == number })
            {
                return state.reservation(order.id).map { .reservation($0) }
            }
        }
        return nil
    }

    /// Applies a submission, after recomputing its hashes as a node does.
    private mutating func apply(_ submission: OutboxSubmission) -> Answer {
        apply(
            Request(
                id: submission.request,
                actor: Actor(unchecked: submission.location.text),
                command: .submitFacts(submission.command(by: codec))
            )
        )
    }

    // MARK: Feed

    /// The location whose mirror pages are served, which tests set before requesting a page.
    package var location = LocationID(unchecked: "shop")

    /// Returns a location's feed rows after one position, up to and including another.
    package func feed(of location: LocationID, after: Position, through: Position) -> [FeedRow] {
        var rows: [FeedRow] = []
        for row in state.journal.reversed() {
            guard row.position > after else { break }
            guard row.position <= through else { continue }
            let reported = FeedRow(row, at: location) { key in
                guard let item = state.item(key.item), let place = state.location(key.location)
                else { return nil }
                return (item.firstSKU, place.id)
            }
            if let reported { rows.append(reported) }
        }
        return rows.reversed()
    }

    // MARK: Inspection

    /// Returns a stock level, which is all zeros if it was never written.
    package func level(_ sku: SKU, _ location: LocationID) -> StockLevel {
        guard let key = levelKey(sku, location) else { return StockLevel() }
        return state.level(key)
    }

    package func levelKey(_ sku: SKU, _ location: LocationID) -> LevelKey? {
        guard let item = state.itemKey(sku), let place = state.locationKey(location) else {
            return nil
        }
        return LevelKey(location: place, item: item)
    }

    /// Returns the ledger's record of a store's agent.
    package func agent(_ location: LocationID) -> StoreAgent? {
        guard let key = state.locationKey(location),
            case .agent(let agent)? = state.storeRecord(.agent(key))
        else { return nil }
        return agent
    }

    /// Returns the ledger's record of a store's allotment of an item.
    package func allotment(_ sku: SKU, _ location: LocationID) -> Allotment? {
        guard let key = levelKey(sku, location),
            case .allotment(let allotment)? = state.storeRecord(.allotment(key))
        else { return nil }
        return allotment
    }

    /// All open conflicts.
    package var conflicts: [Conflict] {
        StoreRecordKey.Kind.allCases.flatMap { state.storeRecords($0) }.compactMap {
            if case .conflict(let conflict) = $0.record { conflict } else { nil }
        }
    }
}
