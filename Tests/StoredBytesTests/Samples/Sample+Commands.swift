@testable import Ledger

extension Sample {
    static let commands: Named<Command> = [
        catalogueCommands, stockCommands, orderCommands, transferCommands, storeCommands,
        purchasingCommands, otherCommands, correctionCommands,
    ].flatMap { $0 }

    /// Returns the samples of a command without and with its options.
    static func forms<Payload: LedgerCommand>(
        _ plain: Payload,
        _ options: KeyValuePairs<String, (inout Payload) -> Void> = [:]
    ) -> Named<Command> {
        let name = "\(Payload.journalKind)"
        return [(name, plain.command)]
            + options.map { ("\(name) with \($0.key)", with(plain, $0.value).command) }
    }

    private static var catalogueCommands: Named<Command> {
        var all = forms(
            UpsertItem(values: with(item) { $0.version = 0 }),
            [
                "a version": { $0.expectedVersion = 101 },
                "a mask": { $0.fields = [.title, .state] },
                "later fields": { $0.values = with(fullItem) { $0.version = 0 } },
                "later fields and a mask": {
                    $0.values = with(fullItem) { $0.version = 0 }
                    $0.fields = [.price, .image, .scaleCode]
                },
                "added codes": {
                    $0.values.barcodes = codedItem.barcodes
                    ($0.fields, $0.addsCodes) = (.barcodes, true)
                },
            ]
        )
        all += forms(
            UpsertLocation(values: with(location) { $0.version = 0 }),
            [
                "a version": { $0.expectedVersion = 102 },
                "a default zone": { $0.defaultTimeZone = "America/Sao_Paulo" },
                "a mask": { $0.fields = [.name, .priority] },
                "later fields and a mask": {
                    $0.values = with(fullLocation) { $0.version = 0 }
                    $0.fields = [.kind, .timeZone]
                },
            ]
        )
        all += forms(
            SetOffer(sku: tea, location: north, attributes: attributes, fields: .attributes),
            [
                "a price and a version": {
                    ($0.price, $0.fields, $0.expectedVersion) = (price, .all, 103)
                },
                "a base price": { $0.basePrice = .price(otherPrice) },
                "no base price": { $0.basePrice = .nothing },
            ]
        )
        return all
    }

    private static var stockCommands: Named<Command> {
        let counted = CountLine(sku: tea, location: north, counted: 111, book: 112)
        let back = ReturnLine(sku: tea, soldAt: south, quantity: 113)
        let cost = SetOpeningCost.Line(sku: tea, location: north, cost: price, per: 114)
        var all = forms(
            Receive(lines: lines, document: document),
            ["really": { $0.really = true }, "costs": { $0.costs = [price, nil] }]
        )
        all += forms(
            Adjust(lines: lines, reason: reason, document: document),
            ["really": { $0.really = true }]
        )
        all += forms(Sell(lines: lines, document: document), ["an id": { $0.sale = saleID }])
        all += forms(MarkUnavailable(lines: lines, reason: reason, document: document))
        all += forms(WriteOff(lines: lines, reason: reason, document: document))
        all += forms(
            SetStockPolicy(sku: tea, location: north),
            [
                "values": {
                    ($0.safetyStock, $0.backorderLimit, $0.expectedVersion) = (115, 116, 117)
                }
            ]
        )
        all += forms(
            Count(lines: [counted], document: document),
            [
                "really": { $0.really = true }, "a version": { $0.lines[0].bookVersion = 118 },
                "missing units": { $0.keepsUnavailable = [tea] },
            ]
        )
        all += forms(
            ReturnGoods(origin: .sale(saleID), lines: [back], reason: reason, document: document),
            [
                "damaged goods of an order": {
                    ($0.origin, $0.disposition) = (.reservation(holdID), .damaged)
                    $0.lines[0].location = north
                },
                "an id": { $0.returnID = returnID },
                "an id and a refund": { ($0.returnID, $0.refund) = (returnID, payment) },
            ]
        )
        all += forms(
            SetOpeningCost(lines: [cost]),
            ["a revaluation": { ($0.revalues, $0.document) = (true, document) }]
        )
        return all
    }

