import Ledger
import NFe

/// Finds the items of an invoice's lines.
///
/// The user's answer comes first, then the barcode of the unit of sale, the supplier's code, and last the barcode of
/// the unit of taxation, which may be that of a can inside a six-pack.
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
        let byCode = Dictionary(listed.map { ($0.code, $0.sku) }) { first, _ in first }
        let bySKU = Dictionary(grouping: listed, by: \.sku)
        // A product has several lines if it comes from several lots.
        func product(_ line: NFe.Line) -> [String] {
            [line.code, line.description, line.sold.unit]
        }
        let byProduct = Dictionary(
            lines.compactMap { line in answers[line.number].map { (product(line), $0) } }
        ) { first, _ in first }
        let items = try await items(
            answers.values.compactMap(\.sku) + lines.compactMap { byCode[$0.code] }
        )
        let scanned = try await search(lines.flatMap { [$0.sold.gtin, $0.taxed.gtin] })
        return try lines.map { line in
            var match = LineMatch(line)
            let answer = answers[line.number] ?? byProduct[product(line)] ?? .init()
            match.isSkipped = answer.isSkipped
            guard !answer.isSkipped else { return match }
            if let sku = answer.sku, items[sku] == nil {
                throw InvoiceError(
                    .choiceRefused,
                    "line \(line.number): there is no active item \(sku)"
                )
            }
            let candidates: [(Item?, LineMatch.Basis)] = [
                (answer.sku.flatMap { items[$0] }, .answer),
                (line.sold.gtin.flatMap { scanned[$0] }, .gtin),
                (byCode[line.code].flatMap { items[$0] }, .code),
                (line.taxed.gtin.flatMap { scanned[$0] }, .gtin),
            ]
            guard case (let item?, let basis)? = candidates.first(where: { $0.0 != nil }) else {
                return match
            }
            (match.item, match.basis) = (item, basis)
            let size = try answer.pack.map { try Self.size(of: $0, item.measure, line.number) }
            match.count(listed: bySKU[item.sku] ?? [], answered: size)
            return match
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
