import AgentCore
import Ledger
import LedgerAPI
import LedgerClient
import Logging
import StoreAgent
import Synchronization

/// Brings a store's products, prices and default safety stock into the ledger.
///
/// These are commands and not facts, so they need the cluster. Each sets a value, so sending it again after a crash
/// does no harm. Progress is committed after each call, so that a large first load survives a poor link.
struct Catalogue {
    /// What the store last said about a product, so that only changes are sent and head office's edits otherwise stay.
    private struct Summary: Equatable {
        var price: Substring = "", attributes: Substring = "", barcode: Substring = ""
        var unit: Substring = ""
        var isDiscontinued = false

        init(_ product: Product) {
            price = product.price.map(\.record)?[...] ?? ""
            let texts = product.attributes.flatMap { [$0.name, $0.value] }
            unit = product.unit?[...] ?? "?"
            attributes = texts.isEmpty ? "" : digest(texts)[...]
            barcode = product.barcode.map { digest([$0])[...] } ?? ""
            isDiscontinued = product.isDiscontinued
        }

        init(record: String?) {
            let parts = record?.split(separator: " ", omittingEmptySubsequences: false) ?? []
            guard parts.count >= 4 else { return }
            isDiscontinued = parts.count > 4
            (price, attributes, barcode, unit) = (parts[0], parts[1], parts[2], parts[3])
        }

        var record: String {
            "\(price) \(attributes) \(barcode) \(unit)" + (isDiscontinued ? " discontinued" : "")
        }
    }

    let settings: SourceSettings
    let client: EstoqueClient
    let destination: AgentDestination

    /// Creates the items that the catalogue lacks, and sends the changes to the others.
    ///
    /// It throws ``UnitsChanged`` if it has found that a product is an item with another SKU.
    func publish(_ products: [Product]) async throws {
        let latest = Dictionary(products.map { ($0.sku, $0) }) { $1 }
        let records = try await destination.records(
            named: latest.keys.map { Record.product + $0.text }
        )
        let changed = latest.values.filter {
            records[Record.product + $0.sku.text] != Summary($0).record
        }
        let codeCount = destination.codes.items.count
        for products in changed.sorted(by: { $0.sku < $1.sku }).batches {
            var findings = Findings()
            findings.resolved = Set(products.map { Self.quarantineID(of: $0.sku) })
            let items = try await items(for: products, among: latest, &findings)
            let prices = try await destination.records(
                named: products.map { Record.price + $0.sku.text }
            )
            var edits: [(SKU, Command)] = []
            for product in products {
                guard let item = items[product.sku] else { continue }
                try checkUnit(of: product, item)
                let name = Record.product + product.sku.text
                var before = Summary(record: records[name])
                // A price that was written back is no change by the store, and the ledger's may be newer by now.
                if let sent = prices[Record.price + product.sku.text], sent == product.price?.record
                {
                    before.price = sent[...]
                }
                edits += try await self.edits(
                    item,
                    to: product,
                    since: before,
                    isNew: records[name] == nil
                )
                edits += try await policy(of: item, for: product, &findings)
                findings.batch.records[name] = Summary(product).record
                if let price = product.price, before.price != price.record {
                    findings.batch.records[Record.price + product.sku.text] = price.record
                }
            }
            try await send(edits, &findings)
            try await destination.commit(findings)
        }
        guard destination.codes.items.count == codeCount else { throw UnitsChanged() }
    }

    /// Returns the command that takes a discontinued item off the web at this store, or puts it back.
    ///
    /// The item may still sell elsewhere, and its rest is still on the shelf, so all of that becomes safety stock.
    private func policy(
        of item: Item,
        for product: Product,
        _ findings: inout Findings
    ) async throws -> [(SKU, Command)] {
        guard settings.products?.columns.discontinued != nil else { return [] }
        let name = Record.discontinued + product.sku.text
        var former = try await destination.record(name).flatMap { Quantity($0) }
        if product.isDiscontinued, former == nil {
            let current = try await levels(of: [item.sku]).first?.level.safetyStock ?? 0
            let usual = item.measure.steps(wholeUnits: settings.safetyStock)
            former = current == 0 || current == LedgerLimits.quantityMax ? usual : current
            try await destination.store([name: former.map { "\($0)" }])
        }
        guard let former else { return [] }
        if !product.isDiscontinued { findings.batch.records.updateValue(nil, forKey: name) }
        let policy = SetStockPolicy(
            sku: item.sku,
            location: settings.location,
            safetyStock: product.isDiscontinued ? LedgerLimits.quantityMax : former
        )
        return [(product.sku, .setStockPolicy(policy))]
    }

