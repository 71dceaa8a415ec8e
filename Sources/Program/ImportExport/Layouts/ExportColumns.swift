import Foundation
import ProcessSupport
import Tabular

/// The positions of the columns in another system's export; see ``ShopSystem`` for their meanings.
struct ExportColumns: Sendable {
    /// The columns of one role that belong to one store, of which the first with a value counts.
    typealias StoreColumns = (store: String, indexes: [Int])

    /// The kinds of import that can read an export, named like ``RowMapping/kind``.
    enum Kind: String, Sendable {
        case items, offers, stock
        case costs = "opening-costs"
    }

    let system: ShopSystem
    let kind: Kind
    let separator: UInt8
    /// The line number of the header row.
    let line: Int
    let texts: [String]
    private(set) var options: [(name: Int?, value: Int)] = []
    private(set) var storePrices: [StoreColumns] = []
    private(set) var storeQuantities: [StoreColumns] = []
    private(set) var storeSells: [StoreColumns] = []
    /// The standard columns that the user has added to the export or has mapped, such as `currency`.
    private(set) var added: [(index: Int, name: String)] = []
    private var indexes: [ShopSystem.Role: [Int]] = [:]
    private var conditions: [ShopSystem.Trait: [[(index: Int, values: Set<String>)]]] = [:]

    /// The roles for which the user may choose another column.
    private static let mappable: [ShopSystem.Role] = [
        .sku, .title, .price, .barcode, .cost, .location, .quantity,
    ]
    /// The ways of writing an option's number.
    private static let numerals = ["one", "two", "three", "four"]

    /// Returns the columns of a file that a known system has exported, or nil for any other file.
    static func find<Rows: RowMapping>(
        in input: some TableInput,
        of rows: Rows.Type,
        _ map: ColumnMap
    ) throws -> ExportColumns? {
        guard let kind = Kind(rawValue: rows.kind) else { return nil }
        for separator in input.separators {
            var reader = try input.reader(separator: separator)
            var row = TableRow()
            var rowsChecked = 0
            while rowsChecked < HeaderSearch.rowsMax, try reader.next(&row) {
                guard !row.isBlank else { continue }
                rowsChecked += 1
                guard row.problem == nil, row.count > 2 else { continue }
                let texts = (0..<row.count).map(row.trimmed)
                let simple = texts.map(ColumnName.simplified)
                let system = ShopSystem.known.first {
                    $0.signature.allSatisfy { !positions(of: $0, in: simple).isEmpty }
                }
                guard let system else { continue }
                var map = map
                for (names, meaning) in system.meanings where meaning.isEmpty || kind == .items {
                    for index in positions(of: names, in: simple)
                    where map.meaning(of: texts[index]) == nil {
                        map.add(texts[index], meaning)
                    }
                }
                let names = try TableHeader.names(texts, of: rows, map)
                // An export to which the user has added a movement or a location's amount is a list of their own.
                let ownColumns = kind == .stock ? StockRows.movements : ["location"]
                guard !ownColumns.contains(where: { names.contains($0) }),
                    kind != .offers || system.columns[.storePrice] != nil
                else { return nil }
                return ExportColumns(system, kind, separator, row.line, texts, names, map)
            }
        }
        return nil
    }

    private static func positions(of names: ShopSystem.Names?, in simple: [String]) -> [Int] {
        (names ?? "").split(separator: "|").compactMap {
            simple.firstIndex(of: ColumnName.simplified(String($0)))
        }
    }

    private init(
        _ system: ShopSystem,
        _ kind: Kind,
        _ separator: UInt8,
        _ line: Int,
        _ texts: [String],
        _ names: [String?],
        _ map: ColumnMap
    ) {
        (self.system, self.kind, self.separator, self.line) = (system, kind, separator, line)
        self.texts = texts
        let simple = texts.map(ColumnName.simplified)
        let meanings = texts.map(map.meaning)
        indexes = system.columns.mapValues { Self.positions(of: $0, in: simple) }
        for role in Self.mappable {
            indexes[role] =
                meanings.firstIndex(of: role.rawValue).map { [$0] }
                ?? all(role).filter { meanings[$0] == nil }
        }
        for role in [.barcode, .cost, .location] as [ShopSystem.Role] where self[role] == nil {
            indexes[role] = names.firstIndex(of: role.rawValue).map { [$0] }
        }
        if self[.quantity] == nil {
            indexes[.quantity] = all(.available).filter { meanings[$0] == nil }
        }
        // The units for sale need no deduction, and can't be compared with a column that the user has chosen.
        if all(.quantity).contains(where: all(.available).contains) { indexes[.withheld] = nil }
        if meanings.contains("opening") { (indexes[.available], indexes[.book]) = (nil, nil) }
        conditions = system.traits.mapValues { conditions in
            conditions.compactMap { condition in
                let tests = condition.compactMap { names, values in
                    Self.positions(of: names, in: simple).first.map { (index: $0, values: values) }
                }
                let applies = tests.allSatisfy { meanings[$0.index] != "" }
                return tests.count == condition.count && applies ? tests : nil
            }
        }
        findOptions(in: simple)
        findStores(among: texts.indices.filter { meanings[$0] == nil && !texts[$0].isEmpty })
        let own = Self.mappable.map(\.rawValue)
        let allowed: [Kind: [String]] = [.stock: ["document", "really"], .costs: ["currency"]]
        let tested = conditions.values.joined().joined().map(\.index)
        added = names.enumerated().compactMap { index, name in
            guard let name, !own.contains(name), !tested.contains(index),
                allowed[kind]?.contains(name) != false
            else { return nil }
            return (index, name)
        }
    }

