package import AgentCore
package import Ledger
package import LedgerAPI
package import LedgerClient
import Synchronization

/// Reaches the cluster through an `EstoqueClient`, which is replaced when the agent redials.
package final class GRPCClusterConnection: ClusterConnection {
    private static let feedSilenceTimeout = Duration.seconds(30)
    private let makeClient: @Sendable () -> EstoqueClient
    private let current: Mutex<EstoqueClient>
    private let known = Mutex(KnownCluster())
    private let failure = Mutex<String?>(nil)
    private let pages: AdaptivePageSize
    private let edits: AdaptivePageSize
    private let location: LocationID
    private let timeout: Duration
    private let binding: LedgerBinding?

    /// Creates the connection for a store's agent.
    ///
    ///
    /// - Parameters:
    ///   - location: The store.
    ///   - timeout: The timeout for each call, which must be shorter than the core's `callTimeout`.
    ///   - binding: Prevents the agent from registering with any ledger but its own.
    ///   - makeClient: Creates a client with the agent's credentials, and with `usesFirstSKUs`.
    package init(
        at location: LocationID,
        timeout: Duration = .seconds(8),
        binding: LedgerBinding? = nil,
        makeClient: @escaping @Sendable () -> EstoqueClient
    ) {
        self.makeClient = makeClient
        current = Mutex(makeClient())
        self.location = location
        self.timeout = timeout
        self.binding = binding
        pages = AdaptivePageSize(64...500, timeout: timeout)
        edits = AdaptivePageSize(16...ClusterCall.itemsMax, timeout: timeout)
    }

    private var client: EstoqueClient { current.withLock { $0 } }

    package var lastFailure: String? { failure.withLock { $0 } }

    package func close() async { await client.close() }

    /// Forwards a till's request that only the cluster can answer, over the agent's own connection.
    package func send(
        _ request: Request,
        timeout: Duration
    ) async throws(EstoqueError) -> Answer {
        try await client.send(request, timeout: timeout)
    }

    /// Fetches the access grants that apply to this store.
    package func access() async throws(EstoqueError) -> StoreGrants {
        try await client.storeAccess(at: location, timeout: timeout)
    }

    /// Fetches the store's catalogue entry, with the ledger's time zone if it has none of its own.
    package func shop() async throws(EstoqueError) -> Location {
        var shop = try await client.location(location, timeout: timeout).value
        if shop.timeZone.isEmpty {
            shop.timeZone = try await client.settingsIfServed(.stale, timeout: timeout).timeZone
        }
        return shop
    }

    /// Returns the store's count lists as of a position, or nil if the cluster doesn't give them in time.
    package func countLists(including position: Position) async -> [CountList]? {
        try? await client.countLists(at: location, minPosition: position, timeout: timeout).value
    }

    package func locations() async -> [Location]? {
        try? await PageRequest(timeout: timeout).allRows { try await client.locations($0) }
    }

    package func levels(of sku: SKU) async -> [LevelView]? {
        try? await client.item(sku, timeout: timeout).value.levels
    }

    /// Returns the cluster's id, from the cache or else from the leader.
    package func find() async throws -> Reference? {
        let (id, doubts) = known.withLock { ($0.id, $0.doubts) }
        if let id { return id }
        let found: Reference?
        do {
            let status = try await client.leaderStatus(timeout: timeout)
            try binding?.check(status.ledgerID)
            found = Reference(status.clusterID)
        } catch {
            failure.withLock { $0 = "\(error)" }
            throw error
        }
        known.withLock { $0.learn(found, requestedAt: doubts) }
        return found
    }

    /// Sends a call to the cluster, and returns its answer or `.failed`.
    package func answer(_ call: ClusterCall) async -> ClusterAnswer {
        // A ledger accepts facts only from a registered agent, so checking the binding here covers all writes.
        if binding != nil, case .command(let request) = call.payload,
            case .registerStore = request.command
        {
            known.withLock { $0.doubt() }
            do { _ = try await find() } catch { return .failed }
        }
        do throws(EstoqueError) {
            let answer = try await perform(call.payload)
            note(nil)
            return answer
        } catch {
            known.withLock { $0.doubt() }
            note(error.refused == nil ? error : nil)
            if let refused = error.refused { return .applied(refused) }
            guard case .command(let request) = call.payload, request.command.kind == .returnGoods
            else { return .failed }
            return error.isOutcomeUnknown ? .failed : .declined
        }
    }

    private func note(_ error: EstoqueError?) { failure.withLock { $0 = error?.description } }

    private func perform(_ payload: ClusterCall.Payload) async throws(EstoqueError) -> ClusterAnswer
    {
        switch payload {
        case .command(let request): .applied(try await client.send(request, timeout: timeout))
        case .submit(let submission): try await submit(submission)
        case .page(let table, let token, atLeast: let position):
            .page(try await page(table, token, position))
        case .items(let skus, atLeast: let position): try await items(skus, position)
        case .find(let number): try await findSale(number)
        }
    }

    private func findSale(_ number: Reference) async throws(EstoqueError) -> ClusterAnswer {
        do throws(EstoqueError) {
            switch try await client.findSale(number, .linearizable, timeout: timeout).value {
            case .sale(let sale): return .found(.sale(sale))
            case .order(let order): return .found(.reservation(order))
            }
        } catch {
            // The number is well-formed, so the ledger's only objection can be that it names several.
            if let violation = error.problem.violations.first { return .ambiguous(violation) }
            guard error.reason == .saleNotFound else { throw error }
            return .found(nil)
        }
    }

    private func submit(
        _ submission: OutboxSubmission
    ) async throws(EstoqueError) -> ClusterAnswer {
        var facts = FactSubmission(
            location: submission.location,
            epoch: submission.epoch,
            firstSequence: submission.firstSequence,
            previousHash: submission.previousHash,
            facts: submission.facts.map(\.written),
            completeThrough: submission.completeThrough
        )
        facts.reviewedOrders = submission.reviewedOrders
        facts.reviewedThrough = submission.reviewedThrough
        facts.sourceHealth = submission.sourceHealth
        let taken = try await client.submitFacts(
            facts,
            id: submission.request,
            timeout: timeout
        )
        let answer = Answer(
            position: taken.position,
            logTime: taken.logTime,
            outcome: .facts(taken.value.receipt),
            replayed: taken.isReplay
        )
        return .applied(answer, credit: taken.value.credit)
    }

    private func items(
        _ skus: [SKU],
        _ position: Position
    ) async throws(EstoqueError) -> ClusterAnswer {
        let consistency = ReadConsistency.session(minPosition: position)
        return try await edits.call { rows throws(EstoqueError) in
            let first = Array(skus.prefix(rows))
            let items = try await client.items(first, consistency, timeout: timeout).value
            return (.items(items, ofFirst: first.count), isFull: first.count == rows)
        }
    }

    private func page(
        _ table: MirrorTable,
        _ token: String?,
        _ position: Position
    ) async throws(EstoqueError) -> MirrorPage {
        try await pages.call { rows throws(EstoqueError) in
            let request = PageRequest(
                size: rows,
                token: token,
                minPosition: position,
                timeout: timeout
            )
            let found = try await page(table, request)
            return (found, isFull: found.nextToken != nil)
        }
    }

    private func page(
        _ table: MirrorTable,
        _ page: PageRequest
    ) async throws(EstoqueError) -> MirrorPage {
        switch table {
        case .items:
            let found = try await client.searchItems(includeArchived: true, page: page)
            return Self.page(found) { .items($0) }
        case .offers: return Self.page(try await client.offers(at: location, page)) { .offers($0) }
        case .levels: return Self.page(try await client.levels(at: location, page)) { .levels($0) }
        case .allotments:
            return Self.page(try await client.allotments(at: location, page)) { .allotments($0) }
        case .reservations:
            let found = try await client.openReservations(at: location, page)
            return Self.page(found) { .reservations($0) }
        case .transfers:
            let found = try await client.openTransfers(at: location, page)
            return Self.page(found) { .transfers($0) }
        case .purchaseOrders: return try await purchaseOrders(page)
        }
    }

    /// Reads a page of the expected orders; the list is linearizable, so it includes the page's `minPosition`.
    private func purchaseOrders(_ page: PageRequest) async throws(EstoqueError) -> MirrorPage {
        var query = ProtoListPurchaseOrdersRequest()
        query.filter = .expected
        query.locationID = location.text
        query.page.size = UInt32(clamping: page.size ?? 0)
        query.page.token = page.token ?? ""
        let answer = try await client.ask(query, timeout: page.timeout)
        return MirrorPage(
            position: Position(answer.stamp.position),
            rows: .purchaseOrders(answer.orders.compactMap { PurchaseOrder($0) }),
            nextToken: answer.nextPageToken.isEmpty ? nil : answer.nextPageToken
        )
    }

    private static func page<Row: Sendable>(
        _ found: ReadResult<Page<Row>>,
        _ rows: ([Row]) -> MirrorPage.Rows
    ) -> MirrorPage {
        MirrorPage(
            position: found.position,
            rows: rows(found.value.rows),
            nextToken: found.value.nextPageToken
        )
    }

    /// Follows the location's changes, and resumes at another node if one is lost, because positions are the same on
    /// all.
    ///
    /// The feed ends when no node has sent anything for `feedSilenceTimeout`.
    package func follow(
        after position: Position,
        onChanges: @escaping @Sendable ([FeedRow], Position) -> Bool
    ) async -> FeedLoss {
        let feed = Mutex(Feed(through: position))
        while !Task.isCancelled {
            do throws(EstoqueError) {
                let through = feed.withLock { $0.through }
                let stream = known.withLock { $0.newStream() }
                defer { known.withLock { $0.ended(stream) } }
                try await client.follow(after: through, of: location) {
                    [self] entries, through in
                    known.withLock { $0.noteReceived(on: stream) }
                    let goesOn = onChanges(
                        entries.compactMap { FeedRow($0, at: location) },
                        through
                    )
                    feed.withLock { $0 = Feed(through: through, isWanted: goesOn) }
                    return goesOn
                }
            } catch {
                // The agent was offline for longer than the journal's retention, so it must download its mirror again.
                if error.code == .outOfRange { return .compacted }
            }
            let reached = feed.withLock { $0 }
            guard reached.isWanted, reached.lastSeenAt + Self.feedSilenceTimeout > .now else {
                break
            }
            // Jitter spreads out the agents that lost the same node. A cancelled sleep ends the loop.
            try? await Task.sleep(for: .seconds(1) * Double.random(in: 0...1))
        }
        return .broken
    }

    /// The progress of a feed.
    private struct Feed {
        var through: Position
        var lastSeenAt = ContinuousClock.now
        var isWanted = true
    }

    /// Replaces the client with a new one, which fails the old client's calls in flight.
    package func redial() async {
        let new = makeClient()
        let old = current.withLock { current in
            defer { current = new }
            return current
        }
        await old.close()
    }
}

extension OutboxRow {
    /// The fact as the client sends it.
    var written: WrittenFact {
        WrittenFact(
            claimedTime: claimedTime,
            kind: fact.kind,
            version: fact.version,
            payload: fact.bytes
        )
    }
}
