import AgentCore
import Ledger
import LedgerAPI
import LedgerClient
import StoreAgent

/// Brings a store's products, prices and default safety stock into the ledger.
///
/// These are commands and not facts, so they need the cluster. Each sets a value, so sending it again after a crash
/// does no harm. Progress is committed after each call, so that a large first load survives a poor link.
struct Catalogue {
    /// What the store last said about a product, so that only changes are sent and head office's edits otherwise stay.
    private struct Summary: Equatable {
        var price: Substring = "", attributes: Substring = "", barcode: Substring = ""
        var unit: Substring = ""

        init(_ product: Product) {
            price = product.price.map(\.record)?[...] ?? ""
            let texts = product.attributes.flatMap { [$0.name, $0.value] }
            unit = product.unit?[...] ?? "?"
            attributes = texts.isEmpty ? "" : digest(texts)[...]
            barcode = product.barcode.map { digest([$0])[...] } ?? ""
        }

        init(record: String?) {
            let parts = record?.split(separator: " ", omittingEmptySubsequences: false) ?? []
            guard parts.count == 4 else { return }
            (price, attributes, barcode, unit) = (parts[0], parts[1], parts[2], parts[3])
        }

        var record: String { "\(price) \(attributes) \(barcode) \(unit)" }
    }

    let settings: SourceSettings
    let client: EstoqueClient
    let destination: AgentDestination

    /// Creates the items that the catalogue lacks, and sends the changes to the others.
    func publish(_ products: [Product]) async throws {
        let latest = Dictionary(products.map { ($0.sku, $0) }) { $1 }
        let records = try await destination.records(
            named: latest.keys.map { Record.product + $0.text }
        )
        let changed = latest.values.filter {
            records[Record.product + $0.sku.text] != Summary($0).record
        }
        for products in changed.sorted(by: { $0.sku < $1.sku }).batches {
            var findings = Findings()
            let items = try await items(for: products, &findings)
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
                findings.batch.records[name] = Summary(product).record
                if let price = product.price, before.price != price.record {
                    findings.batch.records[Record.price + product.sku.text] = price.record
                }
            }
            _ = try await send(edits, &findings)
            try await destination.commit(findings)
        }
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

    /// Returns the products' items, after creating those that are missing.
    private func items(
        for products: [Product],
        _ findings: inout Findings
    ) async throws -> [SKU: Item] {
        let skus = products.map(\.sku)
        var items = try await client.items(skus, .linearizable).value
        let known = Set(items.flatMap(\.skus))
        let creations = products.filter { !known.contains($0.sku) }.map { product in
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
            return (product.sku, Command.upsertItem(edit))
        }
        if try await send(creations, &findings) {
            items = try await client.items(skus, .linearizable).value
        }
        return Dictionary(items.flatMap { item in item.skus.map { ($0, item) } }) { $1 }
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
        return commands.map { (item.sku, $0) }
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
            _ = try await send(policies, &findings)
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

    /// Sends commands, quarantines the items whose commands are refused, and returns whether there were any commands.
    private func send(_ commands: [(SKU, Command)], _ findings: inout Findings) async throws -> Bool
    {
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
                    findings.quarantined.append(
                        QuarantinedRow(
                            section: ProductColumns.section,
                            values: ["sku": sku.text],
                            reason: "\(error)"
                        )
                    )
                }
            }
        }
        return !commands.isEmpty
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
