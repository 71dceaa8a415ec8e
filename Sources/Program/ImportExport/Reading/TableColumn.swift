import Foundation

/// A column that one kind of import file may have.
package struct TableColumn: Sendable {
    /// The column's standard name, which exports use.
    var name: String
    var isRequired = true
    /// Other accepted names in English, Portuguese and Spanish, in the form of `ColumnName.simplified`.
    var alsoCalled: [String] = []
    /// False for a column that exports include for the reader, and imports ignore.
    var isRead = true

    /// For each standard name, the synonyms that count only if the file has no better heading.
    static let vagueNames: [String: Set<String>] = [
        "sku": ["referencia", "reference", "ref", "ean", "gtin"],
        "title": [
            "descricao", "description", "descripcion", "designacao", "produto", "producto",
            "artigo", "articulo",
        ],
        "price": ["saleprice", "valor", "valorunitario"],
        "id": ["location", "loja", "store", "local", "filial", "tienda", "sucursal"],
        "name": ["descricao", "nomefantasia"],
        "contact": ["email", "correo"],
        "supplier": ["suppliername", "cnpj"],
        "order": ["number", "numero"],
    ]

    /// The standard name and the synonyms, in the form of `ColumnName.simplified`.
    var ways: [String] { [name.lowercased().filter { $0.isLetter || $0.isNumber }] + alsoCalled }

    /// Returns whether one word of a heading names this column, as in `Price tax excluded`.
    func resembles(_ text: String) -> Bool {
        ColumnName.words(of: text).contains(where: ways.contains)
    }
}

/// Normalizes column names for comparison, so that `Preço unitário` becomes `precounitario`.
enum ColumnName {
    static func simplified(_ text: String) -> String {
        let folded = text.folding(
            options: [.caseInsensitive, .diacriticInsensitive, .widthInsensitive],
            locale: nil
        )
        return String(folded.filter { $0.isLetter || $0.isNumber })
    }

    static func words(of text: String) -> [String] {
        text.split { !$0.isLetter && !$0.isNumber }.map { simplified(String($0)) }
    }

    /// Returns a heading's simplified name, and then that name without the currency at its end, if it has one.
    static func forms(of text: String) -> [String] {
        let name = simplified(text)
        let mark = CurrencyMark.ending(text).map(simplified) ?? ""
        guard !mark.isEmpty, name.hasSuffix(mark) else { return [name] }
        return [name, String(name.dropLast(mark.count))]
    }

    /// Generic names for a quantity column, which don't say whether it is a receipt, an adjustment or a count.
    static let quantities = [
        "quantity", "quantidade", "qty", "qtd", "qtde", "quant", "units", "unidades", "stock",
        "estoque", "cantidad", "existencia", "existencias", "inventario",
    ]
}

/// The user's mappings from a file's own column names to standard ones, such as `Qty=receive` from `--map`.
package struct ColumnMap: Equatable, Sendable {
    package private(set) var names: [(column: String, meaning: String)] = []

    /// The required columns that a file may lack, because an option gives their value for all lines.
    var givenByOption: Set<String> = []

    package init() {}

    /// Adds a mapping, replacing any earlier one for the same column.
    package mutating func add(_ column: String, _ meaning: String) {
        names.removeAll { ColumnName.simplified($0.column) == ColumnName.simplified(column) }
        names.append((column, meaning))
    }

    /// Returns the standard column to which the user mapped `column`, if any.
    func meaning(of column: String) -> String? {
        names.first { ColumnName.simplified($0.column) == ColumnName.simplified(column) }?.meaning
    }

    /// Returns the map with which another kind reads the same file: it ignores the columns that it doesn't have.
    func restricted<Kind: TableKind>(to kind: Kind.Type) -> ColumnMap {
        var map = self
        map.names = names.map { ($0.column, kind.hasColumn($0.meaning) ? $0.meaning : "") }
        return map
    }

    package static func == (left: Self, right: Self) -> Bool {
        left.names.elementsEqual(right.names) { $0 == $1 }
    }
}
