import Bytes
import Ledger

/// The five weeks of business that precede the demo, so that the back office has something to show.
///
/// Orders vary by shop, product and weekday. Deliveries come twice a week, so popular products sometimes run out.
struct DemoHistory {
    static let days: UInt64 = 35

    /// Products that the demo's tills never sell or restock: one that doesn't sell, one that does, and one that is gone.
    private static let fondue = DemoCatalogue.Product(
        "fondue-set",
        "Fondue set, copper",
        8_900,
        from: "Loulé"
    )
    private static let apron = DemoCatalogue.Product(
        "apron",
        "Apron, striped cotton",
        2_450,
        from: "Covilhã"
    )
    private static let sardines = DemoCatalogue.Product(
        "sardines",
        "Sardines in olive oil",
        420,
        from: "Matosinhos"
    )
    /// Each shop's orders on an ordinary day.
    private static let ordersPerDay = [16, 13, 8, 6, 11]
    /// The percentage of those orders on each day of the week, starting with Thursday as the year 1970 did.
    private static let weekdays = [100, 125, 150, 55, 80, 85, 90]

    private(set) var commands: [PastCommand] = []
    /// The units that can be sold at the end.
    private(set) var stock: [DemoLevelKey: Quantity] = [:]
    private var items: [SKU: UpsertItem] = [:]
    private var random = SplitMix64(seed: 1)
    private var time: LogTime
    private var orders = 1_000

    /// Creates the history of the days before the one that includes `now`.
    init(endingBefore now: LogTime) {
        let today = now.microseconds / 86_400_000_000
        time = LogTime(microseconds: (today - Self.days) * 86_400_000_000)
        open()
        for command in DemoBuying.setup { add(command) }
        for day in today - Self.days..<today {
            let age = today - day
            time = LogTime(microseconds: day * 86_400_000_000).advanced(
                by: Milliseconds(7 * 3_600_000)
            )
            if age != Self.days, day % 7 == 0 || day % 7 == 4 { deliver() }
            if age == 5 { transfer() }
            if age == 3 { sellGoods() }
            trade(percent: Self.weekdays[Int(day % 7)])
        }
        leaveOrdersOpen()
        deliver()
        for command in DemoBuying.orders(on: CalendarDate(time)) { add(command) }
    }

    private mutating func add(_ command: Command) {
        time = time.advanced(by: Milliseconds(1_000))
        if case .upsertItem(let item) = command { items[item.sku] = item }
        commands.append(PastCommand(time: time, command: command))
    }

    private mutating func open() {
        for product in [Self.fondue, Self.apron, Self.sardines] { add(product.command) }
        for command in DemoCatalogue.commands {
            if case .receive(let delivery) = command {
                receive(delivery.lines)
            } else {
                add(command)
            }
        }
        for (shop, orders) in zip(DemoCatalogue.shops, Self.ordersPerDay) {
            let units = [(Self.fondue, orders + 4), (Self.apron, 90), (Self.sardines, 70 * orders)]
            receive(units.map { StockLine(sku: $0.sku, location: shop.id, quantity: Quantity($1)) })
        }
        for goods in DemoGoods.all {
            add(.upsertItem(goods.item))
            // Each shop gets one portion more than it keeps, which ``sellGoods()`` sells.
            receive(
                zip(DemoCatalogue.shops, goods.stock).map {
                    StockLine(sku: goods.item.sku, location: $0.id, quantity: $1 + goods.portion)
                }
            )
        }
    }

    /// Sells one portion of each of the ``DemoGoods`` in each shop.
    private mutating func sellGoods() {
        for shop in DemoCatalogue.shops {
            let lines = DemoGoods.all.map { goods in
                let price = Money(amount: goods.item.price, currency: "EUR")
                return OrderLine(
                    sku: goods.item.sku,
                    location: shop.id,
                    quantity: goods.portion,
                    price: price
                )
            }
            add(.fulfill(Fulfill(reservation: book(lines))))
        }
    }

    private mutating func receive(_ lines: [StockLine]) {
        guard !lines.isEmpty else { return }
        for line in lines { stock[line.levelKey, default: 0] += line.quantity }
        let costs = lines.map { line in
            items[line.sku].map { DemoBuying.cost(of: line.quantity, $0) }
        }
        let document = Reference(unchecked: "delivery-\(orders)")
        add(.receive(Receive(lines: lines, document: document, costs: costs)))
    }

    /// Fills each shop's shelves up to the opening stock.
    private mutating func deliver() {
        for shop in DemoCatalogue.shops {
            let lines = DemoCatalogue.products.map { product in
                let left = stock[DemoLevelKey(sku: product.sku, location: shop.id)] ?? 0
                return StockLine(
                    sku: product.sku,
                    location: shop.id,
                    quantity: DemoCatalogue.delivery - left
                )
            }
            receive(lines.filter { $0.quantity > 0 })
        }
    }

