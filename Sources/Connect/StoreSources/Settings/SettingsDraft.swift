import Foundation
import JSON
package import Ledger
import ODBC

/// A first version of the settings for a store, guessed from the names in its database.
package struct SettingsDraft {
    /// A table of the store's database.
    struct SourceTable {
        var name: String
        /// The name as a query must write it.
        var quoted: String
        var columns: [String]

        /// Returns the column that has the earliest of the names, ignoring case and punctuation.
        func column(_ names: [String]) -> String? {
            names.lazy.compactMap { name in
                columns.first { $0.lowercased().filter(\.isLetter) == name }
            }.first
        }
    }

    // The usual names of columns in English, Portuguese and Spanish, the likeliest first.
    private static let skus = [
        "sku", "stockcode", "productcode", "itemcode", "codproduto", "codigo", "code", "referencia",
        "productid",
        "itemid", "produtoid", "idproduto", "product", "item", "produto", "producto", "articulo",
    ]
    private static let cursors = ["id", "lineid", "movementid", "seq", "sequence", "sequencia"]
    private static let quantities = [
        "quantity", "qty", "units", "quantidade", "qtde", "qtd", "cantidad",
    ]
    private static let stocks = [
        "onhand", "stock", "balance", "instock", "saldo", "estoque", "existencia",
    ]
    private static let units = ["unit", "uom", "unitofmeasure", "unidade", "unidad", "un"]
    private static let titles = [
        "title", "name", "description", "descricao", "nome", "descripcion", "nombre",
    ]
    private static let prices = [
        "price", "unitprice", "saleprice", "preco", "precovenda", "valorunitario", "precio",
    ]
    private static let kinds = ["kind", "type", "movementtype", "tipo"]
    private static let documents = [
        "document", "receipt", "invoiceno", "invoice", "saleid", "cupom", "documento",
    ]
    private static let barcodes = ["barcode", "ean", "gtin", "upc", "codigobarras", "codbarras"]

    private var lines: [String] = []
    private let quote: String

    package var text: String { lines.joined(separator: "\n") }

    package init(of text: String, for location: LocationID, currency: String) throws {
        let connection = try ODBCConnection(text)
        quote = connection.identifierQuote
        var tables: [SourceTable] = []
        for row in try connection.tables().rows {
            guard row.count > 2, let name = row[2], !name.hasPrefix("sqlite_"),
                !["information_schema", "sys"].contains(row[1]?.lowercased())
            else { continue }
            let path = [row[1], name].compactMap(\.self).filter { !$0.isEmpty }.map(quoted).joined(
                separator: "."
            )
            // A table that this user may not read is of no use.
            guard let found = try? connection.query("SELECT * FROM \(path) WHERE 1 = 0") else {
                continue
            }
            tables.append(SourceTable(name: name, quoted: path, columns: found.columns))
        }
        guard !tables.isEmpty else {
            throw SourceError("the database has no table that this user can read")
        }
        lines = [
            "# A draft: check every guess, and then run `estoque-connect dry-run \(location)`. The tables are:"
        ]
        lines += tables.map { "#   " + toml("\($0.name): \($0.columns.joined(separator: ", "))") }
        lines += [
            "", #"data = "connect-data""#, "", "[cluster]", #"nodes = ["127.0.0.1:7011"]"#, "",
            "[[store]]",
        ]
        set("location", location.text)
        if ["pwd", "password"].contains(where: text.lowercased().contains) {
            lines.append("# The connection string has a password, so put it into this file.")
            set("connectionFile", "store.odbc")
        } else {
            set("connection", text)
        }
        set("currency", currency)
        draftSections(tables, system: connection.system)
    }

    private mutating func draftSections(_ tables: [SourceTable], system: String) {
        let ofItems = tables.filter { $0.column(Self.skus) != nil }
        let candidates = ofItems.filter {
            $0.column(Self.cursors) != nil && $0.column(Self.quantities) != nil
        }
        // A table of balances can have an id too, but hardly a kind or a document.
        let movements =
            candidates.first { $0.column(Self.kinds + Self.documents) != nil }
            ?? candidates.first { table in
                !Self.stocks.contains(where: table.name.lowercased().contains)
            }
        let others = ofItems.filter { $0.name != movements?.name }
        if let movements { draft(movements: movements, system: system) }
        let balances =
            others.first { $0.column(Self.stocks) != nil }
            ?? others.first { $0.column(Self.quantities) != nil }
        if let balances {
            section(
                "balances",
                balances,
                [("sku", Self.skus), ("quantity", Self.stocks + Self.quantities)]
            )
        } else {
            lines += [
                "",
                "# No table of balances was recognized. Add [store.balances], which gives the first count.",
            ]
        }
        let keys = [
            ("sku", Self.skus), ("title", Self.titles), ("price", Self.prices),
            ("barcode", Self.barcodes), ("unit", Self.units),
        ]
        func matches(_ table: SourceTable) -> Int { keys.count { table.column($0.1) != nil } }
        let titled = others.filter { $0.column(Self.titles) != nil }
        if let products = titled.max(by: { matches($0) < matches($1) }) {
            section("products", products, keys)
        }
    }

    private mutating func draft(movements table: SourceTable, system: String) {
        let cursor = quoted(table.column(Self.cursors) ?? "id")
        let hasLimit = ["PostgreSQL", "MariaDB", "MySQL", "SQLite"].contains(system)
        let limit = hasLimit ? "LIMIT 1000" : "OFFSET 0 ROWS FETCH FIRST 1000 ROWS ONLY"
        let keys = [
            ("cursor", Self.cursors), ("sku", Self.skus), ("quantity", Self.quantities),
            ("kind", Self.kinds),
            ("price", Self.prices), ("document", Self.documents),
        ]
        section(
            "movements",
            table,
            keys,
            suffix: " WHERE \(cursor) BETWEEN ? AND ? ORDER BY \(cursor) \(limit)"
        )
        guard table.column(Self.kinds) != nil else { return }
        lines.append(
            #"# Say what each kind means, as in: kinds = { S = "sale", R = "return", D = "receipt" }"#
        )
    }

    private mutating func section(
        _ name: String,
        _ table: SourceTable,
        _ keys: [(String, [String])],
        suffix: String = ""
    ) {
        let found = keys.compactMap { key, names in table.column(names).map { (key, $0) } }
        lines += ["", "[store.\(name)]"]
        set(
            "query",
            "SELECT \(found.map { quoted($0.1) }.joined(separator: ", ")) FROM \(table.quoted)\(suffix)"
        )
        for (key, column) in found { set(key, column) }
    }

    private mutating func set(_ key: String, _ value: String) {
        lines.append("\(key) = \(toml(value))")
    }

    private func quoted(_ name: String) -> String {
        quote.isEmpty ? name : quote + name.replacing(quote, with: quote + quote) + quote
    }

    /// Quotes text for TOML, whose strings in double quotes have the escapes of JSON.
    private func toml(_ text: String) -> String {
        let isLiteral =
            text.contains("\"")
            && text.unicodeScalars.allSatisfy { (" "..."~").contains($0) && $0 != "'" }
        return isLiteral ? "'\(text)'" : JSONValue.string(text).rendered
    }
}