    private mutating func findOptions(in simple: [String]) {
        func numbered(_ role: ShopSystem.Role, _ number: Int) -> Int? {
            (["\(number + 1)"] + Self.numerals.dropFirst(number).prefix(1)).flatMap {
                Self.positions(of: system.columns[role]?.replacing("#", with: $0), in: simple)
            }.first
        }
        while let value = numbered(.optionValue, options.count) {
            let name = numbered(.optionName, options.count)
            options.append((name, value))
        }
    }

    private mutating func findStores(among free: [Int]) {
        storePrices = perStore(.storePrice, among: free)
        storeSells = perStore(.storeSells, among: free)
        guard self[.quantity] == nil else { return }
        if self[.location] == nil, let last = self[.lastBeforeStores] {
            storeQuantities = free.filter { $0 > last }.map { (texts[$0], [$0]) }
        } else {
            storeQuantities = perStore(.storeQuantity, among: free)
        }
    }

    private func perStore(_ role: ShopSystem.Role, among free: [Int]) -> [StoreColumns] {
        var found: [StoreColumns] = []
        for pattern in (system.columns[role] ?? "").split(separator: "|") {
            let start = pattern.prefix { $0 != "*" }
            let end = pattern.dropFirst(start.count + 1)
            for index in free {
                let text = texts[index]
                let store = String(text.dropFirst(start.count).dropLast(end.count))
                guard !store.isEmpty, text.hasSuffix(end),
                    text.prefix(start.count)
                        .compare(start, options: [.caseInsensitive, .diacriticInsensitive])
                        == .orderedSame
                else { continue }
                if let known = found.firstIndex(where: { $0.store == store }) {
                    found[known].indexes.append(index)
                } else {
                    found.append((store, [index]))
                }
            }
        }
        return found
    }

    subscript(role: ShopSystem.Role) -> Int? { indexes[role]?.first }

    func all(_ role: ShopSystem.Role) -> [Int] { indexes[role] ?? [] }

    var hasQuantities: Bool { self[.quantity] != nil || !storeQuantities.isEmpty }
    /// The standard column that the quantities are read as.
    var quantityName: String { self[.book] == nil ? "opening" : "counted" }
    var hasCosts: Bool { self[.cost] != nil || self[.extras] != nil }

    /// Returns whether a row has a trait; a cell may list several values, as in `variable, virtual`.
    func row(_ row: TableRow, is trait: ShopSystem.Trait) -> Bool {
        (conditions[trait] ?? []).contains { condition in
            condition.allSatisfy { index, values in
                let text = FieldText.plain(row.trimmed(index).replacing(", ", with: ","))
                guard !text.isEmpty else { return values.contains("") }
                return text.lowercased().split(separator: ",").contains {
                    values.contains(String($0))
                }
            }
        }
    }

    /// The standard column that each of the file's columns is read as, or nil.
    var names: [String?] {
        let fields: [(Int?, String)] =
            switch kind {
            case .items:
                [
                    (self[.title], "title"),
                    (self[.price] ?? storePrices.first?.indexes.last, "price"),
                    (self[.barcode], "barcodes"),
                    (
                        added.contains { $0.name == "unit" }
                            ? nil : conditions[.weighed]?.first?.first?.index, "unit"
                    ),
                ]
            case .offers: storePrices.map { ($0.indexes.last, "price") }
            // Of several quantities, the first in the file is the present one, and a later one has corrections.
            case .stock:
                [
                    (self[.location], "location"), (all(.quantity).min(), quantityName),
                    (self[.book], "book"),
                ]
                    + storeQuantities.map { ($0.indexes.min(), "opening") }
            case .costs: [(self[.cost], "unit_cost")]
            }
        var names = [String?](repeating: nil, count: texts.count)
        for (index, name) in added { names[index] = name }
        for case (let index?, let name) in fields + [(self[.sku], "sku")] { names[index] = name }
        return names
    }
}
