import AgentCore
package import Ledger
package import NIOCore
package import NodeInterface
package import Replica

/// Reads on a store's agent, from its mirror of the ledger and its own pending changes.
extension TillNode {
    package func items(
        _ skus: [SKU],
        consistency: Consistency,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<Stamped<[ItemView?]>, ReadFailure>) -> Void
    ) {
        let location = tillService.location
        read(consistency, completion) { tillService throws(AgentStopped) in
            var views: [ItemView?] = []
            for sku in skus {
                guard let stock = try await tillService.stock(sku) else {
                    views.append(nil)
                    continue
                }
                views.append(ItemView(stock, at: location, try await tillService.offer(sku)))
            }
            return views
        }
    }

    /// Always returns nil, because an agent has no in-memory view.
    package func itemsInView(_ skus: [SKU]) -> Stamped<[ItemView?]>? { nil }

    package func find<Row>(
        _ lookup: Lookup<Row>,
        consistency: Consistency,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<Stamped<Row?>, ReadFailure>) -> Void
    ) {
        switch lookup.name {
        case .reservation(let id):
            read(consistency, completion) { tillService throws(AgentStopped) in
                try await tillService.pickUp(id) as? Row
            }
        case .sale(let id):
            read(consistency, completion) { tillService throws(AgentStopped) in
                try await tillService.sale(id) as? Row
            }
        case .transfer(let id):
            read(consistency, completion) { tillService throws(AgentStopped) in
                try await tillService.transfer(id) as? Row
            }
        case .offer(let sku, tillService.location):
            read(consistency, completion) { tillService throws(AgentStopped) in
                try await tillService.offer(sku) as? Row
            }
        case .levels(let names):
            read(consistency) { (result: Result<Stamped<[LevelLookupResult]?>, ReadFailure>) in
                completion(
                    result.flatMap { read in
                        guard let levels = read.value else { return .failure(.noQuorum) }
                        return .success(Stamped(value: levels as? Row, stamp: read.stamp))
                    }
                )
            } _: { tillService throws(AgentStopped) in
                var levels: [LevelLookupResult] = []
                for (sku, location) in names {
                    let stock = try await tillService.stock(sku)
                    // For another location, the agent can only report that the item doesn't exist.
                    guard stock == nil || location == tillService.location else { return nil }
                    levels.append(stock.map { .level(StockLevel(of: $0)) } ?? .noItem)
                }
                return levels
            }
        case .items(let skus):
            read(consistency, completion) { tillService throws(AgentStopped) in
                var items: [Item] = []
                for sku in skus {
                    if let stock = try await tillService.stock(sku) { items.append(stock.item) }
                }
                return items as? Row
            }
        // The agent knows no other location, and only the id of its own.
        case .offer, .location, .orderPolicy, .settings:
            eventLoop.execute { completion(.failure(.noQuorum)) }
        }
    }

    /// Returns all purchase orders that the store expects, oldest first.
    func expectedOrders(
        completion: @escaping @Sendable (Result<Stamped<[PurchaseOrder]>, ReadFailure>) -> Void
    ) {
        read(.stale, completion) { tillService throws(AgentStopped) in
            var orders: [PurchaseOrder] = []
            while true {
                let page = try await tillService.purchaseOrders(after: orders.last?.id, limit: 100)
                if page.isEmpty { return orders.filter(\.isExpected) }
                orders += page
            }
        }
    }

    /// Runs a read on the `TillService`, or fails if the mirror can't provide the requested consistency.
    private func read<Value: Sendable>(
        _ consistency: Consistency,
        _ completion: @escaping @Sendable (Result<Stamped<Value>, ReadFailure>) -> Void,
        _ body: @escaping @Sendable (any TillService) async throws(AgentStopped) -> Value
    ) {
        let isBegun = begin { [self] in
            let result = await result(consistency, body)
            complete { completion(result) }
        }
        if !isBegun { eventLoop.execute { completion(.failure(.overloaded)) } }
    }

    private func result<Value: Sendable>(
        _ consistency: Consistency,
        _ body: @Sendable (any TillService) async throws(AgentStopped) -> Value
    ) async -> Result<Stamped<Value>, ReadFailure> {
        do throws(AgentStopped) {
            let status = try await tillService.status()
            remember(status)
            guard let mirror = status.head.mirror else { return .failure(.notReady) }
            switch consistency {
            case .stale: break
            case .bounded: return .failure(.tooStale(staleness: nil))
            case .session(let position) where position <= mirror.position: break
            case .session: return .failure(.sessionAhead(applied: mirror.position))
            case .linearizable: return .failure(.noQuorum)
            }
            let stamp = ReadStamp(
                position: mirror.position,
                staleness: nil,
                node: id,
                role: .follower
            )
            return .success(Stamped(value: try await body(tillService), stamp: stamp))
        } catch {
            return .failure(.notReady)
        }
    }

    // MARK: Cluster operations that an agent refuses

    package func administer(
        _ request: AdminRequest,
        deadline: NIODeadline,
        completion: @escaping @Sendable (AdminResult) -> Void
    ) {
        eventLoop.execute { completion(.noLeader) }
    }

    package func leaderStatus(
        deadline: NIODeadline,
        completion: @escaping @Sendable (NodeStatus?) -> Void
    ) {
        eventLoop.execute { completion(nil) }
    }

    package func digest(
        at position: Position?,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<LedgerDigest, QueryFailure>) -> Void
    ) {
        eventLoop.execute { completion(.failure(.read(.noQuorum))) }
    }
}

extension ItemView {
    /// Builds the view of an item at the agent's own location, the only one that it knows.
    fileprivate init(_ stock: AgentStock, at location: LocationID, _ offer: Offer?) {
        let place = LocationInfo(
            Location(
                id: location,
                name: location.text,
                kind: .store,
                priority: 0,
                sellsOnline: false,
                state: .active,
                version: 0
            )
        )
        self.init(
            item: stock.item,
            levels: [LocatedLevel(place: place, level: StockLevel(of: stock))],
            offers: offer.map { [LocatedOffer($0)] } ?? []
        )
    }
}
