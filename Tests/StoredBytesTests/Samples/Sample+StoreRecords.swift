@testable import Ledger

extension Sample {
    static let agent = with(
        StoreAgent(
            location: north,
            epoch: 261,
            instance: instance,
            settings: settings,
            lastSeen: time(11)
        )
    ) {
        ($0.state, $0.lastSequence, $0.lastHash, $0.knownThrough) = (.frozen, 262, hash, time(12))
        ($0.allottedUnits, $0.factCount, $0.conflictCount) = (263, 264, 265)
        ($0.quarantineCount, $0.version) = (266, 267)
    }
    static let linkedAgent = with(agent) {
        $0.link = StoreLink(isConnected: true, since: Position(268), version: 269)
        $0.lastCountTime = time(13)
    }
    static let allotment = with(Allotment(epoch: 271)) {
        ($0.granted, $0.used, $0.recalled, $0.frozen) = (272, 273, 274, 275)
    }

    static let storeRecords: Named<StoreRecord> =
        agentRecords + purchasingRecords + costRecords + correctionRecords

    private static var agentRecords: Named<StoreRecord> {
        let conflict = Conflict(
            kind: .unmatched,
            location: north,
            sku: nil,
            openedAt: Position(281),
            openedTime: time(14),
            cause: nil,
            quantity: -282
        )
        let detailed = with(conflict) {
            ($0.sku, $0.cause, $0.promises) = (tea, mark, [holdID])
            ($0.mismatch, $0.wanted) = (.saleNotFound, price)
        }
        let pending = with(conflict) { ($0.damaged, $0.cost, $0.trade) = (288, otherPrice, trace) }
        let closed = ClosedEpoch(instance: instance, lastSequence: 283, lastHash: hash)
        let grants = [
            AccessGrant(name: clerk, as: .manager, locations: [north], tokens: [hash, otherHash]),
            AccessGrant(name: Actor(unchecked: "shop"), as: .channel, locations: [], tokens: []),
        ]
        return [
            ("agent", .agent(agent)),
            ("agent with its link", .agent(linkedAgent)),
            ("agent with its source's health", .agent(agentOfSource)),
            ("closed epoch", .closedEpoch(closed)),
            ("allotment", .allotment(allotment)),
            ("fact", .fact(hash: hash, fate: .oversold)),
            ("conflict", .conflict(conflict)),
            ("conflict with details", .conflict(detailed)),
            ("conflict with pending goods", .conflict(pending)),
            ("quarantined fact", .quarantined(.init(mark: mark, fact: submitted, since: time(15)))),
            ("unread fact", .quarantined(.init(mark: mark, fact: unread, since: time(15)))),
            ("grants", .access(grants)),
            (
                "grant of a cashier",
                .access([AccessGrant(name: clerk, as: .cashier, locations: [north], tokens: [])])
            ),
            ("retention", .retention(Retention(days: 284, horizon: time(16)))),
            ("last count", .lastCount(time(17))),
            ("order policy", .orderPolicy(OrderPolicy(unpaidMinutes: 285, recipientDays: 286))),
            ("settings", .settings(LedgerSettings(timeZone: "Europe/Lisbon", currency: "EUR"))),
            ("settings that are empty", .settings(LedgerSettings())),
            (
                "settings with waiting times",
                .settings(LedgerSettings(requestMinutes: 288, backingDays: 4))
            ),
            ("settings with daily counts", .settings(LedgerSettings(dailyCounts: 35))),
            (
                "settings with a brand",
                .settings(
                    LedgerSettings(
                        shopName: "Loja",
                        logo: Logo(bytes: [0xFF, 0xD8, 0xFF, 1]),
                        imageHosts: "https://a.example"
                    )
                )
            ),
            (
                "orders of a level",
                .levelOrders(LevelOrders(requested: 289, missing: 290, movedIn: [holdID]))
            ),
            ("last erasure", .lastErasure(Position(287))),
        ]
    }

    private static var purchasingRecords: Named<StoreRecord> {
        let records: Named<PurchasingRecord> = [
            ("counter", .counter(291)),
            ("name", .name("leaf", number: 292)),
            ("supplier", .supplier(supplier)),
            ("supplier's items", .supplierItems(supplierItems)),
            ("draft order", .order(draft)),
            ("purchase order", .order(purchaseOrder)),
            ("open order", .openOrder),
            ("deliveries", .deliveries([ExpectedDelivery(order: purchaseID, date: date(4))])),
            ("invoice", .invoice(invoice)),
            ("invoice without a date", .invoice(with(invoice) { $0.issued = nil })),
            ("reorder limits", .reorderLimits(ReorderLimits(minimum: 293, maximum: 294))),
        ]
        return records.map { ($0.name, .purchasing($0.value)) }
    }

    private static var costRecords: Named<StoreRecord> {
        let totals = CostTotals(
            currency: "EUR",
            flows: [1, 2, -3, 4, 5, -6, 7, -8],
            differences: 9
        )
        let value = with(LevelValue()) {
            ($0.value.units, $0.value.amount, $0.value.inTransit) = (295, 296, 297)
        }
        return [
            ("cost totals", .cost(.totals(totals))),
            ("level's value", .cost(.level(value))),
            ("level's value with an average", .cost(.level(with(value) { $0.average = lot }))),
            ("value in transit", .cost(.transit(units: 298, amount: 299))),
        ]
    }
}