    private static var orderCommands: Named<Command> {
        let sold = OrderLine(sku: tea, location: north, quantity: 121, price: price)
        var all = forms(
            Reserve(reservation: holdID, owner: owner, lines: lines, ttl: Milliseconds(122)),
            [
                "a replaced hold": { $0.replaces = otherHoldID },
                "placement": { ($0.unplaced, $0.placement) = (itemLines, .split) },
                "online": { $0.online = true },
                "a request": { $0.mayRequest = true },
            ]
        )
        all += forms(Extend(reservation: holdID, ttl: Milliseconds(123)))
        all += forms(
            Confirm(reservation: holdID, order: number),
            [
                "a recipient": { $0.recipient = recipient },
                "prices": { $0.expectedPrices = linePrices },
                "both": { ($0.recipient, $0.expectedPrices) = (recipient, linePrices) },
            ]
        )
        all += forms(
            Fulfill(reservation: holdID, lines: lines),
            ["the rest released": { $0.releasesRest = true }]
        )
        all += forms(
            Release(reservation: holdID, lines: lines, reason: reason),
            [
                "a deadline": { $0.ifOverdue = true }, "a wait": { $0.waitsForStore = true },
                "force": { $0.force = true },
            ]
        )
        all += forms(
            MoveOrder(reservation: holdID, destination: south),
            [
                "lines": { $0.lines = lines }, "its goods": { $0.bringsGoods = true },
                "force": { $0.force = true }, "the customer": { $0.byCustomer = true },
            ]
        )
        all += forms(DecideOrder(reservation: holdID), ["a deadline": { $0.ifOverdue = true }])
        all += forms(ReportMissing(reservation: holdID, lines: lines))
        all += forms(MarkPaid(reservation: holdID, payment: paymentID))
        all += forms(
            BookPaidOrder(source: instance, number: number, lines: [sold], payment: paymentID),
            ["a recipient": { $0.recipient = recipient }]
        )
        return all
    }

    private static var transferCommands: Named<Command> {
        let arrival = ArrivalLine(sku: tea, ok: 131, rejected: 132, lost: 133)
        var all = forms(
            CreateTransfer(transfer: transferID, from: north, to: south, lines: itemLines),
            ["a document": { $0.document = document }]
        )
        all += forms(ShipTransfer(transfer: transferID, lines: itemLines, document: document))
        all += forms(ReceiveTransfer(transfer: transferID, lines: [arrival], document: document))
        all += forms(CancelTransfer(transfer: transferID, reason: reason))
        return all
    }

    private static var storeCommands: Named<Command> {
        var all = forms(
            RegisterStore(location: north, instance: instance),
            ["a takeover": { $0.takeover = true }, "settings": { $0.settings = settings }]
        )
        all += forms(
            SubmitFacts(
                location: north,
                epoch: 141,
                firstSequence: 142,
                previousHash: otherHash,
                facts: [submitted, unread]
            ),
            [
                "a time": { $0.completeThrough = time(4) }, "salvage": { $0.isSalvage = true },
                "orders": { ($0.reviewedOrders, $0.reviewedThrough) = ([holdID], Position(145)) },
            ]
        )
        all += forms(GrantAllotment(location: north, epoch: 143, lines: itemLines))
        all += forms(RecallAllotment(location: north, lines: itemLines))
        all += forms(ReturnAllotment(lines: lines))
        all += forms(RevokeAllotment(location: north, epoch: 144, skus: [tea], reason: reason))
        all += forms(ResolveConflict(conflict: key, decision: .apply, reason: reason))
        all += forms(
            ReplayFact(mark: mark, hash: hash, fact: nil, reason: reason),
            ["a fact": { $0.fact = fact }]
        )
        all += forms(DisconnectStore(location: north, expectedVersion: 145, knownThrough: time(5)))
        return all
    }

