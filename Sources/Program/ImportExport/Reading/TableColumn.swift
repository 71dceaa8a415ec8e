import Foundation

/// A column that one kind of import file may have.
package struct TableColumn: Sendable {
    /// The column's standard name, which exports use.
    var name: String
    var isRequired = true
    /// Other accepted names in English, Portuguese and Spanish, most likely first, in the form of `ColumnName.simplified`.
    var alsoCalled: [String] = []
    /// False for a column that exports include for the reader, and imports ignore.
    var isRead = true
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

    /// Generic names for a quantity column, which don't say whether it is a receipt, an adjustment or a count.
    static let quantities = [
        "quantity", "quantidade", "qty", "qtd", "qtde", "quant", "units", "unidades", "stock",
        "estoque", "cantidad", "existencia", "existencias", "inventario",
    ]
}

/// The user's mappings from a file's own column names to standard ones, such as `Qty=receive` from `--map`.
package struct ColumnMap: Equatable, Sendable {
    package private(set) var names: [(column: String, meaning: String)] = []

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

    package static func == (left: Self, right: Self) -> Bool {
        left.names.elementsEqual(right.names) { $0 == $1 }
    }
}
