import AgentCore
import HTTPCommon
import HTTPSupport
import Ledger

/// Parses the JSON bodies of a till's writes.
enum TillBody {
    /// Parses and validates a body into a `TillRequest`; the error names every field that breaks a limit.
    static func request(
        _ form: RequestBody<Command>,
        _ value: BodyValue,
        about subject: String = "",
        id: RequestID,
        at location: LocationID
    ) throws(HTTPProblem) -> TillRequest {
        let request = try BodyMembers.parse(value, about: subject, at: location) { body in
            var request = TillRequest(id: id, command: form.read(body))
            request.readTillMembers(body)
            return request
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
        let parts = try BodyMembers.parse(value) {
            ["return": $0.value("return"), "sale": $0.value("sale")]
        }
        func part(_ name: String, _ form: RequestBody<Command>) throws(HTTPProblem) -> TillRequest {
            guard let body = parts[name] ?? nil, case .object = body else {
                throw .invalid(name, "is required, as an object")
            }
            return try request(form, body, id: id, at: location)
        }
        let returned = try part("return", .returnGoods)
        var sale = try part("sale", .sale)
        guard case .returnGoods(let goods) = returned.command, let refund = returned.payment,
            sale.payment != nil
        else { throw .invalid("payment", "is required in both the return and the sale") }
        sale.exchanged = ExchangedGoods(goods: goods, refund: refund)
        return sale
    }

    /// Converts a date like `2026-12-25` to the form in receipt numbers, `261225`.
    static func day(_ text: String, _ field: String) throws(HTTPProblem) -> String {
        let parts = text.split(separator: "-", omittingEmptySubsequences: false)
        guard parts.map(\.utf8.count) == [4, 2, 2], !text.contains("+"),
            zip(parts, [1970...9999, 1...12, 1...31]).allSatisfy({ $1.contains(Int($0) ?? 0) })
        else { throw .invalid(field, "must be a date, as YYYY-MM-DD") }
        return String(parts.joined().dropFirst(2))
    }
}

extension TillRequest {
    /// Reads the members that only a store's agent accepts.
    fileprivate mutating func readTillMembers(_ body: BodyMembers) {
        let kind = command.kind
        if kind == .sell || kind == .fulfill { readPrices(body.lines(isOptional: true)) }
        if kind == .count { readCount(body) }
        if kind == .sell || kind == .fulfill || kind == .returnGoods,
            let given = body.object(ifAny: "payment")
        {
            var day = "-"
            do { day = try TillBody.day(given.text("day"), "payment.day") } catch {
                body.failure = body.failure ?? error
            }
            payment = given.payment(receipt: Reference(unchecked: day))
        }
        if kind == .sell || kind == .shipTransfer || kind == .receivePurchase {
            isInHand = body.flag("inHand")
        }
    }

    /// Reads the prices that the till sent, and the amounts that a scale printed.
    private mutating func readPrices(_ lines: [BodyMembers]) {
        for (index, line) in lines.enumerated() {
            if let price = line.price(ifAny: "price"), line.failure == nil {
                let sku: SKU = line.identifier("sku")
                let differs = prices.contains { $0.sku == sku && $0.price != price }
                line.check(!differs, "price", "must be the same for all lines of an item")
                prices.append(ItemPrice(sku: sku, price: price))
            }
            guard let total = line.integer(ifAny: "total") else { continue }
            line.check(
                command.kind == .sell,
                "total",
                "is only for a sale, because an order has agreed prices"
            )
            line.check(total >= 0, "total", "must not be negative")
            totals[index] = total
        }
    }

    /// Reads a count's damaged units and its step; without `book` values, the agent's own stock is the baseline.
    private mutating func readCount(_ body: BodyMembers) {
        let lines = body.lines()
        let withBook = lines.count { $0.isSet("book") }
        countsAgainstBook = withBook == 0
        body.check(
            withBook == 0 || withBook == lines.count,
            "lines",
            "must either all have a book value or all omit it"
        )
        for (index, line) in lines.enumerated() {
            corrections[index] = line.integer(ifAny: "corrections")
            guard let units = line.integer(ifAny: "damaged") else { continue }
            let isInRange =
                units >= 0 && units <= min(line.integer("counted"), LedgerLimits.quantityMax)
            line.check(
                isInRange,
                "damaged",
                "must be between 0 and counted, which includes the damaged units"
            )
            damaged.append(ItemLine(sku: line.identifier("sku"), quantity: units))
        }
        guard let word = body.text(ifAny: "step") else { return }
        countStep = ["PART": .part, "BOOK": .book, "DISCARD": .discard][word]
        body.check(
            countStep != nil && !countsAgainstBook,
            "step",
            "must be PART, BOOK or DISCARD, and requires a book value in each line"
        )
    }
}