    private static var purchasingCommands: Named<Command> {
        let wanted = [
            PurchaseLine(sku: tea, quantity: 151, cost: 152), PurchaseLine(sku: ham, quantity: 153),
        ]
        let billed = InvoiceLine(
            sku: tea,
            quantity: 154,
            cost: 155,
            code: "EG-100",
            packSize: 156,
            packUnit: "CX"
        )
        let delivered = DeliveryLine(sku: tea, ok: 157, rejected: 158)
        let point = ReorderPoint(sku: tea, location: north, minimum: 159, maximum: 160)
        var all = forms(
            SetSupplier(supplier: supplierID),
            [
                "values": {
                    ($0.name, $0.taxID, $0.contact, $0.currency) = ("Leaf", "112", "Rui", "EUR")
                    ($0.leadDays, $0.tolerance, $0.expectedVersion) = (161, 162, 163)
                    ($0.items, $0.removing) = (supplierItems, [ham])
                },
                "edits": {
                    $0.edits = [
                        SupplierItemEdit(
                            sku: tea,
                            entry: "EG-1",
                            code: "EG-2",
                            packSize: 24,
                            packUnit: "CX",
                            packCost: 4_100,
                            clearsCost: true,
                            removes: true
                        )
                    ]
                },
            ]
        )
        all += forms(
            CreatePurchaseOrder(supplier: supplierID, location: north, lines: wanted),
            [
                "values": { ($0.expected, $0.note, $0.isPlaced) = (date(1), "back door", true) },
                "an offset": { $0.utcOffset = -10_800 },
            ]
        )
        all += forms(
            UpdatePurchaseOrder(order: purchaseID),
            [
                "values": {
                    ($0.lines, $0.expected, $0.note) = (wanted, date(1), "back door")
                    ($0.action, $0.expectedVersion) = (.close, 164)
                },
                "an offset": { $0.utcOffset = 3_600 },
            ]
        )
        all += forms(
            ReceivePurchase(order: purchaseID, location: north, lines: [delivered]),
            ["the order closed": { $0.closes = true }]
        )
        all += forms(
            BookInvoice(
                key: invoiceKey,
                supplier: supplierID,
                location: north,
                currency: "BRL",
                lines: [billed]
            ),
            [
                "an order": {
                    ($0.order, $0.number, $0.isFinal) = (purchaseID, "1234", true)
                    ($0.issued, $0.expected) = (date(2), date(3))
                },
                "an offset": { $0.utcOffset = 32_400 },
            ]
        )
        all += forms(SetReorderPoints(points: [point]))
        return all
    }

    private static var otherCommands: Named<Command> {
        var all = forms(
            SetAccess(name: clerk, role: nil),
            [
                "a grant": { ($0.role, $0.locations, $0.token) = (.store, [north], hash) },
                "a rotation": { ($0.role, $0.token, $0.rotates) = (.reader, hash, true) },
                "a manager": { ($0.role, $0.isManager) = (NamedRole.manager.base, true) },
                "a cashier": { ($0.role, $0.isCashier, $0.locations) = (.reader, true, [north]) },
                "a till": { ($0.role, $0.isForTill, $0.locations) = (.store, true, [north]) },
            ]
        )
        all += forms(
            SetSettings(timeZone: "Europe/Lisbon"),
            [
                "a currency": { $0.currency = "EUR" }, "a removal": { $0.timeZone = "" },
                "waiting times": { ($0.requestMinutes, $0.backingDays) = (174, 5) },
                "daily counts": { $0.dailyCounts = 36 },
                "a brand": {
                    ($0.shopName, $0.imageHosts) = ("Loja", "https://a.example")
                    $0.logo = Logo(bytes: [0xFF, 0xD8, 0xFF, 1])
                },
            ]
        )
        all += forms(SetRetention(days: 171))
        all += forms(SetOrderPolicy(unpaidMinutes: 172, recipientDays: 173))
        all += forms(EraseRecipients(orders: [holdID, otherHoldID], reason: reason))
        all += forms(Batch(commands: [fact.command, .cancelTransfer(.init(transfer: transferID))]))
        return all
    }

    static let entries: Named<LedgerEntry> = {
        let plain = Request(id: requestID, actor: clerk, command: fact.command)
        let copies = [Document.reservation(order), .sale(sale), .transfer(transfer)].map {
            DocumentSnapshot($0, asOf: time(6))
        }
        let requests: Named<Request> = [
            ("request", plain),
            ("request with copies", with(plain) { $0.copies = copies }),
            ("request that moves unchanged lines", with(plain) { $0.movesUnchangedLines = true }),
            (
                "request with both",
                with(plain) { ($0.copies, $0.movesUnchangedLines) = (copies, true) }
            ),
            ("request that skips the recall", with(plain) { $0.skipsRecall = true }),
            ("request that handles measured items", with(plain) { $0.handlesMeasured = true }),
        ]
        let first = LedgerEntry.request(plain, stamp: time(7))
        var all: Named<LedgerEntry> = requests.map { ($0.name, .request($0.value, stamp: time(7))) }
        all.append(("tick", LedgerEntry(stamp: time(7), content: .tick)))
        all.append(("boundary", LedgerEntry(stamp: time(7), content: .boundary(token: 181))))
        // The versions before 8 are stored as the first.
        for version in (8...UInt8.max).compactMap(FeatureVersion.init(rawValue:)) {
            let entry = with(first) { $0.featureVersion = version }
            all.append(("request of feature version \(version.rawValue)", entry))
        }
        return all
    }()
}