    /// Stops the store if it counts an item in another unit, because 500 g would be booked as 500 kg.
    private func checkUnit(of product: Product, _ item: Item) throws(SourceError) {
        guard let unit = product.unit, unit != item.unit else { return }
        func name(_ unit: String) -> String { unit.isEmpty ? "pieces" : unit }
        throw SourceError(
            """
            the store counts \(item.sku) in \(name(unit)), but the catalogue in \(name(item.unit)): convert its unit, \
            quantities and prices in the queries
            """
        )
    }

    /// Returns the products' items, after creating those that are missing, unless another item has their barcode.
    private func items(
        for products: [Product],
        among all: [SKU: Product],
        _ findings: inout Findings
    ) async throws -> [SKU: Item] {
        var items = try await items(of: products)
        var missing: [Product] = []
        for product in products where items[product.sku] == nil {
            var holder: Item?
            if let code = product.globalBarcode {
                holder = try await destination.agent.scanned(code).stock?.item
            }
            if try await !match(product, with: holder, among: all) { missing.append(product) }
        }
        // An item is created with its barcode, so that of two stores that create it at once, the second is refused.
        var attempt = Findings()
        let holders = try await send(missing.map { creation($0, $0.globalBarcode) }, &attempt)
        let refused = Set(attempt.quarantined.compactMap { $0.values["sku"] })
        var unmatched: [Product] = []
        for product in missing where refused.contains(product.sku.text) {
            var holder: Item?
            if let sku = holders[product.sku] {
                holder = try await client.items([sku], .linearizable).value.first
            }
            if try await !match(product, with: holder, among: all) { unmatched.append(product) }
        }
        try await send(unmatched.map { creation($0, nil) }, &findings)
        if items.count < products.count { items = try await self.items(of: products) }
        return items
    }

    private func items(of products: [Product]) async throws -> [SKU: Item] {
        let codes = destination.codes
        let skus = Set(products.map { codes.item($0.sku) }).sorted()
        let found = try await client.items(skus, .linearizable).value
        let items = Dictionary(found.flatMap { item in item.skus.map { ($0, item) } }) { $1 }
        return products.reduce(into: [:]) { $0[$1.sku] = items[codes.item($1.sku)] }
    }

    /// Makes a product's code stand for the item that has its barcode, unless the store has that item under another code.
    private func match(
        _ product: Product,
        with item: Item?,
        among all: [SKU: Product]
    ) async throws -> Bool {
        guard let item, let code = product.globalBarcode.map({ ItemCode($0) }),
            item.barcodes.contains(where: { ItemCode($0) == code }),
            destination.codes.codes[item.firstSKU] == nil,
            item.skus.allSatisfy({ all[$0] == nil })
        else { return false }
        // Debezium sends products one by one, so the records must also show that the item is new to the store.
        let known = try await destination.records(named: item.skus.map { Record.product + $0.text })
        guard known.isEmpty else { return false }
        try await destination.store([Record.code + product.sku.text: item.firstSKU.text])
        destination.state.withLock { $0.codes.add(product.sku, for: item.firstSKU) }
        destination.logger.notice(
            "a product has the barcode of an item with another SKU, and is booked as that item",
            metadata: ["code": "\(product.sku)", "sku": "\(item.sku)"]
        )
        return true
    }

    private func creation(_ product: Product, _ barcode: String?) -> (SKU, Command) {
        var edit = UpsertItem(
            sku: product.sku,
            title: product.title,
            attributes: product.attributes,
            price: product.price?.amount ?? 0,
            currency: product.price?.currency ?? "",
            expectedVersion: 0
        )
        edit.measure = product.measure
        (edit.product, edit.productTitle) = (product.product, product.productTitle)
        edit.options = product.options
        edit.barcodes = barcode.map { [$0] } ?? []
        return (product.sku, .upsertItem(edit))
    }

