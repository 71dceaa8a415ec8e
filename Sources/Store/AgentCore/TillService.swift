package import Ledger

/// The interface through which the HTTP and gRPC servers reach a store's agent.
///
/// It may be called from any thread. The thread that owns the agent's core serves all calls.
package protocol TillService: Sendable {
    var location: LocationID { get }
    /// How the agent behaves.
    var settings: AgentSettings { get }

    /// Takes a till's request, behind those of earlier calls; what is told as done is durable.
    ///
    /// `reply` runs once, on any thread. Nobody knows whether a request was done that the agent has stopped on.
    func submit(
        _ request: TillRequest,
        reply: @escaping @Sendable (Result<TillAnswer, AgentStopped>) -> Void
    )
    /// What there is of an item; nil: it isn't in the copy.
    func stock(_ sku: SKU) async throws(AgentStopped) -> AgentStock?
    /// Items by words of their title, or the beginning of their SKU.
    func items(matching text: String, limit: Int) async throws(AgentStopped) -> [AgentStock]
    /// Open reservations of the store, by name after one.
    func pickUps(after name: String?, limit: Int) async throws(AgentStopped) -> [Reservation]
    /// Open transfers from and to the store, by name after one.
    func transfers(after name: String?, limit: Int) async throws(AgentStopped) -> [Transfer]
    /// A sale that was made here; nil: it is another's, or long ago.
    func sale(_ id: SaleID) async throws(AgentStopped) -> Sale?
    /// An open reservation of the store.
    func pickUp(_ id: ReservationID) async throws(AgentStopped) -> Reservation?
    /// An open transfer from or to the store.
    func transfer(_ id: TransferID) async throws(AgentStopped) -> Transfer?
    /// What is different about an item at the store; nil when nothing is.
    func offer(_ sku: SKU) async throws(AgentStopped) -> Offer?
    /// A receipt by its number, or by the name of its sale.
    func receipt(named name: SaleID) async throws(AgentStopped) -> TillReceipt?
    /// What the receipts of a day, YYMMDD, add up to.
    func takings(of day: String) async throws(AgentStopped) -> Takings
    /// What has been counted and isn't booked yet, by SKU after one.
    func openCount(after name: String?, limit: Int) async throws(AgentStopped) -> [OpenCountLine]
    /// How it stands with the agent.
    func status() async throws(AgentStopped) -> AgentStatus
    /// Units that may be sold without asking, of all items; looks at every one of them.
    func openUnits() async throws(AgentStopped) -> Quantity
}

extension TillService {
    /// For those who ask one thing at a time.
    package func submit(_ request: TillRequest) async throws(AgentStopped) -> TillAnswer {
        let result = await withCheckedContinuation { waiter in
            submit(request) { waiter.resume(returning: $0) }
        }
        return try result.get()
    }
}

/// The error that calls get after the agent has stopped.
package struct AgentStopped: Error, Equatable, Sendable {
    /// The only one of its kind.
    package init() {}
}
