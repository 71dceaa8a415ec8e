import Ledger

/// A return or an exchange that waits for the ledger's decision.
struct OpenReturn: Sendable {
    enum Stage: Equatable, Sendable {
        /// The ledger has yet to say which sale or order the till's number means.
        case finding
        /// The ledger has yet to decide these lines, which name the locations that sold them.
        case deciding([ReturnLine])
        /// The ledger has booked the return at this position, which the mirror hasn't reached yet.
        case booked(at: Position)
    }

    let request: RequestID
    let digest: UInt64
    /// The id by which the ledger recognizes the return, unless the till chose one.
    let returnID: Reference
    var goods: ReturnGoods
    /// The refund that has one of the agent's receipt numbers, unlike a caller's own in `goods.refund`.
    var refund: Payment?
    /// For an exchange, the sale with its prices and its payment.
    var sale: Fact?
    /// The calls that sent this request, each of which gets the answer.
    var callers: [TillCall] = []
    var deadline: Milliseconds
    /// The sequence of the last fact that the ledger must have first, because it may be the sale.
    let afterSequence: UInt64
    var stage = Stage.finding
    /// The sale or order, once it is known.
    var basket: Basket?
    /// The order number that the till sent, which an order at another store may have too.
    var orderNumber: Reference?
    /// The number of commands that were sent without a definite answer, each of which may have booked the return.
    var unanswered = 0

    /// The money that is paid back, with the agent's receipt number or the caller's.
    var payment: Payment? { refund ?? goods.refund }

    /// The return as a fact, which has the refund as its payment and not in its command.
    var fact: Fact {
        var command = goods
        command.refund = nil
        return Fact(command: .returnGoods(command), payment: payment)
    }

    var items: [SKU] { goods.lines.map(\.sku) + (sale?.command.items ?? []) }
}

/// One call of a till.
struct TillCall: Sendable {
    let ticket: UInt64
    let request: TillRequest
}

/// The open returns, and the requests that wait for them because they concern the same items.
///
/// A till may send a return and then a write-off or a sale of the returned unit without waiting in between.
struct OpenReturns: Sendable {
    /// The open returns, oldest first.
    var all: [OpenReturn] = []
    /// The waiting requests in order, each with the returns that were open when it arrived.
    var queue: [(call: TillCall, behind: Set<RequestID>)] = []

    func index(of request: RequestID) -> Int? { all.firstIndex { $0.request == request } }

    /// All calls that have no answer yet.
    var callers: [TillCall] { all.flatMap(\.callers) + queue.map(\.call) }

    /// Whether a request must wait; a return never does, because the ledger orders returns.
    func delays(_ request: TillRequest, _ renames: Renames) -> Bool {
        guard !all.isEmpty, request.command.kind != .returnGoods else { return false }
        let items = Set(request.command.items.withFirstSKUs(renames))
        return all.contains { !items.isDisjoint(with: $0.items) }
            || queue.contains {
                !items.isDisjoint(with: $0.call.request.command.items.withFirstSKUs(renames))
            }
    }

    mutating func enqueue(_ call: TillCall) { queue.append((call, Set(all.map(\.request)))) }

    /// Removes and returns the oldest waiting request, if its returns have ended.
    mutating func dequeue() -> TillCall? {
        guard let first = queue.first, !all.contains(where: { first.behind.contains($0.request) })
        else { return nil }
        return queue.removeFirst().call
    }

    /// Returns the units of an item that open exchanges are going to sell.
    func exchanged(_ sku: SKU) -> Quantity {
        all.reduce(0) { sum, open in
            guard case .sell(let sell)? = open.sale?.command else { return sum }
            return sum + (sell.lines.first { $0.sku == sku }?.quantity ?? 0)
        }
    }

    /// Returns the units of an item that open returns are going to take back.
    func returned(_ sku: SKU) -> Quantity {
        all.reduce(0) { $0 + ($1.goods.lines.first { $0.sku == sku }?.quantity ?? 0) }
    }

    /// Adds the units and the refunds of the open returns of a basket, any of which may be accepted unchecked.
    func include(in found: inout FoundBasket) {
        for open in all where open.goods.origin == found.origin {
            for (index, line) in found.basket.lines.enumerated() {
                let back = open.goods.lines.first { $0.sku == line.sku }
                found.basket.lines[index].returned += back?.quantity ?? 0
            }
            found.basket.refunds.append(Refund(id: nil, payment: open.payment, version: 0))
        }
    }

    /// Whether an open exchange is going to use this sale id.
    func sells(_ id: SaleID) -> Bool {
        all.contains {
            if case .sell(let sell)? = $0.sale?.command { sell.sale == id } else { false }
        }
    }
}

extension Command {
    /// The items of a command whose result depends on the store's stock.
    fileprivate var items: [SKU] {
        switch self {
        case .sell(let command): command.lines.map(\.sku)
        case .adjust(let command): command.lines.map(\.sku)
        case .count(let command): command.lines.map(\.sku)
        case .markUnavailable(let command): command.lines.map(\.sku)
        case .writeOff(let command): command.lines.map(\.sku)
        case .shipTransfer(let command): command.lines.map(\.sku)
        default: []
        }
    }
}
