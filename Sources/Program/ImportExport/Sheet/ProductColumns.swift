/// The columns of a products file, which has a row for each item with its variant's options, its stock and its cost.
package enum ProductColumns: TableKind {
    package static let kind = "products"
    package static let prefix: String? = "attribute:"
    package static let prefixes = ["attribute:", optionPrefix, stockPrefix]
    /// The prefix of a column with an option other than colour and size, such as `option:Flavour`.
    static let optionPrefix = "option:"
    /// The prefix of a column with one location's opening stock, such as `stock:porto`.
    static let stockPrefix = "stock:"

    package static let columns: [TableColumn] =
        ItemRows.columns.map { column in
            .optional(column.name, column.alsoCalled + (column.name == "product" ? references : []))
        } + [
            .optional("colour", ["color", "cor", "cores"]),
            .optional("size", ["tamanho", "tam", "numeracao", "talla", "talle", "tamano"]),
            .optional("category", ["categoria"]),
            .optional("unit_cost", costs),
            .optional("opening", StockRows.Meaning.opening.column.alsoCalled + quantities),
            .optional("location", TableColumn.location.alsoCalled),
        ]

    /// The names of a code that all variants of a product share; in a file without other codes, it is the SKU.
    private static let references = [
        "referencia", "reference", "ref", "codigopai", "skupai", "parentsku", "codigopadre",
    ]
    private static let costs = OpeningCostRows.columns.filter { $0.name == "unit_cost" }
        .flatMap(\.alsoCalled)
    private static let quantities =
        ColumnName.quantities + [
            "onhand", "instock", "saldo", "estoqueatual", "emestoque", "stockactual",
        ]
}
