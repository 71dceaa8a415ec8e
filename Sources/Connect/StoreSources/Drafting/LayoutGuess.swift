import ODBC

/// Guesses the settings for a database of an unknown layout, from the names of its columns and samples of their values.
struct LayoutGuess {
    private typealias SourceTable = SourceSchema.SourceTable
    private typealias Names = UsualNames

    private let schema: SourceSchema
    private let products: SourceTable?
    private(set) var content = SettingsDraft.Content()

    init(_ schema: SourceSchema) {
        self.schema = schema
        let described = [Names.skus, Names.prices, Names.barcodes, Names.units, Names.stocks]
        // A line of a sale can have a title and a price too, but it also has a document.
        func score(_ table: SourceTable) -> Int {
            described.count { table.column($0) != nil }
                - (table.column(Names.documents) == nil ? 0 : 3)
        }
        let products = schema.tables.filter { $0.column(Names.titles) != nil && score($0) > 0 }
            .filter { $0.column(Names.skus + Names.products + Names.keys) != nil }
            .max { score($0) < score($1) }
        self.products = products
        let ofItems = schema.tables.filter {
            $0 != products && $0.column(Names.skus + Names.products) != nil
        }
        let movements = ofItems.filter { Self.movementScore($0) > 0 }
            .max { Self.movementScore($0) < Self.movementScore($1) }
        let others = ofItems.filter { Self.movementScore($0) <= 0 } + [products].compactMap(\.self)
        let balances =
            others.first { $0.column(Names.stocks) != nil }
            ?? others.first { $0.column(Names.quantities) != nil }
        // Both tables must be divided by location, or else one location would get the other's rows.
        let tables = [balances, movements].compactMap(\.self)
        if let table = tables.first, let column = table.column(Names.locations),
            tables.allSatisfy({ $0.column(Names.locations) != nil })
        {
            content.locations = schema.values(of: column, in: table, count: 1_000).map { ($0, nil) }
        }
        if let movements { draft(movements: movements) }
        if let balances {
            draft(balances: balances)
        } else {
            content.sections += [
                "",
                "# No table of balances was recognized. Add [store.balances], which gives the first count.",
            ]
        }
        if let products { draft(products: products) }
    }

    /// Returns how much a table looks like one of movements, which is above zero if it may be one.
    private static func movementScore(_ table: SourceTable) -> Int {
        guard table.column(Names.quantities) != nil, table.column(Names.keys) != nil,
            table.column(Names.keys, of: .wholeNumber) != nil || time(in: table) != nil
        else { return 0 }
        func isNamed(_ parts: [String]) -> Bool {
            parts.contains(where: table.name.letters.contains)
        }
        // A table of balances can have an id too, but hardly a kind or a document.
        let signs = [Names.kinds, Names.documents].count { table.column($0) != nil }
        if isNamed(Names.movementTables) { return signs + 4 }
        return signs
            + (isNamed(Names.salesTables)
                ? 2 : isNamed(Names.stocks + ["inventory", "quantit"]) ? 0 : 1)
    }

    private static func time(in table: SourceTable) -> String? {
        table.column(Names.times, of: .time) ?? table.column(
            table.columns.map(\.letters),
            of: .time
        )
            ?? table.column(Array(Names.times.prefix(4)))
    }

    /// Returns the tables that a query of `table`, as `t`, must read, and the expression for its rows' SKU.
    private func source(_ table: SourceTable) -> (from: String, sku: String) {
        let from = "\(table.quoted) t"
        let own = table.column(Names.skus + Names.products + Names.keys) ?? ""
        guard let products, products != table, let sku = products.column(Names.skus),
            let id = products.column(["id"] + Names.products),
            let reference = table.column(Names.products)
        else { return (from, column(own)) }
        // A column such as `product` may hold the SKU itself, and only its values tell.
        let values = Set(schema.values(of: reference, in: table, count: 1_000))
        func matches(_ column: String) -> Int {
            values.intersection(schema.values(of: column, in: products, count: 100_000)).count
        }
        guard matches(id) >= matches(sku) else { return (from, column(reference)) }
        return (
            "\(from) JOIN \(products.quoted) p ON p.\(schema.quoted(id)) = \(column(reference))",
            "p.\(schema.quoted(sku))"
        )
    }

