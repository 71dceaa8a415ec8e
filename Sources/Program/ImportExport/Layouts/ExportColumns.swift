import ProcessSupport
import Tabular

/// The positions of the columns in another system's export; see ``ShopSystem`` for their meanings.
struct ExportColumns: Sendable {
    /// A column that belongs to one store.
    typealias StoreColumn = (index: Int, store: String)

    let system: ShopSystem
    let kind: ListKind
    let separator: UInt8
    /// The line number of the header row.
    let line: Int
    let texts: [String]
    let key, sku, title, price, barcode, location, type, relatives, view, extras, status: Int?
    let optionLabels, isWeighed: Int?
    let options: [(name: Int?, value: Int)]
    let quantities: [Int]
    let storePrices: [StoreColumn]
    let storeQuantities: [StoreColumn]
    /// The standard columns that the user has added to the export or has mapped, such as `currency`.
    let added: [(index: Int, name: String)]

    /// Returns the columns of a file that a known system has exported, or nil for any other file.
    static func find<Rows: RowMapping>(
        in input: some TableInput,
        of rows: Rows.Type,
        _ map: ColumnMap
    ) throws -> ExportColumns? {
        guard let kind = ListKind(rawValue: rows.kind) else { return nil }
        for separator in input.separators {
            var reader = try input.reader(separator: separator)
            var row = TableRow()
            var rowsChecked = 0
            while rowsChecked < HeaderSearch.rowsMax, try reader.next(&row) {
                guard !row.isBlank else { continue }
                rowsChecked += 1
                guard row.problem == nil, row.count > 2 else { continue }
                let texts = (0..<row.count).map(row.trimmed)
                let simple = Set(texts.map(ColumnName.simplified))
                let system = ShopSystem.all.first {
                    $0.signature.allSatisfy { $0.contains(where: simple.contains) }
                }
                guard let system else { continue }
                let names = try TableHeader.names(texts, of: rows, map)
                // An export to which the user has added a movement or a location's price is a list of their own.
                let ownColumns = kind == .stock ? StockRows.movements : ["location"]
                guard !ownColumns.contains(where: { names.contains($0) }),
                    kind != .offers || !system.storePrice.isEmpty
                else { return nil }
                return ExportColumns(system, kind, separator, row.line, texts, names, map)
            }
        }
        return nil
    }

    private init(
        _ system: ShopSystem,
        _ kind: ListKind,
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
        func index(_ ways: [String]) -> Int? { ways.compactMap(simple.firstIndex(of:)).first }
        /// Returns the columns of a standard field, for which the user's mapping wins over the system's names.
        func all(_ field: String, _ ways: [String]) -> [Int] {
            if let mapped = meanings.firstIndex(of: field) { return [mapped] }
            return ways.compactMap(simple.firstIndex(of:)).filter { meanings[$0] == nil }
        }
        func perStore(_ ways: [String]) -> [StoreColumn] {
            texts.enumerated().compactMap { index, text in
                guard meanings[index] == nil, text.hasSuffix("]"),
                    let bracket = text.firstIndex(of: "["),
                    ways.contains(ColumnName.simplified(String(text[..<bracket])))
                else { return nil }
                return (index, String(text[bracket...].dropFirst().dropLast()))
            }
        }
        key = index(system.key)
        sku = all("sku", system.sku).first
        title = all("title", system.title).first
        price = all("price", system.price).first
        barcode = all("barcodes", system.barcode).first ?? names.firstIndex(of: "barcodes")
        location = all("location", system.location).first ?? names.firstIndex(of: "location")
        type = index(system.type)
        relatives = index(system.relatives)
        view = index(system.view)
        extras = index(system.extras)
        status = index(system.status.column)
        optionLabels = index(system.optionLabels)
        isWeighed = index(system.isWeighed).flatMap {
            ["unit", nil].contains(meanings[$0]) ? $0 : nil
        }
        var options: [(name: Int?, value: Int)] = []
        func numbered(_ ways: [String]) -> Int? {
            index(ways.map { $0.replacing("#", with: "\(options.count + 1)") })
        }
        while let value = numbered(system.optionValue) {
            options.append((numbered(system.optionName), value))
        }
        self.options = options
        quantities = all("opening", system.quantity)
        storePrices = perStore(system.storePrice)
        if !quantities.isEmpty {
            storeQuantities = []
        } else if location == nil, let last = index(system.lastBeforeStores) {
            storeQuantities = texts.indices.dropFirst(last + 1)
                .filter { meanings[$0] == nil && !texts[$0].isEmpty }.map { ($0, texts[$0]) }
        } else {
            storeQuantities = perStore(system.storeQuantity)
        }
        let own = ["sku", "title", "price", "barcodes", "location", "opening"]
        added = names.enumerated().compactMap { [isWeighed] index, name in
            guard let name, !own.contains(name), index != isWeighed,
                kind != .stock || ["document", "really"].contains(name)
            else { return nil }
            return (index, name)
        }
    }

    /// The standard column that each of the file's columns is read as, or nil.
    var names: [String?] {
        let fields: [(Int?, String)] =
            switch kind {
            case .items:
                [
                    (title, "title"), (price ?? storePrices.first?.index, "price"),
                    (barcode, "barcodes"),
                    (added.contains { $0.name == "unit" } ? nil : isWeighed, "unit"),
                ]
            case .offers: storePrices.map { ($0.index, "price") }
            case .stock:
                [(location, "location"), (mainQuantity, "opening")]
                    + storeQuantities.map { ($0.index, "opening") }
            }
        var names = [String?](repeating: nil, count: texts.count)
        for (index, name) in added { names[index] = name }
        for case (let index?, let name) in fields + [(sku, "sku")] { names[index] = name }
        return names
    }

    /// The quantity column that comes first in the file, since a later one only holds corrections.
    private var mainQuantity: Int? {
        quantities.filter { ColumnName.simplified(texts[$0]) != "available" }.min()
            ?? quantities.first
    }
}
