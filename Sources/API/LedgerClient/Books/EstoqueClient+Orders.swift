public import Ledger
import LedgerAPI

/// Orders and receipts by their numbers, the order policy, and the personal data of customers.
extension EstoqueClient {
    /// Finds a sale or an order by a receipt's number, a sale's id, an order's number or a reservation's id.
    ///
    /// An unknown number throws `SALE_NOT_FOUND`. With `ordersOnly`, only an order's number or a reservation's id
    /// matches, even if a sale has the same text as its id.
    public func findSale(
        _ number: Reference,
        _ consistency: ReadConsistency = .stale,
        ordersOnly: Bool = false,
        timeout: Duration? = nil
    ) async throws(EstoqueError) -> ReadResult<SaleOrOrder> {
        var query = ProtoFindSaleRequest()
        query.number = number.text
        query.ordersOnly = ordersOnly
        return try await read(query, consistency, timeout) { answer in
            switch answer.found {
            case .sale(let sale)?: Sale(sale).map(SaleOrOrder.sale)
            case .order(let order)?: Reservation(order).map(SaleOrOrder.order)
            case nil: nil
            }
        }
    }

    /// Lists the orders with a number in any spelling, or with a recipient's name or contact, by a linearizable read.
    ///
    /// Orders with that number come first, then open orders, and then closed ones. A store finds only its own orders.
    public func searchOrders(
        _ text: String,
        pageSize: Int = 100,
        pageToken: String? = nil,
        timeout: Duration? = nil
    ) async throws(EstoqueError) -> ReadResult<Page<Reservation>> {
        var query = ProtoSearchOrdersRequest()
        query.text = text
        return try await orders(query, pageSize, pageToken, timeout)
    }

    /// Lists the orders that pass a filter, by a linearizable read; even an empty page may not be the last.
    public func orders(
        _ filter: OrderFilter,
        pageSize: Int = 100,
        pageToken: String? = nil,
        timeout: Duration? = nil
    ) async throws(EstoqueError) -> ReadResult<Page<Reservation>> {
        var query = ProtoSearchOrdersRequest()
        switch filter {
        case .open: query.filter = .open
        case .atRisk: query.filter = .atRisk
        case .waiting: query.filter = .waiting
        case .toSend: query.filter = .toSend
        case .due: query.filter = .due
        case .owed: query.filter = .owed
        }
        return try await orders(query, pageSize, pageToken, timeout)
    }

    private func orders(
        _ query: ProtoSearchOrdersRequest,
        _ pageSize: Int,
        _ pageToken: String?,
        _ timeout: Duration?
    ) async throws(EstoqueError) -> ReadResult<Page<Reservation>> {
        var query = query
        query.pageSize = UInt32(clamping: pageSize)
        query.pageToken = pageToken ?? ""
        let answer = try await ask(query, timeout: timeout)
        let page = Page(
            rows: try readable(answer.orders.mapAll(Reservation.init)),
            nextPageToken: answer.nextPageToken.isEmpty ? nil : answer.nextPageToken
        )
        return ReadResult(page, of: answer)
    }

    /// Books an order of another shop, or a later revision of it, even if the stock is missing.
    ///
    /// The order's `booking` says which units the stock didn't cover.
    public func bookPaidOrder(
        _ command: BookPaidOrder,
        id: RequestID = .mint()
    ) async throws(EstoqueError) -> Applied<Reservation> {
        try await reservation(.bookPaidOrder(command), id)
    }

    /// Ends an order's wait without the stores that have not answered.
    public func decideOrder(
        _ command: DecideOrder,
        id: RequestID = .mint()
    ) async throws(EstoqueError) -> Applied<Reservation> {
        try await reservation(.decideOrder(command), id)
    }

    /// Sets when unpaid orders are released, and when the recipients of closed orders are erased.
    public func setOrderPolicy(
        _ policy: OrderPolicy,
        id: RequestID = .mint(),
        timeout: Duration? = nil
    ) async throws(EstoqueError) -> Answer {
        let command = SetOrderPolicy(
            unpaidMinutes: policy.unpaidMinutes,
            recipientDays: policy.recipientDays
        )
        return try await send(.setOrderPolicy(command), id: id, timeout: timeout)
    }

    /// Returns the order policy, whose values are 0 until it is set.
    public func orderPolicy(
        _ consistency: ReadConsistency = .stale,
        timeout: Duration? = nil
    ) async throws(EstoqueError) -> ReadResult<OrderPolicy> {
        try await read(ProtoGetOrderPolicyRequest(), consistency, timeout) {
            OrderPolicy(unpaidMinutes: $0.unpaidMinutes, recipientDays: $0.recipientDays)
        }
    }

    /// Returns a customer's orders with their recipients, oldest first, by a linearizable read.
    public func orders(
        of customer: Customer,
        timeout: Duration? = nil
    ) async throws(EstoqueError) -> ReadResult<[Reservation]> {
        var query = ProtoExportCustomerRequest()
        query.customer = ProtoCustomer(customer)
        let answer = try await ask(query, timeout: timeout)
        return ReadResult(try readable(answer.orders.mapAll(Reservation.init)), of: answer)
    }

    /// Erases the recipients of a customer's orders on every node and agent, and keeps the orders.
    ///
    /// The call is safe to repeat. A repeat, including the client's own retry, doesn't list what is already erased.
    public func erase(
        _ customer: Customer,
        timeout: Duration? = nil
    ) async throws(EstoqueError) -> ErasedOrders {
        var request = ProtoEraseCustomerRequest()
        request.actor = actor.text
        request.customer = ProtoCustomer(customer)
        let answer: ProtoEraseCustomerResponse
        do throws(Failover.Failure) {
            answer = try await call(request, timeout: timeout)
        } catch {
            throw EstoqueError(error.problem, isOutcomeUnknown: error.isOutcomeUnknown)
        }
        return ErasedOrders(
            orders: try readable(answer.orders.mapAll { ReservationID($0) }),
            position: Position(answer.position)
        )
    }
}

/// The document that a customer's number stands for.
public enum SaleOrOrder: Equatable, Sendable {
    case sale(Sale)
    case order(Reservation)
}

/// Selects the orders that need someone's attention.
public enum OrderFilter: CaseIterable, Sendable {
    /// The orders with units to hand over.
    case open
    /// The open orders that may not be filled.
    case atRisk
    /// Requests, and orders whose move or cancellation waits for a store.
    case waiting
    /// Pick-ups with goods that must still be sent to the customer's store.
    case toSend
    /// The orders whose customers have yet to pay for goods that have left.
    case due
    /// The orders whose customers have yet to get money back.
    case owed
}

/// Selects the orders of one customer.
public enum Customer: Equatable, Sendable {
    /// One order, by its number or its reservation id.
    case order(Reference)
    /// All orders with this e-mail address or telephone number, ignoring case and a number's punctuation.
    case contact(String)
}

/// The result of erasing a customer.
public struct ErasedOrders: Equatable, Sendable {
    /// The orders whose recipients were erased, which is empty if none was found.
    public var orders: [ReservationID]
    /// A read at or after this position shows none of these recipients.
    public var position: Position
}

extension ProtoCustomer {
    fileprivate init(_ customer: Customer) {
        self.init()
        switch customer {
        case .order(let number): order = number.text
        case .contact(let text): contact = text
        }
    }
}