    /// Ships aprons from the warehouse that never arrive, so that a transfer is overdue.
    private mutating func transfer() {
        let (from, to) = (DemoCatalogue.shops[4].id, DemoCatalogue.shops[2].id)
        let id = TransferID(unchecked: "T-1001")
        let lines = [ItemLine(sku: Self.apron.sku, quantity: 12)]
        stock[DemoLevelKey(sku: Self.apron.sku, location: from), default: 0] -= 12
        add(.createTransfer(CreateTransfer(transfer: id, from: from, to: to, lines: lines)))
        add(.shipTransfer(ShipTransfer(transfer: id)))
    }

    /// Spreads one day's orders over eleven hours.
    private mutating func trade(percent: Int) {
        var visits: [LocationID] = []
        for (shop, orders) in zip(DemoCatalogue.shops, Self.ordersPerDay) {
            let count = orders * percent * Int.random(in: 80...120, using: &random) / 10_000
            visits += repeatElement(shop.id, count: count)
        }
        for shop in visits.shuffled(using: &random) {
            time = time.advanced(by: Milliseconds(11 * 3_600_000 / UInt64(visits.count)))
            serve(at: shop)
        }
    }

    private mutating func serve(at shop: LocationID) {
        var lines: [OrderLine] = []
        var missing: [StockLine] = []
        let chances =
            [(Self.apron, 8), (Self.sardines, 35)]
            + DemoCatalogue.products.map { ($0, 62 - Int($0.price / 110)) }
        for (product, chance) in chances where Int.random(in: 0..<100, using: &random) < chance {
            let isApron = product.sku == Self.apron.sku
            let quantity = isApron ? 1 : Quantity.random(in: 2...14, using: &random)
            let line = StockLine(sku: product.sku, location: shop, quantity: quantity)
            if stock[line.levelKey, default: 0] < quantity {
                missing.append(line)
            }
            // A customer who can't have everything takes what is left.
            let taken = min(quantity, stock[line.levelKey, default: 0])
            if taken > 0 { lines.append(product.line(taken, at: shop)) }
        }
        if !missing.isEmpty { add(.sell(Sell(lines: missing))) }
        guard let first = lines.first else { return }
        let order = book(lines)
        add(.fulfill(Fulfill(reservation: order)))
        guard Int.random(in: 0..<12, using: &random) == 0 else { return }
        stock[DemoLevelKey(sku: first.sku, location: shop), default: 0] += 1
        let back = [ReturnLine(sku: first.sku, soldAt: shop, quantity: 1)]
        add(.returnGoods(ReturnGoods(origin: .reservation(order), lines: back)))
    }

    private mutating func leaveOrdersOpen() {
        let customers = [
            (0, Recipient(name: "Inês Carvalho", contact: "ines@example.com")),
            (
                4,
                Recipient(
                    name: "Rui Mendes",
                    contact: "rui@example.com",
                    address: "Rua Nova 3, 7000-001 Évora"
                )
            ),
            (
                4,
                Recipient(
                    name: "Ada Whitlock",
                    contact: "ada@example.com",
                    address: "Rua do Mar 8, 8600-001 Lagos"
                )
            ),
        ]
        for (shop, recipient) in customers {
            _ = book([Self.apron.line(2, at: DemoCatalogue.shops[shop].id)], for: recipient)
        }
        let cheese = DemoGoods.all[0].item
        let price = Money(amount: cheese.price, currency: "EUR")
        _ = book(
            [
                OrderLine(
                    sku: cheese.sku,
                    location: DemoCatalogue.shops[0].id,
                    quantity: 500,
                    price: price
                )
            ],
            for: Recipient(name: "Marta Leal", contact: "marta@example.com")
        )
    }

    private mutating func book(
        _ lines: [OrderLine],
        for recipient: Recipient? = nil
    ) -> ReservationID {
        orders += 1
        for line in lines {
            stock[DemoLevelKey(sku: line.sku, location: line.location), default: 0] -= line.quantity
        }
        let order = BookPaidOrder(
            source: Reference(unchecked: "shop"),
            number: Reference(unchecked: "A-\(orders)"),
            lines: lines,
            payment: Reference(unchecked: "pay-\(orders)"),
            recipient: recipient
        )
        add(.bookPaidOrder(order))
        return order.reservation
    }
}

extension StockLine {
    fileprivate var levelKey: DemoLevelKey { DemoLevelKey(sku: sku, location: location) }
}

extension DemoCatalogue.Product {
    fileprivate func line(_ quantity: Quantity, at shop: LocationID) -> OrderLine {
        OrderLine(
            sku: sku,
            location: shop,
            quantity: quantity,
            price: Money(amount: price, currency: "EUR")
        )
    }
}
