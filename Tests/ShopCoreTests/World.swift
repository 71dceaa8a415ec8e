import Ledger
import ShopCore
import Testing

/// The core between a fake shop, a disk in memory, and a ledger with the real rules.
struct World {
    var ledger = InMemoryLedgerState()
    var shop = FakeShop()
    var channel: Channel
    private(set) var core: ShopSync
    private(set) var now = LogTime(microseconds: 1_800_000_000_000_000)
    var progress = ShopProgress()
    var records: [String: OrderRecord] = [:]
    /// The changes that the core hasn't been told yet.
    private var notice = LedgerNotice()
    /// Every write that reached the shop, in order.
    private(set) var writes: [ProductWrite] = []
    /// The units of each level that an offline store's agent has.
    var offlineAllotments: [LocationID: Quantity] = [:]

    /// Creates the locations north and south, and items of which the north has `stock`, and the shop shows `shown`.
    init(_ skus: [String] = ["tea", "cup"], stock: Quantity = 10, shown: Int = 10) {
        channel = Channel(
            name: Reference(unchecked: "web"),
            currency: "EUR",
            locations: [.north, .south]
        )
        core = ShopSync(channel, progress: progress, active: [], at: now)
        for id in [LocationID.north, .south, .far] {
            run(.upsertLocation(UpsertLocation(id: id, name: "Shop")))
        }
        for sku in skus {
            create(sku)
            if stock > 0 { receive(stock, sku) }
            shop.products[sku] = ShopProduct(
                sku: sku,
                stock: ShopQuantity(whole: shown),
                price: 100
            )
        }
    }

    // MARK: - The ledger

    @discardableResult
    mutating func send(_ command: Command) -> Outcome {
        let position = Position(ledger.header.position.rawValue + 1)
        var request = Request(
            id: RequestID(unchecked: "request-\(position)"),
            actor: Actor(unchecked: "test"),
            command: command
        )
        request.handlesMeasured = true
        #expect(request.validate() == [], "\(command)")
        var entry = LedgerEntry.request(request, stamp: now)
        entry.featureVersion = .fourthRelease
        let rows = ledger.journal.count
        var changes = LedgerChanges()
        let outcome = LedgerRules.apply(entry, at: position, to: &ledger, changes: &changes).answer?
            .outcome
        let moved = ledger.journal[rows...].flatMap(\.movements).compactMap {
            ledger.item($0.key.item)?.sku
        }
        notice.items.formUnion(moved)
        switch command {
        case .sell, .bookPaidOrder: notice.sold.formUnion(moved)
        case .upsertItem(let edit):
            notice.editsCatalogue = true
            notice.items.insert(edit.values.sku)
        case .renameItem: (notice.editsCatalogue, notice.concernsAllItems) = (true, true)
        default: break
        }
        if case .reservation(let order)? = outcome {
            notice.orders.insert(order.id)
            if order.state == .confirmed { notice.openOrders.insert(order.id) }
        }
        return outcome ?? .done
    }

    mutating func run(_ command: Command, at location: SourceLocation = #_sourceLocation) {
        if case .refused(let refusal) = send(command) {
            Issue.record("\(refusal)", sourceLocation: location)
        }
    }

    mutating func create(_ sku: String, price: Int64 = 100, measure: Measure = .piece) {
        var item = UpsertItem(sku: SKU(unchecked: sku), title: sku, price: price, currency: "EUR")
        item.values.measure = measure
        run(.upsertItem(item))
    }

    mutating func rename(_ sku: String, to new: String) {
        run(.renameItem(RenameItem(sku: SKU(unchecked: sku), newSKU: SKU(unchecked: new))))
    }

    mutating func receive(_ quantity: Quantity, _ sku: String, at location: LocationID = .north) {
        run(.receive(Receive(lines: [.units(quantity, sku, at: location)])))
    }

    mutating func lose(_ quantity: Quantity, of skus: some Sequence<String>) {
        let lines = skus.map { StockLine.units(-quantity, $0) }
        run(.adjust(Adjust(lines: lines, reason: Reference(unchecked: "LOST"))))
    }

    func level(_ sku: String, at location: LocationID = .north) -> StockLevel {
        guard let item = ledger.itemKey(SKU(unchecked: sku)),
            let place = ledger.locationKey(location)
        else { return StockLevel() }
        return ledger.level(LevelKey(location: place, item: item))
    }

    func order(_ number: String) -> Reservation? { ledger.reservation(.web(number)) }

