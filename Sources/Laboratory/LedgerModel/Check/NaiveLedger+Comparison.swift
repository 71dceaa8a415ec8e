package import Ledger

/// Compares the rows of a ledger with the model, when both have applied the same entries.
extension NaiveLedger {
    /// The stock levels after one entry, which are cheap to keep for each position.
    package struct Stock: Sendable {
        fileprivate let levels: [Pair: StockLevel]
        fileprivate let firstSKUs: [SKU: SKU]

        package func level(of sku: SKU, at location: LocationID) -> StockLevel {
            levels[Pair(firstSKUs[sku] ?? sku, location)] ?? StockLevel()
        }

        /// Compares a level that a read has found; nil stands for an unknown item or location.
        package func check(
            _ found: StockLevel?,
            of sku: SKU,
            at location: LocationID
        ) throws(Disagreement) {
            try Disagreement.check(
                "a read of \(sku) at \(location)",
                found ?? StockLevel(),
                level(of: sku, at: location)
            )
        }
    }

    package var stock: Stock { Stock(levels: booked, firstSKUs: firstSKUs) }

    /// Compares every level's stock, requests and value, and the open conflicts.
    package func checkStock(of state: InMemoryLedgerState) throws(Disagreement) {
        if let fault { throw fault }
        var state = state
        for pair in pairs {
            let key = key(pair)
            try Disagreement.check("\(pair)", state.level(key), booked[pair] ?? StockLevel())
            let orders = state.levelOrders(key)
            try Disagreement.check("the requests for \(pair)", orders.requested, asked(at: pair))
            try Disagreement.check(
                "the missing units of \(pair)",
                orders.missing,
                missing[pair] ?? 0
            )
            var value = StockValue()
            value.units = valuation.levels[pair]?.costed.units ?? 0
            value.amount = valuation.levels[pair]?.costed.amount ?? 0
            value.inTransit = valuation.inTransit.filter { $0.key.destination == pair }
                .reduce(0) { $0 + $1.value.amount }
            let actual = state.levelValue(key)?.value ?? StockValue()
            try Disagreement.check("the value of \(pair)", actual, value)
        }
        var open: [StoreRecordKey: Conflict] = [:]
        for kind in StoreRecordKey.Kind.allCases {
            for case (let key, .conflict(var conflict)) in state.storeRecords(kind) {
                // Only reports read the time and the price of a line that waits for its item.
                conflict.trade = nil
                open[key] = conflict
            }
        }
        for key in Set(conflicts.keys + open.keys).sorted() {
            try Disagreement.check("conflict \(key)", open[key], conflicts[key])
        }
    }

    /// Compares the stock, the catalogue, all documents with their money, the stores and the flows of value.
    package func checkEverything(of state: InMemoryLedgerState) throws(Disagreement) {
        try checkStock(of: state)
        try checkCatalogue(of: state)
        try checkDocuments(of: state)
        try checkPurchasing(of: state)
        try checkStores(of: state)
        try checkFlows(of: state)
    }

    private var pairs: [Pair] {
        locations.keys.flatMap { location in items.keys.map { Pair($0, location) } }
    }

    private func checkCatalogue(of state: InMemoryLedgerState) throws(Disagreement) {
        for sku in items.keys {
            for name in [sku] + firstSKUs.filter({ $0.value == sku }).keys.sorted() {
                try Disagreement.check(
                    "\(name)",
                    state.itemKey(name).flatMap(state.item),
                    items[sku]
                )
            }
        }
        for id in locations.keys {
            try Disagreement.check("\(id)", state.location(key(id)), locations[id])
        }
        for pair in pairs {
            try Disagreement.check("the offer of \(pair)", state.offer(key(pair)), offers[pair])
        }
        var actual: [Actor: AccessGrant] = [:]
        for case (_, .access(let row)) in state.storeRecords(.access) {
            for grant in row { actual[grant.name] = grant }
        }
        try Disagreement.check("the grants", actual, grants)
        let stored = state.storeRecord(.settings) ?? .settings(LedgerSettings())
        try Disagreement.check("the settings", stored, .settings(settings))
    }

