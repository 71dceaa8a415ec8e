package import Ledger

/// The interface through which the HTTP and gRPC servers reach a store's agent.
///
/// It may be called from any thread. The thread that owns the agent's core serves all calls.
package protocol TillService: Sendable {
    var location: LocationID { get }
    var settings: AgentSettings { get }
    /// The measures of the store's items that are not sold by the piece.
    var measuredItems: Measures { get }
    /// The store's renamed items; requests may name them by any SKU, and results have the present one.
    var renames: Renames { get }

    /// Queues a till's request behind earlier ones, and reports success only once it is durable.
    ///
    /// `reply` runs once, on any thread. If it receives `AgentStopped`, the request may or may not have been applied.
    func submit(
        _ request: TillRequest,
        reply: @escaping @Sendable (Result<TillAnswer, AgentStopped>) -> Void
    )
    /// Returns an item's stock at the store, or nil if the mirror doesn't have the item.
    func stock(_ sku: SKU) async throws(AgentStopped) -> AgentStock?
    /// Searches items by words of their title, or by the beginning of their SKU.
    func items(
        matching text: String,
        limit: Int,
        groupsVariants: Bool
    ) async throws(AgentStopped) -> [AgentStock]
    /// Returns the item and the quantity that a scanned code stands for.
    func scanned(_ code: String) async throws(AgentStopped) -> ScannedItem
    /// Returns a page of the store's open reservations that `matches` accepts, in id order after `name`.
    func pickUps(
        after name: String?,
        limit: Int,
        where matches: @escaping @Sendable (Reservation) -> Bool
    ) async throws(AgentStopped) -> [Reservation]
    /// Returns a page of the open transfers from and to the store, in id order after `name`.
    func transfers(after name: String?, limit: Int) async throws(AgentStopped) -> [Transfer]
    /// Returns a page of the store's purchase orders by number, including those that a pending delivery has closed.
    func purchaseOrders(
        after id: PurchaseOrderID?,
        limit: Int
    ) async throws(AgentStopped) -> [PurchaseOrder]
    /// Returns one of the orders that ``purchaseOrders(after:limit:)`` lists.
    func purchaseOrder(_ id: PurchaseOrderID) async throws(AgentStopped) -> PurchaseOrder?
    /// Returns a sale of this store, or nil if it is another store's or too old.
    func sale(_ id: SaleID) async throws(AgentStopped) -> Sale?
    /// Returns an open reservation at this store.
    func pickUp(_ id: ReservationID) async throws(AgentStopped) -> Reservation?
    /// Returns an open transfer from or to this store.
    func transfer(_ id: TransferID) async throws(AgentStopped) -> Transfer?
    /// Returns the store's own price and attributes for an item, or nil if it has none.
    func offer(_ sku: SKU) async throws(AgentStopped) -> Offer?
    /// Finds any store's sale or an order by its number or id, in the ledger if it can be reached.
    func basket(numbered number: Reference) async throws(AgentStopped) -> BasketLookup
    /// Returns all locations, or nil if the ledger can't be reached.
    func locations() async throws(AgentStopped) -> [Location]?
    /// Returns an item's stock at all locations, or nil if the ledger can't be reached.
    func levels(of sku: SKU) async throws(AgentStopped) -> [LevelView]?
    /// Returns a page of the receipts of a day (YYMMDD), whose counters are below `before`.
    func receipts(
        of day: String,
        before: Int64?,
        limit: Int
    ) async throws(AgentStopped) -> ReceiptPage
    /// Returns the totals of the receipts of a day (YYMMDD).
    func takings(of day: String) async throws(AgentStopped) -> Takings
    /// Returns a page of the lines that are counted but not yet booked, in SKU order after `name`.
    func openCount(after name: String?, limit: Int) async throws(AgentStopped) -> [OpenCountLine]
    func status() async throws(AgentStopped) -> AgentStatus
    /// Returns the sum of the usable allotments of all items, which requires a full scan.
    func openUnits() async throws(AgentStopped) -> Quantity
}

extension TillService {
    package var renames: Renames { Renames() }

    /// Submits one request and waits for its answer.
    package func submit(_ request: TillRequest) async throws(AgentStopped) -> TillAnswer {
        let result = await withCheckedContinuation { waiter in
            submit(request) { waiter.resume(returning: $0) }
        }
        return try result.get()
    }
}

/// The error that calls get after the agent has stopped.
package struct AgentStopped: Error, Equatable, Sendable {
    package init() {}
}