    private func view(orders: [ReservationID], items: [SKU]) -> LedgerView {
        var view = LedgerView()
        for id in orders { view.orders[id] = ledger.reservation(id) }
        for sku in items {
            guard let item = ledger.itemKey(sku).flatMap(ledger.item) else { continue }
            let stock = channel.locations.map { location in
                var level = level(sku.text, at: location)
                let allotment = offlineAllotments[location]
                level.allotted += allotment ?? 0
                return (
                    location,
                    OnlineStock(level, allotment: allotment, isConnected: allotment == nil)
                )
            }
            view.items[sku] = LedgerItem(
                sku: item.sku,
                measure: item.measure,
                price: Money(amount: item.price, currency: item.currency),
                stock: Dictionary(uniqueKeysWithValues: stock)
            )
        }
        return view
    }

    // MARK: - The core

    /// Starts the core from the disk, as after a crash.
    mutating func restart() {
        let active = records.values.filter(\.isActive).sorted { $0.number < $1.number }
        core = ShopSync(channel, progress: progress, active: active, at: now)
        notice = LedgerNotice()
        notice.hasGap = true
        notice.openOrders = Set(
            records.keys.map(ReservationID.web).filter {
                ledger.reservation($0)?.state == .confirmed
            }
        )
    }

    mutating func handle(_ event: ShopSync.Event) { core.handle(event, at: now) }

    mutating func pass(milliseconds: UInt64) {
        now = now.advanced(by: Milliseconds(milliseconds))
        shop.advance(to: now)
    }

    mutating func next(withNotices: Bool = true) -> ShopSync.Effect {
        if withNotices {
            core.handle(.ledgerChanged(notice), at: now)
            notice = LedgerNotice()
        }
        return core.next(at: now)
    }

    mutating func answer(_ answer: ShopSync.Answer) { core.receive(answer, at: now) }

    /// Lets the core work for some time.
    ///
    /// `intercept` may act before an effect, or answer it in place of the world.
    mutating func work(
        seconds: UInt64 = 20,
        intercept: (inout World, ShopSync.Effect) -> ShopSync.Answer? = { _, _ in nil }
    ) {
        let end = now.advanced(by: Milliseconds(seconds * 1_000))
        while now < end {
            let effect = next()
            if case .wait(let time) = effect {
                pass(milliseconds: (min(time, end).microseconds - now.microseconds + 999) / 1_000)
            } else {
                answer(intercept(&self, effect) ?? perform(effect))
                pass(milliseconds: 5)
            }
        }
    }

    mutating func perform(_ effect: ShopSync.Effect) -> ShopSync.Answer {
        switch effect {
        case .save(let progress, let records):
            self.progress = progress
            for record in records { self.records[record.number] = record }
        case .readRecords(let ids):
            return .records(
                ids.compactMap { id in records.values.first { $0.reservation == id.text } }
            )
        case .readOrders(let cursor): return withRecords(shop.orders(after: cursor))
        case .readOrdersByNumber(let numbers):
            return withRecords(
                OrderPage(orders: shop.orders(numbered: numbers), cursor: "", hasMore: false)
            )
        case .listProducts(let page): return .products(shop.products(page: page))
        case .readProducts(let known):
            return .products(
                ProductPage(products: known.compactMap { shop.products[$0.sku] }, next: nil)
            )
        case .write(let writes):
            self.writes += writes
            return .written(writes.map { shop.write($0) })
        case .report(let report):
            guard !shop.refusesReports else { return .failure(.refused("the shop refuses")) }
            shop.report(report)
        case .readLedger(let orders, let items): return .ledger(view(orders: orders, items: items))
        case .submit(let commands):
            return .submitted(
                commands.map {
                    guard case .refused(let refusal) = send($0) else { return .applied }
                    return .refused("\(refusal)", refusal)
                }
            )
        case .wait: break
        }
        return .done
    }

    private func withRecords(_ page: OrderPage) -> ShopSync.Answer {
        .orders(page, stored: page.orders.compactMap { records[$0.number] })
    }

    mutating func place(_ order: ShopOrder) { shop.set(order.number, to: order) }
}

extension LocationID {
    static let north = LocationID(unchecked: "north")
    static let south = LocationID(unchecked: "south")
    /// A location that doesn't supply the shop.
    static let far = LocationID(unchecked: "far")
}

extension ReservationID {
    static func web(_ number: String) -> Self { Self(unchecked: "web:\(number)") }
}

extension StockLine {
    static func units(_ quantity: Quantity, _ sku: String, at location: LocationID = .north) -> Self
    {
        Self(sku: SKU(unchecked: sku), location: location, quantity: quantity)
    }
}