    private func checkDocuments(of state: InMemoryLedgerState) throws(Disagreement) {
        var state = state
        for order in reservations.values where order.state == .confirmed || order.hasBacking {
            try Disagreement.check(
                "the risk of \(order.id)",
                state.isAtRisk(order),
                isAtRisk(order)
            )
        }
        for name in lastChanges.keys.sorted(by: { "\($0)" < "\($1)" }) {
            switch name {
            case .reservation(let id):
                let actual = state.reservation(id)?.predictable
                try Disagreement.check("\(name)", actual, reservations[id])
                try Disagreement.check("\(id)'s recipient", state.recipient(of: id), recipients[id])
            case .sale(let id):
                try Disagreement.check("\(name)", state.sale(id)?.predictable, sales[id])
            case .transfer(let id):
                try Disagreement.check("\(name)", state.transfer(id), transfers[id])
            }
        }
    }

    private func checkPurchasing(of state: InMemoryLedgerState) throws(Disagreement) {
        var state = state
        for order in purchaseOrders {
            try Disagreement.check("\(order.id)", state.purchaseOrder(order.id), order)
        }
        var booked: [InvoiceKey] = []
        for case (_, .purchasing(.invoice(let invoice))) in state.storeRecords(.invoice)
        where invoice.takenBack == nil {
            booked.append(invoice.key)
        }
        try Disagreement.check("the invoices", booked, invoices.keys)
        for (number, supplier) in zip(UInt32(1)..., suppliers.values) {
            let actual = state.storeRecord(.supplier(number))
            try Disagreement.check("\(supplier.id)", actual, .purchasing(.supplier(supplier)))
            for (item, sku) in zip(UInt32(1)..., items.keys) {
                try Disagreement.check(
                    "\(supplier.id)'s codes for \(sku)",
                    state.storeRecord(.supplierItems(number, ItemKey(item))),
                    supplierItems[supplier.id]?[sku].map { .purchasing(.supplierItems($0)) }
                )
            }
        }
        for pair in pairs {
            let actual = state.reorderPoint(key(pair))
            try Disagreement.check("the minimum of \(pair)", actual, reorderLimits[pair])
        }
    }

    private func checkStores(of state: InMemoryLedgerState) throws(Disagreement) {
        var state = state
        for pair in pairs {
            let actual = state.agentAllotment(key(pair))
            let agent = record(of: pair.location)
            try Disagreement.check("the agent at \(pair.location)", actual?.agent, agent)
            let expected = agent.map { _ in allotment(pair) }
            try Disagreement.check("the allotment of \(pair)", actual?.allotment, expected)
        }
        var marks: Set<FactMark> = []
        for case (_, .quarantined(let fact)) in state.storeRecords(.quarantined) {
            marks.insert(fact.mark)
        }
        let expected = Set(stores.values.flatMap(\.quarantine.keys))
        try Disagreement.check("the quarantine", marks, expected)
    }

    /// Compares the sums that the reports of costs show.
    private func checkFlows(of state: InMemoryLedgerState) throws(Disagreement) {
        var sums: [ValueFlow: Int64] = [:]
        var differences: Int64 = 0
        for row in state.journal {
            for change in row.values {
                sums[row.valueFlow, default: 0] += change.flow.amount
                sums[.sale, default: 0] += change.sales
                sums[.adjustment, default: 0] += change.losses
                sums[.opening, default: 0] += change.opening
                differences += change.difference
            }
        }
        for flow in ValueFlow.allCases {
            try Disagreement.check("the flow \(flow)", sums[flow] ?? 0, valuation.flows[flow] ?? 0)
        }
        try Disagreement.check("the differences of value", differences, valuation.differences)
    }
}
