package import HTTPSupport
package import Ledger

/// Parses the JSON body of a store's write into a command, for both nodes and stores' agents.
///
/// An agent knows its own location and stock, and records sale prices. A node needs the location, and a count's book
/// values, in the body, and records no sale prices.
package struct ShopBody {
    package let members: BodyMembers
    /// The agent's store, or nil on a node.
    private let store: LocationID?

    /// Wraps a body, and throws if it has a member that this write doesn't accept here.
    package init(
        _ write: ShopWrite,
        _ value: BodyValue,
        at store: LocationID? = nil
    ) throws(HTTPProblem) {
        let more = store != nil ? write.tillMembers : write.nodeMembers
        members = try BodyMembers(value, allowing: write.members.union(more))
        self.store = store
    }

    private func location() throws(HTTPProblem) -> LocationID {
        if let store { return store }
        return try members.identifier("location")
    }

    /// Builds the command, without validating it against the ledger's limits.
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
        case .receipt: .receive(try receipt())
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
            .fulfill(
                Fulfill(
                    reservation: id,
                    lines: try pickedUp(),
                    releasesRest: try members.flag("releasesRest")
                )
            )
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

    /// Parses a delivery, whose lines may have costs at a node.
    private func receipt() throws(HTTPProblem) -> Receive {
        let names: Set<String> = store == nil ? ["sku", "quantity", "cost"] : ["sku", "quantity"]
        return Receive(
            lines: try stockLines(names),
            document: try document(),
            really: try members.flag("really"),
            costs: try lines(names).map { line throws(HTTPProblem) in try line.price("cost") }
        )
    }

    package var saleMembers: Set<String> {
        store == nil ? ["sku", "quantity"] : ["sku", "quantity", "price", "total"]
    }

    /// Parses lines of the form `{"sku":…,"quantity":…}`, which have no location.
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

    /// Parses lines like `itemLines`, and gives each the request's location.
    private func stockLines(
        _ names: Set<String> = ["sku", "quantity"]
    ) throws(HTTPProblem) -> [StockLine] {
        let location = try self.location()
        return try itemLines(names).map {
            StockLine(sku: $0.sku, location: location, quantity: $0.quantity)
        }
    }

    /// Parses a pickup's lines; an empty list hands over everything that is open, at any location.
    private func pickedUp() throws(HTTPProblem) -> [StockLine] {
        guard try itemLines(saleMembers, isOptional: true).isEmpty else {
            return try stockLines(saleMembers)
        }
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
            document: try document(),
            returnID: try members.identifier(ifAny: "returnId"),
            refund: try members.payment(ifAny: "refund")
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

    /// Returns the number of damaged units for each count line that has a `damaged` member.
    package func damaged() throws(HTTPProblem) -> [ItemLine] {
        var damaged: [ItemLine] = []
        for line in try lines(countMembers) {
            guard let units = try line.integer(ifAny: "damaged") else { continue }
            guard units >= 0, units <= min(try line.integer("counted"), LedgerLimits.quantityMax)
            else {
                throw line.problem(
                    "damaged",
                    "must be between 0 and counted, which includes the damaged units"
                )
            }
            damaged.append(ItemLine(sku: try line.identifier("sku"), quantity: units))
        }
        return damaged
    }

    /// Returns true if no line has a `book` value, in which case the agent's own stock is the baseline.
    package func countsAgainstBook() throws(HTTPProblem) -> Bool {
        let lines = try lines(countMembers)
        let withBook = lines.count { $0.value("book") != nil }
        guard withBook == 0 || withBook == lines.count else {
            throw members.problem("lines", "must either all have a book value or all omit it")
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

    /// Parses a price change; `price` is required, and `null` removes the store's own price.
    private func offer() throws(HTTPProblem) -> SetOffer {
        guard members.has("price") else { throw members.problem("price", "is required") }
        return SetOffer(
            sku: try members.identifier("sku"),
            location: try location(),
            price: try members.price(),
            fields: .price,
            expectedVersion: try members.expectedVersion()
        )
    }

    /// Parses `{"transfer":…,"from":…,"to":…,"lines":[…]}`, a new transfer that isn't shipped yet.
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