    private func column(_ name: String) -> String { "t.\(schema.quoted(name))" }

    private func locationCondition(_ table: SourceTable) -> String? {
        guard !content.locations.isEmpty else { return nil }
        return table.column(Names.locations).map { "\(column($0)) = :location" }
    }

    private mutating func draft(movements table: SourceTable) {
        let (id, time) = (table.column(Names.keys, of: .wholeNumber), Self.time(in: table))
        guard let cursor = id ?? time, let key = id ?? table.column(Names.keys),
            let quantity = table.column(Names.quantities)
        else { return }
        let kind = table.column(Names.kinds)
        let keys = [
            ("cursor", cursor), ("quantity", quantity), ("kind", kind),
            ("price", table.column(Names.prices)), ("document", table.column(Names.documents)),
            ("time", id == nil ? nil : time),
        ]
        let conditions = ["\(column(cursor)) BETWEEN ? AND ?", locationCondition(table)]
        var suffix = " WHERE " + conditions.compactMap(\.self).joined(separator: " AND ")
        if id != nil { suffix += " ORDER BY \(column(cursor)) \(schema.limit(1_000))" }
        section("movements", table, keys, also: id == nil ? [key] : [], suffix: suffix)
        if id == nil { content.sections.append("key = [\(SettingsDraft.quoted(key))]") }
        // Returns are negative among positive sales too, but they are few.
        let newest = schema.rows(
            "SELECT \(column(quantity)) FROM \(table.quoted) t ORDER BY \(column(cursor)) DESC \(schema.limit(200))"
        )
        if newest.count(where: { $0[0]?.hasPrefix("-") == true }) * 2 > newest.count {
            content.sections.append("signed = true")
        }
        guard let kind else { return }
        let values = schema.values(of: kind, in: table, count: 30).map(SettingsDraft.quoted)
        if !values.isEmpty {
            content.sections.append("# The table has the kinds \(values.joined(separator: ", ")).")
        }
        content.sections.append(
            #"# Say what each kind means, as in: kinds = { S = "sale", R = "return", D = "receipt" }"#
        )
    }

    /// Adds up an item's rows, because a table may have one for each depot or lot.
    private mutating func draft(balances table: SourceTable) {
        let (from, sku) = source(table)
        let quantity = column(table.column(Names.stocks + Names.quantities) ?? "")
        let condition = locationCondition(table).map { " WHERE \($0)" } ?? ""
        let query =
            "SELECT \(sku) AS sku, SUM(\(quantity)) AS quantity FROM \(from)\(condition) GROUP BY \(sku)"
        content.sections += ["", "[store.balances]", SettingsDraft.line("query", query)]
    }

    private mutating func draft(products table: SourceTable) {
        let keys = [
            ("title", Names.titles), ("price", Names.prices), ("barcode", Names.barcodes),
            ("unit", Names.units), ("discontinued", Names.discontinued),
        ]
        section("products", table, keys.map { ($0, table.column($1)) })
    }

    /// Adds a section whose query reads the SKU, the columns of its keys, and the columns in `also`.
    private mutating func section(
        _ name: String,
        _ table: SourceTable,
        _ keys: [(String, String?)],
        also: [String] = [],
        suffix: String = ""
    ) {
        let found = keys.compactMap { key, column in column.map { (key: key, column: $0) } }
        let (from, sku) = source(table)
        let columns = ["\(sku) AS sku"] + (also + found.map(\.column)).map(column)
        let query = "SELECT \(columns.joined(separator: ", ")) FROM \(from)\(suffix)"
        content.sections += ["", "[store.\(name)]", SettingsDraft.line("query", query)]
        content.sections += found.map { SettingsDraft.line($0.key, $0.column) }
    }
}
