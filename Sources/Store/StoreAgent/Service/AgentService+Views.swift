package import AgentCore
package import Ledger
import SQLiteSupport
import Synchronization

/// The agent's read-only queries, of which only those for baskets and other locations contact the cluster.
extension AgentService {
    /// The maximum number of rows in one answer.
    package static var rowsMax: Int { 500 }

    package func stock(_ sku: SKU) async throws(AgentStopped) -> AgentStock? {
        try await query { core throws(DatabaseError) in try core.stock(sku) }
    }

    package var measuredItems: Measures { loop.measures.withLock { $0 } }

    package var renames: Renames { loop.renames.withLock { $0 } }

    package func scanned(_ code: String) async throws(AgentStopped) -> ScannedItem {
        try await query { core throws(DatabaseError) in try core.scanned(code) }
    }

    package func items(
        matching text: String,
        limit: Int,
        groupsVariants: Bool
    ) async throws(AgentStopped) -> [AgentStock] {
        let limit = max(1, min(limit, Self.rowsMax))
        return try await scan(from: []) { core, scan throws(DatabaseError) in
            try core.findItems(matching: text, limit: limit, groupsVariants: groupsVariants, &scan)
        }
    }

    package func openUnits() async throws(AgentStopped) -> Quantity {
        try await scan(from: 0) { core, scan throws(DatabaseError) in try core.addOpenUnits(&scan) }
    }

    package func takings(of day: String) async throws(AgentStopped) -> Takings {
        try await scan(from: Takings()) { core, scan throws(DatabaseError) in
            try core.addTakings(of: day, &scan)
        }
    }

    package func receipts(
        of day: String,
        before: Int64?,
        limit: Int
    ) async throws(AgentStopped) -> ReceiptPage {
        let limit = max(1, min(limit, Self.rowsMax))
        return try await query { core throws(DatabaseError) in
            try core.receipts(of: day, before: before, limit: limit)
        }
    }

    package func pickUps(
        after name: String?,
        limit: Int,
        where matches: @escaping @Sendable (Reservation) -> Bool
    ) async throws(AgentStopped) -> [Reservation] {
        let limit = max(1, min(limit, Self.rowsMax))
        return try await scan(from: [], after: name) { core, scan throws(DatabaseError) in
            try core.findPickUps(limit: limit, where: matches, &scan)
        }
    }

    package func transfers(after name: String?, limit: Int) async throws(AgentStopped) -> [Transfer]
    {
        let limit = max(1, min(limit, Self.rowsMax))
        return try await query { core throws(DatabaseError) in
            try core.transfers(after: name, limit: limit)
        }
    }

    package func purchaseOrders(
        after id: PurchaseOrderID?,
        limit: Int
    ) async throws(AgentStopped) -> [PurchaseOrder] {
        let limit = max(1, min(limit, Self.rowsMax))
        return try await query { core throws(DatabaseError) in
            try core.purchaseOrders(after: id, limit: limit)
        }
    }

    package func purchaseOrder(_ id: PurchaseOrderID) async throws(AgentStopped) -> PurchaseOrder? {
        try await query { core throws(DatabaseError) in try core.purchaseOrder(id) }
    }

    package func sale(_ id: SaleID) async throws(AgentStopped) -> Sale? {
        try await query { core throws(DatabaseError) in try core.sale(id) }
    }

    package func pickUp(_ id: ReservationID) async throws(AgentStopped) -> Reservation? {
        try await query { core throws(DatabaseError) in try core.pickUp(id) }
    }

    package func transfer(_ id: TransferID) async throws(AgentStopped) -> Transfer? {
        try await query { core throws(DatabaseError) in try core.movedTransfer(id) }
    }

    package func offer(_ sku: SKU) async throws(AgentStopped) -> Offer? {
        try await query { core throws(DatabaseError) in try core.ownOffer(sku) }
    }

    package func basket(numbered number: Reference) async throws(AgentStopped) -> BasketLookup {
        let (own, ambiguity) = try await query { core throws(DatabaseError) in
            (try core.basket(numbered: number), try core.ambiguity(of: number))
        }
        if let ambiguity { return .ambiguous(ambiguity) }
        // Only the ledger knows whether an order at another store has the same number.
        let name = own?.orderNumber == number ? number : own?.id ?? number
        let call = ClusterCall(id: 0, payload: .find(name))
        let found = BasketLookup(own: own, ledger: try await ask { await $0.answer(call) })
        return found.withPresentSKUs(renames)
    }

    package func locations() async throws(AgentStopped) -> [Location]? {
        try await ask { await $0.locations() }
    }

    package func levels(of sku: SKU) async throws(AgentStopped) -> [LevelView]? {
        let first = renames.first(sku)
        return try await ask { await $0.levels(of: first) }
    }

    /// Reads from the cluster for a till, and returns nil if the store is offline or the answer takes too long.
    private func ask<Value: Sendable>(
        _ read: @escaping @Sendable (any ClusterConnection) async -> Value?
    ) async throws(AgentStopped) -> Value? {
        guard try await !status().isCutOff else { return nil }
        return await withTaskGroup(of: Value?.self) { [cluster, settings] group in
            group.addTask { await read(cluster) }
            group.addTask {
                try? await Task.sleep(for: .milliseconds(settings.returnWait.rawValue))
                return nil
            }
            defer { group.cancelAll() }
            return await group.next() ?? nil
        }
    }

    package func openCount(
        after name: String?,
        limit: Int
    ) async throws(AgentStopped) -> [OpenCountLine] {
        try await query { core throws(DatabaseError) in
            try core.openCount(after: name, limit: limit)
        }
    }

    package func status() async throws(AgentStopped) -> AgentStatus {
        var status = try await query { core throws(DatabaseError) in try core.status() }
        status.callFailure = cluster.lastFailure
        return status
    }
}
