import Ledger
import ProcessSupport

/// Decides which item each row of a products sheet is, and which rows are variants of one product.
///
/// 1. A row keeps its code, unless it has none or shares it with other colours or sizes. Then a SKU is made.
/// 2. A variant that the ledger has keeps its SKU, even if the rows that shared its code are missing or new.
/// 3. A made SKU never takes over another item of the ledger.
/// 4. Rows with options form a product by their reference, or else by their shared code, or else by their name.
/// 5. A product's options that differ only in case or accents get the spelling of their first row.
struct SheetItems: Sendable {
    /// The cells that a row has as a line of an items file.
    struct Entry: Sendable {
        var sku: String
        var title: String
        var product = ""
        var productTitle = ""
        var options: [Attribute] = []
        /// Whether an earlier row has the same item for another location, so that this one only adds stock.
        var isFurtherLocation = false
    }

    /// The entry of each row by its line; a row that only heads a group of variants has none.
    private(set) var entries: [Int: Result<Entry, Rejection>] = [:]
    /// The made SKUs that the ledger doesn't have yet, in the order of their lines.
    private(set) var newSKUs: [(line: Int, sku: SKU)] = []

    private let ledger: [SKU: Item]
    /// The codes that rows of one product with different options have.
    private let sharedCodes: Set<String>

    /// Returns the SKUs whose items the initializer must be given, if the ledger has them.
    static func candidates(of rows: [SheetRow]) -> Set<SKU> {
        Set(rows.flatMap { [SKU($0.code), $0.madeSKU] }.compactMap(\.self))
    }

    /// Creates the entries; with `namesProducts`, the column of references is known to have the products' ids.
    init(_ rows: [SheetRow], namesProducts: Bool, ledger: [SKU: Item]) {
        self.ledger = ledger
        let variants = rows.filter { !$0.options.isEmpty }
        sharedCodes = Set(
            Dictionary(grouping: variants.filter(\.hasValidCode), by: \.code).filter { _, rows in
                Set(rows.map(\.options.variantKey)).count > 1
                    && Self.commonName(rows.map(\.name)) != nil
            }.keys
        )
        let groupsByReference = namesProducts || !Self.hasReferenceForEachVariant(variants)
        let groupCodes = sharedCodes.union(variants.map(\.reference)).subtracting([""])
        var planned: [(row: SheetRow, entry: Entry)] = []
        var names: [String: [String]] = [:]
        for row in rows {
            if row.options.isEmpty, !row.hasStock, groupCodes.contains(row.code), !namesProducts {
                names[row.code, default: []].append(row.name)
                continue
            }
            do throws(Rejection) {
                var entry = Entry(sku: try sku(of: row), title: row.name, options: row.options)
                if namesProducts || !row.options.isEmpty {
                    let isShared = entry.sku != row.code || sharedCodes.contains(row.code)
                    entry.product = groupsByReference ? row.reference : ""
                    if entry.product.isEmpty, isShared, !row.options.isEmpty {
                        entry.product = row.code
                    }
                }
                planned.append((row, entry))
            } catch {
                entries[row.line] = .failure(error)
            }
        }
        groupByName(&planned)
        Self.unifySpellings(&planned)
        for (row, entry) in planned where !entry.product.isEmpty {
            names[entry.product, default: []].append(row.name)
        }
        let titles = names.mapValues {
            Self.commonName($0) ?? $0.filter { !$0.isEmpty }.min() ?? ""
        }
        for index in planned.indices { complete(&planned[index].entry, titles) }
        add(planned, namesProducts: namesProducts)
    }

    private func present(_ sku: String) -> Item? { SKU(sku).flatMap { ledger[$0] } }

    private mutating func sku(of row: SheetRow) throws(Rejection) -> String {
        guard let made = row.madeSKU else { return row.code }
        let key = row.options.variantKey
        if present(row.code)?.options.variantKey == key { return row.code }
        let isNeeded = row.code.isEmpty || sharedCodes.contains(row.code)
        guard let item = ledger[made] else {
            guard isNeeded else { return row.code }
            newSKUs.append((row.line, made))
            return made.text
        }
        let isOfProduct = !item.product.isEmpty && [row.code, row.reference].contains(item.product)
        let hasName = MadeSKU.folded(item.title) == MadeSKU.folded(row.name)
        if item.options.variantKey == key, isOfProduct || hasName { return made.text }
        guard isNeeded else { return row.code }
        throw Rejection(
            .skuTaken,
            """
            sku '\(made)' would be made for the line, but '\(Printable.shortened(item.title))' has it: write it in \
            the line if that is the same item, or else write another code
            """
        )
    }

