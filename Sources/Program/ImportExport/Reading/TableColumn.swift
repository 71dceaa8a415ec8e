import Foundation

/// A column that a kind of file may have.
package struct TableColumn: Sendable {
    /// What exports call it.
    var name: String
    var isRequired = true
    /// What else it is called, in English and Portuguese, the likeliest first; without accents, capitals
    /// and spaces.
    var alsoCalled: [String] = []
    /// False for a column that exports include for the reader, and imports ignore.
    var isRead = true
}

/// Names of columns as people tell them apart: `Preço unitário` is `precounitario`.
enum ColumnName {
    static func simplified(_ text: String) -> String {
        let folded = text.folding(
            options: [.caseInsensitive, .diacriticInsensitive, .widthInsensitive],
            locale: nil
        )
        return String(folded.filter { $0.isLetter || $0.isNumber })
    }

    /// What columns of quantities are called that don't say what happens to them.
    static let quantities = [
        "quantity", "quantidade", "qty", "qtd", "qtde", "quant", "units", "unidades", "stock",
        "estoque",
    ]
}

/// What people say about columns that nobody else calls so: `Qty=receive`.
package struct ColumnMap: Equatable, Sendable {
    package private(set) var names: [(column: String, meaning: String)] = []

    package init() {}

    /// The later one counts.
    package mutating func add(_ column: String, _ meaning: String) {
        names.removeAll { ColumnName.simplified($0.column) == ColumnName.simplified(column) }
        names.append((column, meaning))
    }

    /// What a column was said to be.
    func meaning(of column: String) -> String? {
        names.first { ColumnName.simplified($0.column) == ColumnName.simplified(column) }?.meaning
    }

    package static func == (left: Self, right: Self) -> Bool {
        left.names.elementsEqual(right.names) { $0 == $1 }
    }
}
