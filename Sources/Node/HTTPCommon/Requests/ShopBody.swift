package import HTTPSupport
package import Ledger

/// What a body asks for, by the path that it was sent to.
///
/// A store's agent knows where it is, how much the store has and what things are sold for; a node is told the place and what
/// was on the books, and keeps no prices of sales.
package struct ShopBody {
    package let members: BodyMembers
    /// The store whose agent is asked; nil at a node.
    private let store: LocationID?

    /// A body with the members that the write knows there.
    package init(
        _ write: ShopWrite,
        _ value: BodyValue,
        at store: LocationID? = nil
    ) throws(HTTPProblem) {
        let more = store != nil ? write.tillMembers : write.hasLocation ? ["location"] : []
        members = try BodyMembers(value, allowing: write.members.union(more))
        self.store = store
    }

    private func location() throws(HTTPProblem) -> LocationID {
        if let store { return store }
        return try members.identifier("location")
    }

    /// The command that the body makes; its limits are yet to be checked.
    package func command(_ write: ShopWrite) throws(HTTPProblem) -> Command {
        switch write {
        case .sale:
            .sell(
                Sell(
                    lines: try stockLines(saleMembers),
                    document: try document(),
                    sale: try members.identifier(ifAny: "sale")
                )
            )
        case .receipt:
            .receive(
                Receive(
                    lines: try stockLines(),
                    document: try document(),
                    really: try members.flag("really")
                )
            )
        case .returnGoods: .returnGoods(try returnGoods())
        case .count:
            .count(
                Count(
                    lines: try countLines(),
                    document: try document(),
                    really: try members.flag("really")
                )
            )
        case .damage:
            .markUnavailable(
                MarkUnavailable(
                    lines: try stockLines(),
                    reason: try members.identifier(ifAny: "reason"),
                    document: try document()
                )
            )
        case .writeOff:
            .writeOff(
                WriteOff(
                    lines: try stockLines(),
                    reason: try members.identifier(ifAny: "reason"),
                    document: try document()
                )
            )
        case .adjustment:
            .adjust(
                Adjust(
                    lines: try stockLines(),
                    reason: try members.identifier(ifAny: "reason"),
                    document: try document(),
                    really: try members.flag("really")
                )
            )
        case .pickUp(let id):
            .fulfill(Fulfill(reservation: id, lines: try pickedUp()))
        case .transfer: .createTransfer(try newTransfer())
        case .ship(let id):
            .shipTransfer(
                ShipTransfer(
                    transfer: id,
                    lines: try itemLines(isOptional: true),
                    document: try document()
                )
            )
        case .arrive(let id):
            .receiveTransfer(
                ReceiveTransfer(
                    transfer: id,
                    lines: try arrivals(),
                    document: try document()
                )
            )
        case .price: .setOffer(try offer())
        }
    }

    package var saleMembers: Set<String> {
        store == nil ? ["sku", "quantity"] : ["sku", "quantity", "price"]
    }

    /// `{"sku":…,"quantity":…}`, wherever they are.
    private func itemLines(
        _ names: Set<String> = ["sku", "quantity"],
        isOptional: Bool = false
    ) throws(HTTPProblem) -> [ItemLine] {
        var lines: [ItemLine] = []
        for line in try self.lines(names, isOptional: isOptional) {
            lines.append(
                ItemLine(sku: try line.identifier("sku"), quantity: try line.integer("quantity"))
            )
        }
        return lines
    }

    /// The same, each at the store.
    private func stockLines(
        _ names: Set<String> = ["sku", "quantity"]
    ) throws(HTTPProblem) -> [StockLine] {
        let location = try self.location()
        return try itemLines(names).map {
            StockLine(sku: $0.sku, location: location, quantity: $0.quantity)
        }
    }

    /// Without lines everything that is open is handed over, wherever it is.
    private func pickedUp() throws(HTTPProblem) -> [StockLine] {
        guard try itemLines(isOptional: true).isEmpty else { return try stockLines() }
        if members.has("location") {
            throw members.problem("lines", "are required with a location")
        }
        return []
    }

    package func lines(
        _ names: Set<String>,
        isOptional: Bool = false
    ) throws(HTTPProblem) -> [BodyMembers] {
        let lines = try members.objects(ifAny: "lines", allowing: names)
        guard let lines else {
            if isOptional { return [] }
            throw members.problem("lines", "is required")
        }
        guard isOptional || !lines.isEmpty, lines.count <= LedgerLimits.factLinesMax else {
            throw members.problem("lines", "must be 1 to \(LedgerLimits.factLinesMax)")
        }
        return lines
    }

    private func returnGoods() throws(HTTPProblem) -> ReturnGoods {
        let sale: SaleID? = try members.identifier(ifAny: "sale")
        let reservation: ReservationID? = try members.identifier(ifAny: "reservation")
        let origin: ReturnGoods.Origin
        switch (sale, reservation) {
        case (let sale?, nil): origin = .sale(sale)
        case (nil, let reservation?): origin = .reservation(reservation)
        default: throw members.problem("sale", "or reservation is required, and not both")
        }
        let location = try self.location()
        var lines: [ReturnLine] = []
        for line in try self.lines(["sku", "quantity", "soldAt"]) {
            lines.append(
                ReturnLine(
                    sku: try line.identifier("sku"),
                    soldAt: try line.identifier(ifAny: "soldAt") ?? location,
                    quantity: try line.integer("quantity"),
                    location: location
                )
            )
        }
        return ReturnGoods(
            origin: origin,
            lines: lines,
            disposition: try disposition(),
            reason: try members.identifier(ifAny: "reason"),
            document: try document()
        )
    }

    private func disposition() throws(HTTPProblem) -> ReturnGoods.Disposition {
        switch try members.text(ifAny: "disposition") {
        case nil, "RESTOCK": .restock
        case "DAMAGED": .damaged
        default: throw members.problem("disposition", "must be RESTOCK or DAMAGED")
        }
    }

    private func countLines() throws(HTTPProblem) -> [CountLine] {
        var lines: [CountLine] = []
        for line in try self.lines(countMembers) {
            lines.append(
                CountLine(
                    sku: try line.identifier("sku"),
                    location: try location(),
                    counted: try line.integer("counted"),
                    book: store == nil
                        ? try line.integer("book") : try line.integer(ifAny: "book") ?? 0
                )
            )
        }
        return lines
    }

    private var countMembers: Set<String> {
        store == nil ? ["sku", "counted", "book"] : ["sku", "counted", "book", "damaged"]
    }

    /// How many of the counted units are damaged, for the lines that say so.
    package func damaged() throws(HTTPProblem) -> [ItemLine] {
        var damaged: [ItemLine] = []
        for line in try lines(countMembers) {
            guard let units = try line.integer(ifAny: "damaged") else { continue }
            guard units >= 0, units <= min(try line.integer("counted"), LedgerLimits.quantityMax)
            else {
                throw line.problem(
                    "damaged",
                    "must be 0 to counted, which includes the damaged units"
                )
            }
            damaged.append(ItemLine(sku: try line.identifier("sku"), quantity: units))
        }
        return damaged
    }

    /// Without a word of what the book was, it is what the agent has.
    package func countsAgainstBook() throws(HTTPProblem) -> Bool {
        let lines = try lines(countMembers)
        let withBook = lines.count { $0.value("book") != nil }
        guard withBook == 0 || withBook == lines.count else {
            throw members.problem("lines", "must have a book in all of them or in none")
        }
        return withBook == 0
    }

    private func arrivals() throws(HTTPProblem) -> [ArrivalLine] {
        var lines: [ArrivalLine] = []
        for line in try self.lines(["sku", "ok", "rejected", "lost"], isOptional: true) {
            lines.append(
                ArrivalLine(
                    sku: try line.identifier("sku"),
                    ok: try line.integer("ok"),
                    rejected: try line.integer(ifAny: "rejected") ?? 0,
                    lost: try line.integer(ifAny: "lost") ?? 0
                )
            )
        }
        return lines
    }

    /// `"price":null` takes the store's own price away; without the member nothing is said.
    private func offer() throws(HTTPProblem) -> SetOffer {
        guard members.has("price") else { throw members.problem("price", "is required") }
        return SetOffer(
            sku: try members.identifier("sku"),
            location: try location(),
            price: try members.price(),
            fields: .price
        )
    }

    /// `{"transfer":…,"from":…,"to":…,"lines":[…]}`; goods leave when it is shipped.
    private func newTransfer() throws(HTTPProblem) -> CreateTransfer {
        CreateTransfer(
            transfer: try members.identifier("transfer"),
            from: try members.identifier("from"),
            to: try members.identifier("to"),
            lines: try itemLines(),
            document: try document()
        )
    }

    private func document() throws(HTTPProblem) -> Reference? {
        try members.identifier(ifAny: "document")
    }
}

extension BodyMembers {
    /// `"price":{"amount":…,"currency":…}`; nil for null, or when nothing is said.
    package func price() throws(HTTPProblem) -> Money? {
        guard let price = try object(ifAny: "price", allowing: ["amount", "currency"])
        else { return nil }
        let amount = try price.integer("amount")
        guard (0...LedgerLimits.priceMax).contains(amount) else {
            throw price.problem("amount", "must be 0 to \(LedgerLimits.priceMax)")
        }
        let currency = try price.text("currency")
        guard currency.utf8.count == 3,
            currency.utf8.allSatisfy({ (UInt8(ascii: "A")...UInt8(ascii: "Z")).contains($0) })
        else { throw price.problem("currency", "must be three capital letters") }
        return Money(amount: amount, currency: currency)
    }
}
