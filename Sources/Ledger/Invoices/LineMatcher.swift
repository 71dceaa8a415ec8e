import Ledger
import NFe

/// Gathers the evidence about an invoice's lines from the ledger, and matches each line with it.
struct LineMatcher {
    /// The number of barcodes that are looked up at once.
    private static let searchesInFlight = 4
    private static let itemsPerRead = 100

    let source: any InvoiceSource
    let listed: [SupplierItem]
    let answers: [Int: InvoiceChoices.Answer]

    func match(_ lines: [NFe.Line]) async throws -> [LineMatch] {
        if let stray = answers.keys.sorted().first(where: { !(1...lines.count ~= $0) }) {
            throw InvoiceError(.choiceRefused, "the invoice has no line \(stray)")
        }
        let unmatched = lines.map(LineMatch.init)
        let answers = answers(to: unmatched)
        let byCode = Dictionary(listed.map { ($0.code, $0) }) { first, _ in first }
        let bySKU = Dictionary(grouping: listed, by: \.sku)
        let byProduct = Dictionary(grouping: listed.filter(\.code.isEmpty)) {
            Fingerprint(of: $0)?.product ?? ""
        }
        // A bill, a crate or a service often repeats the code of the goods that it concerns.
        let products = Dictionary(
            grouping: unmatched.filter { !$0.isLeftOutByCFOP },
            by: \.line.code
        )
        .mapValues { Set($0.map(\.fingerprint.product)) }
        let entries =
            lines.compactMap { byCode[$0.code] }
            + unmatched.flatMap { byProduct[$0.fingerprint.product] ?? [] }
        let items = try await items(answers.compactMap(\.sku) + entries.map(\.sku))
        let scanned = try await search(lines.flatMap { [$0.sold.gtin, $0.taxed.gtin] })
        func listing(_ entry: SupplierItem) -> ItemClues.Listing? {
            items[entry.sku].map { ItemClues.Listing(entry: entry, item: $0) }
        }
        return try zip(unmatched, answers).map { start, answer in
            var match = start
            let (line, product) = (match.line, match.fingerprint.product)
            match.isSkipped = answer.isSkipped || match.isLeftOutByCFOP && answer == .init()
            guard !match.isSkipped else { return match }
            if let sku = answer.sku, items[sku] == nil {
                throw InvoiceError(
                    .choiceRefused,
                    "line \(line.number): there is no active item \(sku)"
                )
            }
            let clues = ItemClues(
                bySoldBarcode: line.sold.gtin.flatMap { scanned[$0] },
                byTaxedBarcode: line.taxed.gtin.flatMap { scanned[$0] },
                byCode: byCode[line.code].flatMap(listing),
                byFingerprint: (byProduct[product] ?? []).compactMap(listing),
                isCodeShared: products[line.code]?.contains { $0 != product } ?? false
            )
            match.identify(clues, answered: answer.sku.flatMap { items[$0] })
            var entry: SupplierItem?
            if let item = match.item {
                let own = bySKU[item.sku] ?? []
                entry = own.first { $0.code == line.code } ?? own.first { $0.code.isEmpty }
                match.count(
                    item,
                    entry: entry,
                    answered: try answer.pack.map {
                        try Self.size(of: $0, item.measure, line.number)
                    },
                    isTaxedAsOther: clues.byTaxedBarcode?.sku ?? item.sku != item.sku
                )
            }
            match.treat(as: answer.treatment, entry: entry)
            return match
        }
    }

    /// Returns the answer for each line.
    ///
    /// A product has several lines if it comes from several lots, or partly as a bonus. What a line's own answer leaves
    /// open is taken from the answer to another line with the same evidence.
    private func answers(to matches: [LineMatch]) -> [InvoiceChoices.Answer] {
        func spread<Value>(
            _ part: (InvoiceChoices.Answer) -> Value?,
            over evidence: (NFe.Line) -> [String]
        ) -> [Value?] {
            let own = matches.map { answers[$0.line.number].flatMap(part) }
            let keys = matches.map {
                [$0.fingerprint.product, $0.line.description] + evidence($0.line)
            }
            let shared = Dictionary(zip(keys, own)) { first, second in first ?? second }
            return zip(keys, own).map { $1 ?? shared[$0] ?? nil }
        }
        let skus = spread(\.sku) { _ in [] }
        let packs = spread(\.pack) { line in
            let (sold, taxed) = (line.sold, line.taxed)
            let ratio = taxed.amount.share(
                NFe.Count.one,
                of: max(1, sold.amount),
                rounding: .nearest
            )
            return [sold.unit, taxed.unit, "\(ratio)"]
        }
        let treatments = spread(\.treatment) { [$0.cfop] }
        let skips = spread({ $0.isSkipped ? true : nil }, over: { [$0.cfop, $0.sold.unit] })
        return matches.enumerated().map { index, match in
            let own = answers[match.line.number]
            // An item that was named for another line is no reason to book a line that its CFOP leaves out.
            if own == nil, match.isLeftOutByCFOP, treatments[index] == nil { return .init() }
            return InvoiceChoices.Answer(
                sku: skus[index],
                pack: packs[index],
                treatment: treatments[index],
                isSkipped: own?.isSkipped ?? skips[index] ?? false
            )
        }
    }

    private static func size(
        of pack: InvoiceChoices.Pack,
        _ measure: Measure,
        _ number: Int
    ) throws -> Quantity {
        let size: Quantity? =
            switch pack {
            case .steps(let steps): steps
            case .typed(let text): try? measure.quantity(text)
            }
        guard let size, size > 0 else {
            throw InvoiceError(
                .choiceRefused,
                "line \(number): the pack size must be above zero, with at most \(measure.decimals) decimal places"
            )
        }
        return size
    }

    /// Returns the active items among `skus`.
    private func items(_ skus: [SKU]) async throws -> [SKU: Item] {
        let distinct = Array(Set(skus))
        var found: [SKU: Item] = [:]
        for start in stride(from: 0, to: distinct.count, by: Self.itemsPerRead) {
            let chunk = Array(distinct[start...].prefix(Self.itemsPerRead))
            for item in try await source.items(chunk) where item.state == .active {
                found[item.sku] = item
            }
        }
        return found
    }

    /// Returns the item of each barcode that an active item has.
    private func search(_ gtins: [String?]) async throws -> [String: Item] {
        var waiting = Set(gtins.compactMap { $0 })
        return try await withThrowingTaskGroup(of: (String, Item?).self) { [source] group in
            var found: [String: Item] = [:]
            func startNext() {
                guard let gtin = waiting.popFirst() else { return }
                group.addTask { (gtin, try await source.search(gtin)) }
            }
            for _ in 0..<Self.searchesInFlight { startNext() }
            while let (gtin, item) = try await group.next() {
                if item?.has(ItemCode(gtin)) == true { found[gtin] = item }
                startNext()
            }
            return found
        }
    }
}
