import AgentCore
import HTTPCommon
import HTTPSupport
import Ledger

/// Parses the JSON bodies of a till's writes.
enum TillBody {
    /// Parses and validates a body into a `TillRequest`; the error names every field that breaks a limit.
    static func request(
        _ write: ShopWrite,
        _ value: BodyValue,
        id: RequestID,
        at location: LocationID
    ) throws(HTTPProblem) -> TillRequest {
        let body = try ShopBody(write, value, at: location)
        var request = TillRequest(id: id, command: try body.command(write))
        if [.sell, .fulfill].contains(request.command.kind) { request.prices = try body.prices() }
        request.totals = try body.totals(of: request.command)
        if write == .count {
            request.countsAgainstBook = try body.countsAgainstBook()
            request.damaged = try body.damaged()
        }
        request.payment = try payment(body.members)
        request.isInHand = try body.members.flag("inHand")
        if let word = try body.members.text(ifAny: "step") {
            request.countStep = ["PART": .part, "BOOK": .book, "DISCARD": .discard][word]
            guard request.countStep != nil, !request.countsAgainstBook else {
                throw .invalid(
                    "step",
                    "must be PART, BOOK or DISCARD, and requires a book value in each line"
                )
            }
        }
        try Request(id: id, actor: Actor(unchecked: location.text), command: request.command)
            .check()
        return request
    }

    /// Parses `{"return":…,"sale":…}`, whose members are the bodies of a return and of a sale.
    static func exchange(
        _ value: BodyValue,
        id: RequestID,
        at location: LocationID
    ) throws(HTTPProblem) -> TillRequest {
        let members = try BodyMembers(value, allowing: ["return", "sale"])
        func part(_ name: String, _ write: ShopWrite) throws(HTTPProblem) -> TillRequest {
            guard let body = members.value(name), case .object = body else {
                throw members.problem(name, "is required, as an object")
            }
            return try request(write, body, id: id, at: location)
        }
        let returned = try part("return", .returnGoods)
        var sale = try part("sale", .sale)
        guard case .returnGoods(let goods) = returned.command, let refund = returned.payment,
            sale.payment != nil
        else { throw .invalid("payment", "is required in both the return and the sale") }
        sale.exchanged = ExchangedGoods(goods: goods, refund: refund)
        return sale
    }

    /// Parses `{"lines":[…],"closes":…,"inHand":…}`, a delivery against a purchase order.
    static func delivery(
        _ value: BodyValue,
        of order: PurchaseOrderID,
        id: RequestID,
        at location: LocationID
    ) throws(HTTPProblem) -> TillRequest {
        let members = try BodyMembers(value, allowing: ["lines", "closes", "inHand"])
        let command = Command.receivePurchase(try ReceivePurchase(members, of: order, at: location))
        try Request(id: id, actor: Actor(unchecked: location.text), command: command).check()
        var request = TillRequest(id: id, command: command)
        request.isInHand = try members.flag("inHand")
        return request
    }

    /// Converts a date like `2026-12-25` to the form in receipt numbers, `261225`.
    static func day(_ text: String, _ field: String) throws(HTTPProblem) -> String {
        let parts = text.split(separator: "-", omittingEmptySubsequences: false)
        guard parts.map(\.utf8.count) == [4, 2, 2], !text.contains("+"),
            zip(parts, [1970...9999, 1...12, 1...31]).allSatisfy({ $1.contains(Int($0) ?? 0) })
        else { throw .invalid(field, "must be a date, as YYYY-MM-DD") }
        return String(parts.joined().dropFirst(2))
    }

    private static func payment(_ body: BodyMembers) throws(HTTPProblem) -> Payment? {
        guard
            let members = try body.object(
                ifAny: "payment",
                allowing: ["day", "currency", "tenders", "change", "discounts"]
            )
        else { return nil }
        let day = try day(members.text("day"), "payment.day")
        return try members.payment(receipt: Reference(unchecked: day))
    }
}

extension ShopBody {
    /// Returns the amounts that a scale printed, by the index of the line.
    func totals(of command: Command) throws(HTTPProblem) -> [Int: Int64] {
        guard [.sell, .fulfill].contains(command.kind) else { return [:] }
        var totals: [Int: Int64] = [:]
        for (index, line) in try lines(saleMembers, isOptional: true).enumerated() {
            guard let total = try line.integer(ifAny: "total") else { continue }
            guard command.kind == .sell else {
                throw line.problem(
                    "total",
                    "is only for a sale, because an order has agreed prices"
                )
            }
            guard total >= 0 else { throw line.problem("total", "must not be negative") }
            totals[index] = total
        }
        return totals
    }

    /// Returns the prices of the lines for which the till sent one.
    func prices() throws(HTTPProblem) -> [ItemPrice] {
        var prices: [ItemPrice] = []
        for line in try lines(saleMembers, isOptional: true) {
            guard let price = try line.price() else { continue }
            let sku: SKU = try line.identifier("sku")
            guard !prices.contains(where: { $0.sku == sku && $0.price != price }) else {
                throw line.problem("price", "must be the same for all lines of an item")
            }
            prices.append(ItemPrice(sku: sku, price: price))
        }
        return prices
    }
}
