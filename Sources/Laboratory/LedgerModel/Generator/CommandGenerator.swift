package import Ledger

/// Generates commands of every kind, over so few items and locations that they often conflict.
///
/// It looks at a model of the ledger to name documents that exist. Some commands are wrong on purpose: they name
/// something unknown, ask for too much, or are malformed.
package struct CommandGenerator: Sendable {
    /// The kinds of command, each with how often it is drawn; a test fails if one is missing.
    package static let weights: [(kind: JournalRow.Kind, weight: Int)] = [
        (.upsertItem, 4), (.upsertLocation, 3), (.setOffer, 3), (.setStockPolicy, 2),
        (.receive, 14), (.adjust, 3), (.count, 4), (.markUnavailable, 3), (.writeOff, 2),
        (.setOpeningCost, 2), (.sell, 7), (.returnGoods, 7), (.reserve, 14), (.extend, 2),
        (.release, 4), (.confirm, 8), (.fulfill, 7), (.markPaid, 4), (.bookPaidOrder, 4),
        (.eraseRecipients, 1), (.createTransfer, 3), (.shipTransfer, 4), (.receiveTransfer, 3),
        (.cancelTransfer, 1), (.setSupplier, 3), (.createPurchaseOrder, 3),
        (.updatePurchaseOrder, 3), (.receivePurchase, 4), (.bookInvoice, 3), (.setReorderPoints, 1),
        (.registerStore, 2), (.disconnectStore, 1), (.grantAllotment, 4), (.recallAllotment, 1),
        (.revokeAllotment, 1), (.submitFacts, 16), (.replayFact, 2), (.resolveConflict, 4),
        (.setAccess, 1), (.setRetention, 1), (.setSettings, 1), (.setOrderPolicy, 1), (.batch, 6),
        (.moveOrder, 4), (.decideOrder, 1), (.reportMissing, 2), (.refundOrder, 3),
        (.waiveBalance, 2), (.takeBackPayment, 2),
        (.reverseDelivery, 4), (.correctCost, 4), (.takeBackInvoice, 2), (.renameItem, 1),
        (.changeUnit, 2),
    ]

    /// The further weights in every other generator, because an order's rarer steps need many commands in a row.
    private static let weightsForOrders: [(kind: JournalRow.Kind, weight: Int)] = [
        (.registerStore, 6), (.grantAllotment, 40), (.disconnectStore, 20), (.submitFacts, 30),
        (.reserve, 70),
        (.confirm, 70), (.release, 20), (.fulfill, 10), (.moveOrder, 30), (.decideOrder, 20),
        (.reportMissing, 15), (.bookPaidOrder, 20),
    ]

    /// The further weights in every third generator, because a correction needs an order, its goods and its invoices.
    private static let weightsForPurchases: [(kind: JournalRow.Kind, weight: Int)] = [
        (.setSupplier, 4), (.createPurchaseOrder, 8), (.updatePurchaseOrder, 14),
        (.receivePurchase, 24),
        (.bookInvoice, 20), (.takeBackInvoice, 10), (.reverseDelivery, 14), (.correctCost, 20),
        (.sell, 8),
        (.createTransfer, 4), (.shipTransfer, 6), (.receiveTransfer, 4), (.changeUnit, 4),
    ]

    /// The further weights in every third generator, because an order's rarer balances need several payments and returns.
    private static let weightsForMoney: [(kind: JournalRow.Kind, weight: Int)] = [
        (.reserve, 10), (.confirm, 14), (.bookPaidOrder, 16), (.markPaid, 16), (.fulfill, 12),
        (.release, 4),
        (.returnGoods, 14), (.refundOrder, 12), (.waiveBalance, 6), (.takeBackPayment, 14),
    ]

    var chance: Chance
    let skus: [SKU]
    let places: [LocationID]
    private let kinds: [JournalRow.Kind]
    /// The ledger as it was when the current command was asked for.
    var ledger = NaiveLedger()
    private var lastNumber = 0
    /// The last submission of each store, which may be sent again.
    var submissions: [LocationID: SubmitFacts] = [:]

    /// Creates a generator of all kinds of command except those in `leavingOut`.
    package init(
        skus: [SKU],
        places: [LocationID],
        leavingOut: Set<JournalRow.Kind> = [],
        chance: Chance
    ) {
        var chance = chance
        var weights = Self.weights + (chance.once(in: 2) ? Self.weightsForOrders : [])
        weights += chance.pick([[], Self.weightsForPurchases, Self.weightsForMoney])
        (self.skus, self.places, self.chance) = (skus, places, chance)
        kinds = weights.filter { !leavingOut.contains($0.kind) }
            .flatMap { repeatElement($0.kind, count: $0.weight) }
    }

    /// Returns the commands that create the items, of which every third is weighed, the locations and a supplier, and
    /// that deliver all items but the last.
    package func opening(units: Quantity) -> [Command] {
        let stock = skus.map { sku in
            Command.receive(
                Receive(lines: places.map { StockLine(sku: sku, location: $0, quantity: units) })
            )
        }
        let items = skus.enumerated().map { index, sku in
            var edit = UpsertItem(sku: sku, title: sku.text, price: 199, currency: "EUR")
            if index % 3 == 2 { (edit.unit, edit.decimals, edit.tolerance) = ("kg", 1, 50) }
            return Command.upsertItem(edit)
        }
        let supplier = SetSupplier(supplier: Self.suppliers[0], name: "Farm", currency: "EUR")
        return items + places.map { .upsertLocation(UpsertLocation(id: $0, name: $0.text)) }
            + [.setSupplier(supplier)] + stock.dropLast(skus.count > 1 ? 1 : 0)
    }

    package mutating func command(for ledger: NaiveLedger) -> Command {
        self.ledger = ledger
        // Without this, the owner's next change of the model would have to copy it.
        defer { self.ledger = NaiveLedger() }
        return withAnyNames(command(chance.pick(kinds)))
    }

    private mutating func command(_ kind: JournalRow.Kind) -> Command {
        switch kind {
        case .upsertItem: .upsertItem(itemEdit())
        case .upsertLocation: .upsertLocation(locationEdit())
        case .renameItem: .renameItem(rename())
        case .changeUnit: .changeUnit(unitChange())
        case .setOffer: .setOffer(offer())
        case .setStockPolicy: .setStockPolicy(stockPolicy())
        case .receive: .receive(delivery(of: lines() + lines()))
        case .adjust: .adjust(Adjust(lines: signed(lines()), reason: reason(), really: rarely(3)))
        case .count: .count(count(of: lines(), checksVersions: true))
        case .markUnavailable:
            .markUnavailable(MarkUnavailable(lines: signed(lines()), reason: reason()))
        case .writeOff: .writeOff(WriteOff(lines: damagedLines(), reason: reason()))
        case .setOpeningCost: .setOpeningCost(openingCost())
        case .sell: .sell(Sell(lines: lines(), sale: rarely(6) ? saleID() : nil))
        case .returnGoods: .returnGoods(goodsToReturn())
        case .reserve: .reserve(hold())
        case .extend: .extend(Extend(reservation: reservation(in: .held), ttl: lifetime()))
        case .release: .release(release())
        case .confirm: .confirm(confirmation())
        case .fulfill: .fulfill(handOver())
        case .markPaid: .markPaid(orderPayment())
        case .refundOrder: .refundOrder(refund())
        case .waiveBalance: .waiveBalance(waiver())
        case .takeBackPayment: .takeBackPayment(mistake())
        case .moveOrder: .moveOrder(move())
        case .decideOrder:
            .decideOrder(DecideOrder(reservation: order { $0.wait != nil }, ifOverdue: rarely(2)))
        case .reportMissing: .reportMissing(missingGoods())
        case .bookPaidOrder: .bookPaidOrder(booking())
        case .eraseRecipients: .eraseRecipients(erasure())
        case .createTransfer: .createTransfer(newTransfer())
        case .shipTransfer: .shipTransfer(shipment())
        case .receiveTransfer: .receiveTransfer(arrival())
        case .cancelTransfer:
            .cancelTransfer(CancelTransfer(transfer: transfer(), reason: reason()))
        case .setSupplier: .setSupplier(supplierEdit())
        case .createPurchaseOrder: .createPurchaseOrder(newPurchaseOrder())
        case .updatePurchaseOrder: .updatePurchaseOrder(purchaseOrderEdit())
        case .receivePurchase: .receivePurchase(purchaseDelivery())
        case .bookInvoice: .bookInvoice(invoice())
        case .takeBackInvoice: .takeBackInvoice(TakeBackInvoice(key: invoiceKey()))
        case .reverseDelivery: .reverseDelivery(reversal())
        case .correctCost: .correctCost(costCorrection())
        case .setReorderPoints: .setReorderPoints(reorderPoints())
        case .registerStore: .registerStore(registration())
        case .disconnectStore: .disconnectStore(disconnection())
        case .grantAllotment: .grantAllotment(grant())
        case .recallAllotment: .recallAllotment(RecallAllotment(location: store(), lines: items()))
        case .revokeAllotment: .revokeAllotment(revocation())
        case .submitFacts: submission()
        case .replayFact: .replayFact(replay())
        case .resolveConflict: .resolveConflict(decision())
        case .setAccess: .setAccess(access())
        case .setRetention: .setRetention(SetRetention(days: chance.pick([0, 7, 8, 8, 8, 10])))
        case .setSettings: .setSettings(settings())
        case .setOrderPolicy: .setOrderPolicy(orderPolicy())
        case .batch: .batch(batch())
        case .expire, .reopen, .reviseOrder, .setAsideFact, .returnAllotment:
            preconditionFailure("no client sends \(kind)")
        }
    }

    private mutating func batch() -> Batch {
        let kinds = rarely(20) ? kinds.filter { $0 != .batch } : kinds.filter { !$0.isSentAlone }
        let drawn = (0..<chance.pick([0, 1, 2, 2, 2, 3, 3, 5])).map { _ in chance.pick(kinds) }
        // Only after a whole entry does the model learn the averages that corrections have left.
        let ordered = drawn.filter { !$0.mayCorrectCosts } + drawn.filter(\.mayCorrectCosts)
        return Batch(commands: ordered.map { command($0) })
    }

    /// Names each renamed item by any of its SKUs.
    mutating func withAnyNames(_ command: Command) -> Command {
        command.replacingSKUs { sku in
            guard let item = ledger.items[sku], !item.aliases.isEmpty else { return sku }
            return chance.pick(item.aliases + [item.sku])
        }
    }

    // MARK: - Parts of commands

    /// Returns true once in `count` times.
    mutating func rarely(_ count: Int) -> Bool { chance.once(in: count) }

    /// Returns an identifier that no command has had yet.
    mutating func name<Name: ClientIdentifier>(_ prefix: String) -> Name {
        lastNumber += 1
        return Name(unchecked: "\(prefix)-\(lastNumber)")
    }

    /// Picks one of the last few candidates, or rarely and if there is none, one of `others`.
    mutating func recent<Value>(_ candidates: [Value], or others: [Value]) -> Value {
        chance.pick(candidates.isEmpty || rarely(12) ? others : candidates.suffix(6))
    }

    /// Usually picks one of the opening's items, and rarely one that is archived, or may be created later or never.
    mutating func sku() -> SKU {
        guard rarely(30) else { return chance.pick(skus) }
        let archived = ledger.items.keys.filter { ledger.items[$0]?.state == .archived }
        return chance.pick(
            archived.isEmpty || rarely(2) ? ledger.items.keys + [lateSKU, Self.ghost] : archived
        )
    }

    /// An item that is never created.
    static let ghost = SKU(unchecked: "ghost")

    /// The next item that stores move before the catalogue has it.
    var lateSKU: SKU { SKU(unchecked: "late-\(min(ledger.items.keys.count, skus.count + 3))") }

    mutating func place() -> LocationID {
        rarely(80) ? LocationID(unchecked: chance.pick(["kiosk", "nowhere"])) : chance.pick(places)
    }

    /// Returns a few units, or rarely a quantity that no command may have.
    mutating func quantity() -> Quantity {
        guard rarely(100) else { return Quantity(chance.number(in: 1...6)) }
        return chance.pick([0, -1, .max, .min, LedgerLimits.quantityMax + 1])
    }

    /// Returns all or a part of the units that a document has open, or slightly too many.
    mutating func part(of units: Quantity) -> Quantity {
        max(1, chance.pick([1, units - 1, units, units, units, units + 1, units + 2]))
    }

    /// Returns a few lines, or rarely none or more than an entry expires at once.
    mutating func lines() -> [StockLine] {
        let count = rarely(40) ? chance.pick([0, 20]) : chance.pick([1, 1, 1, 2, 3])
        return (0..<count).map { _ in StockLine(sku: sku(), location: place(), quantity: quantity())
        }
    }

    mutating func items() -> [ItemLine] {
        lines().map { ItemLine(sku: $0.sku, quantity: $0.quantity) }
    }

    /// Returns an amount in euros, or rarely in another currency.
    mutating func money() -> Money {
        Money(amount: Int64(chance.below(2_000)), currency: rarely(30) ? "USD" : "EUR")
    }

    /// Returns a cost, which is sometimes that of free goods.
    mutating func cost() -> Money {
        var cost = money()
        if rarely(12) { cost.amount = 0 }
        return cost
    }

    mutating func reason() -> Reference? { rarely(10) ? nil : Reference(unchecked: "DAMAGED") }

    /// Returns no version, the current one, or an older one.
    mutating func version(_ current: UInt64?) -> UInt64? {
        chance.pick([nil, nil, nil, nil, current ?? 0, current ?? 0, 1])
    }

    /// Returns the value once in `count` times, and otherwise nil.
    mutating func sometimes<Value>(_ count: Int, _ value: (inout Self) -> Value) -> Value? {
        rarely(count) ? value(&self) : nil
    }
}