    /// Returns the commands that make the store's offer say how the product differs from the item.
    private func edits(
        _ item: Item,
        to product: Product,
        since before: Summary,
        isNew: Bool
    ) async throws -> [(SKU, Command)] {
        let now = Summary(product)
        let listPrice = Money(amount: item.price, currency: item.currency)
        var offer = SetOffer(
            sku: item.sku,
            location: settings.location,
            price: product.price == listPrice ? nil : product.price,
            attributes: product.attributes.filter { !item.attributes.contains($0) }
        )
        if now.price != before.price { offer.fields.insert(.price) }
        if now.attributes != before.attributes { offer.fields.insert(.attributes) }
        // An offer that overrides nothing is worth sending only to replace another.
        if isNew, offer.price == nil, offer.attributes.isEmpty,
            try await destination.agent.offer(item.sku) == nil
        {
            offer.fields = []
        }
        var commands: [Command] = offer.fields.isEmpty ? [] : [.setOffer(offer)]
        if let code = product.barcode, now.barcode != before.barcode, !item.has(ItemCode(code)) {
            var edit = UpsertItem(sku: item.sku, title: "", fields: .barcodes)
            edit.barcodes = [code]
            edit.addsCodes = true
            commands.append(.upsertItem(edit))
        }
        return commands.map { (product.sku, $0) }
    }

    /// Gives the default safety stock to the items that the store reports for the first time, unless they have one.
    func setSafetyStock(of skus: Set<SKU>) async throws {
        guard settings.safetyStock > 0 else { return }
        let measures = destination.measures
        let done = try await destination.records(named: skus.map { Record.stocked + $0.text })
        for skus in skus.filter({ done[Record.stocked + $0.text] == nil }).sorted().batches {
            var findings = Findings()
            var policies: [(SKU, Command)] = []
            for view in try await levels(of: skus) {
                findings.batch.records[Record.stocked + view.sku.text] = ""
                guard view.level.safetyStock == 0 else { continue }
                let policy = SetStockPolicy(
                    sku: view.sku,
                    location: view.location,
                    safetyStock: measures[view.sku].steps(wholeUnits: settings.safetyStock)
                )
                policies.append((view.sku, .setStockPolicy(policy)))
            }
            try await send(policies, &findings)
            try await destination.commit(findings)
        }
    }

    /// Returns the levels of those items that the catalogue has, under the given SKUs.
    private func levels(of skus: [SKU]) async throws -> [LevelView] {
        let found = try await client.items(skus, .linearizable)
        return try await withThrowingTaskGroup(of: LevelView.self) { [client, settings] group in
            for sku in Set(found.value.flatMap(\.skus)).intersection(skus) {
                group.addTask {
                    try await client.stockLevel(
                        sku,
                        at: settings.location,
                        .session(minPosition: found.position)
                    ).value.replacingSKUs { _ in sku }
                }
            }
            return try await group.reduce(into: []) { $0.append($1) }
        }
    }

    /// Sends commands, quarantines the products whose commands are refused, and returns the items that have their barcodes.
    @discardableResult
    private func send(
        _ commands: [(SKU, Command)],
        _ findings: inout Findings
    ) async throws -> [SKU: SKU] {
        var holders: [SKU: SKU] = [:]
        for commands in commands.batches {
            let requests = commands.map { Request(id: .mint(), actor: client.actor, command: $0.1) }
            for ((sku, command), result) in zip(commands, try await client.batch(requests)) {
                switch result {
                case .success(let answer):
                    guard case .setOffer = command else { continue }
                    findings.batch.records[Record.lastOffer] = "\(answer.position)"
                // Another store has just created the same item.
                case .failure(let error) where error.reason == .versionMismatch: continue
                case .failure(let error):
                    guard
                        error.refusal != nil
                            || [.invalidArgument, .permissionDenied].contains(error.code)
                    else {
                        throw error
                    }
                    if case .barcodeTaken(_, by: let holder)? = error.refusal {
                        holders[sku] = holder
                    }
                    findings.quarantined.append(
                        QuarantinedRow(
                            section: QuarantinedRow.catalogue,
                            values: ["sku": sku.text],
                            reason: "\(error)",
                            subject: Self.quarantineID(of: sku)
                        )
                    )
                }
            }
        }
        return holders
    }

    private static func quarantineID(of sku: SKU) -> String {
        digest([QuarantinedRow.catalogue, sku.text])
    }
}

extension Array {
    /// The elements in parts that fit into one call to the cluster.
    var batches: [[Element]] {
        let size = LedgerLimits.batchCommandsMax
        return stride(from: 0, to: count, by: size).map { Array(self[$0...].prefix(size)) }
    }
}

extension Money {
    /// The price as it is kept in a record.
    var record: String { "\(amount)\(currency)" }
}