    /// Gives the remaining variants the product that the ledger has for them or their name, or else a new one.
    private func groupByName(_ planned: inout [(row: SheetRow, entry: Entry)]) {
        let open = planned.indices.filter {
            planned[$0].entry.product.isEmpty && !planned[$0].row.options.isEmpty
        }
        for (name, indexes) in Dictionary(
            grouping: open,
            by: { MadeSKU.part(planned[$0].row.name) }
        ) {
            let own = indexes.map { present(planned[$0].entry.sku)?.product ?? "" }
            let common = name.isEmpty ? "" : own.filter { !$0.isEmpty }.min() ?? name.lowercased()
            for (index, product) in zip(indexes, own) {
                planned[index].entry.product = product.isEmpty ? common : product
            }
        }
    }

    private static func unifySpellings(_ planned: inout [(row: SheetRow, entry: Entry)]) {
        var spellings: [[String]: Attribute] = [:]
        for (index, (_, entry)) in planned.enumerated() where !entry.product.isEmpty {
            planned[index].entry.options = entry.options.map { option in
                let key = [entry.product, option.name, MadeSKU.folded(option.value)]
                let first = spellings[key] ?? option
                spellings[key] = first
                return first
            }
        }
    }

    /// Adds the product's title, and keeps what the ledger knows better than the sheet.
    private func complete(_ entry: inout Entry, _ titles: [String: String]) {
        entry.productTitle = titles[entry.product] ?? ""
        guard let item = present(entry.sku) else {
            // Merged cells leave the name in a product's first row only.
            if entry.title.isEmpty { entry.title = entry.productTitle }
            return
        }
        if item.product == entry.product, !item.productTitle.isEmpty,
            item.productTitle != item.title
        {
            entry.productTitle = item.productTitle
        }
        // The item may have further options, or call them by other names.
        let values = Set(item.options.map(\.value))
        if !entry.options.isEmpty, entry.options.allSatisfy({ values.contains($0.value) }) {
            entry.options = item.options
        }
    }

    /// Records the entries, and refuses twin variants of a product that the import has formed itself.
    private mutating func add(_ planned: [(row: SheetRow, entry: Entry)], namesProducts: Bool) {
        let variants = Dictionary(grouping: planned.filter { !$0.entry.options.isEmpty }) {
            [$0.entry.product] + $0.entry.options.variantKey
        }
        var digests: Set<UInt64> = []
        for (row, var entry) in planned {
            let alike =
                entry.product.isEmpty ? nil : variants[[entry.product] + entry.options.variantKey]
            // Variants that the ledger has are left to be updated.
            if !namesProducts, present(entry.sku) == nil,
                let twin = alike?.first(where: { $0.entry.sku != entry.sku })
            {
                let message = """
                    line \(twin.row.line) has the same product, colour and size under another code: give different \
                    products different names or references
                    """
                entries[row.line] = .failure(Rejection(.sameVariant, message))
                continue
            }
            if let digest = row.digest {
                entry.isFurtherLocation = !digests.insert(digest).inserted
            }
            entries[row.line] = .success(entry)
        }
    }

    /// Returns whether each variant has a reference of its own, such as its maker's, although names repeat.
    private static func hasReferenceForEachVariant(_ variants: [SheetRow]) -> Bool {
        let rows = variants.filter { !$0.reference.isEmpty }
        let references = Set(rows.map(\.reference)).count
        return Set(rows.map { [$0.reference] + $0.options.variantKey }).count == references
            && Set(rows.map { [$0.name] + $0.options.variantKey }).count == references
            && Set(rows.map(\.name)).count < references
    }

    /// Returns the words with which all of the names begin, or nil if they begin differently; empty names don't count.
    private static func commonName(_ names: [String]) -> String? {
        let all = Set(names).subtracting([""]).sorted().map { $0.split(separator: " ") }
        guard var common = all.first else { return "" }
        for words in all.dropFirst() {
            common = zip(common, words).prefix {
                MadeSKU.folded(String($0)) == MadeSKU.folded(String($1))
            }.map(\.0)
        }
        while common.last?.contains(where: { $0.isLetter || $0.isNumber }) == false {
            common.removeLast()
        }
        guard !common.isEmpty else { return nil }
        let name = common.joined(separator: " ")
        return name.hasSuffix(",") ? String(name.dropLast()) : name
    }
}
