package import Ledger
package import ProcessSupport
package import Tabular

/// Maps the rows of a stock file: `sku,location`, and one quantity column whose name says what the numbers mean.
///
/// `receive` adds goods that arrived, `adjust` applies a signed difference, and `counted` is a stock count that is
/// compared with the `book` column. `opening` is the stock with which a level starts, and may be negative. A column
/// named just `quantity` is refused, because guessing its meaning wrongly would corrupt the stock.
package struct StockRows: RowMapping {
    /// The meaning of the file's quantity column.
    enum Meaning: String, CaseIterable, Sendable {
        case receive
        case adjust
        case counted
        case opening

        var column: TableColumn {
            .optional(rawValue, otherNames)
        }

        private var otherNames: [String] {
            switch self {
            case .receive:
                [
                    "received", "recebido", "recebida", "recebidos", "entrada",
                    "quantidaderecebida", "qtderecebida", "receivedquantity", "recibido",
                    "recibida", "recibidos", "cantidadrecibida",
                ]
            case .adjust: ["adjustment", "ajuste", "diferenca", "difference", "diferencia"]
            case .counted:
                ["contado", "contada", "contados", "contagem", "conteo", "recuento"]
            case .opening:
                [
                    "openingstock", "openingbalance", "estoqueinicial", "stockinicial",
                    "saldoinicial", "inventarioinicial", "existenciainicial",
                ]
            }
        }
    }

    package static let kind = "stock"
    /// The names of the quantity columns that change stock which the ledger already keeps.
    static let movements = [Meaning.receive, .adjust, .counted].map(\.rawValue)
    /// The reason of the adjustments that book opening stock, and their document if the file has none.
    private static let opening = Reference(unchecked: "opening-stock")
    package static let columns: [TableColumn] =
        [.sku, .location] + Meaning.allCases.map(\.column) + details + ReceiptCosts.columns
        + shown.map(TableColumn.shown)
    private static let details: [TableColumn] = [
        .optional("book"), .optional("book_version"), .optional("really"),
        .optional("reason", ["motivo"]),
        .optional(
            "document",
            [
                "documento", "notafiscal", "nf", "nfe", "numerodanota", "guia", "fatura",
                "deliverynote", "invoice",
            ]
        ),
        .unit,
    ]
    /// The columns that a stock export includes for information, and that an import ignores.
    private static let shown = [
        "title", "shelf", "reserved", "allotted", "unavailable", "incoming", "safety_stock",
        "backorder_limit", "available",
    ]

    let meaning: Meaning
    private let format: FieldFormat
    private let sku: Int
    private let location: Int
    private let number: Int
    private let book: Int?
    private let bookVersion: Int?
    private let reason: Int?
    private let document: Int?
    private let really: Int?
    private let unit: Int?
    private let costs: ReceiptCosts?

    package init(_ header: TableHeader, _ format: FieldFormat) throws(FileError) {
        self.format = format
        let present = Meaning.allCases.compactMap { meaning in
            header.index(of: meaning.rawValue).map { (meaning, $0) }
        }
        guard let (meaning, number) = present.first, present.count == 1 else {
            throw Self.ambiguousQuantityError(header)
        }
        self.meaning = meaning
        self.number = number
        sku = header.required("sku")
        location = header.required("location")
        book = header.index(of: "book")
        bookVersion = header.index(of: "book_version")
        reason = header.index(of: "reason")
        document = header.index(of: "document")
        really = header.index(of: "really")
        unit = header.index(of: "unit")
        costs = try ReceiptCosts(header, format)
        switch meaning {
        case .adjust where reason == nil:
            throw FileError("the column reason is missing: a file with the column adjust needs it")
        case .receive where reason != nil, .counted where reason != nil,
            .opening where reason != nil:
            throw FileError("the column reason is allowed only together with the column adjust")
        case .counted where book == nil:
            throw FileError(
                "the column book is missing: it must have the stock on hand when counting began"
            )
        case .receive where book != nil, .adjust where book != nil, .opening where book != nil:
            throw FileError("the column book is allowed only together with the column counted")
        default: break
        }
    }

    private static func ambiguousQuantityError(_ header: TableHeader) -> FileError {
        let vague = header.unused.first {
            ColumnName.quantities.contains(ColumnName.simplified($0))
        }
        guard let vague else {
            return FileError(
                "a stock file must have exactly one of the columns "
                    + Meaning.allCases.map(\.rawValue).joined(separator: ", ")
                    + ", which says what its numbers mean. Ignore a second one with --map \"COLUMN=\"; "
                    + "for a column for each size, add --per-size"
            )
        }
        let vagueName = Printable.text(vague)
        return FileError(
            """
            the column \(vagueName) doesn't say what its numbers mean: add --map "\(vagueName)=receive" for goods \
            that arrived, =opening for the stock to start with, =counted for a stock count, or =adjust for differences
            """
        )
    }

    /// A count file may have each level only once, because each line is compared with the whole book value.
    ///
    /// A level has only one opening stock, too.
    package var subject: [Int] {
        meaning == .counted || meaning == .opening ? [sku, location] : []
    }

    package func completion(of row: TableRow) -> LineCompletion? {
        meaning == .opening ? LineCompletion(isOpening: true) : nil
    }

    package var numbers: [NumberField] {
        [number, book].compactMap { $0.map { NumberField(index: $0, sku: sku) } }
            + (costs?.numbers ?? [])
    }

    /// Skips a row whose quantity is empty, and a receipt or adjustment of zero.
    package func skips(_ row: TableRow) -> Bool {
        guard !row.isEmpty(sku) else { return false }
        guard !row.isEmpty(number) else { return true }
        return meaning != .counted
            && row.trimmed(number).utf8.allSatisfy {
                $0 == UInt8(ascii: "0") || DecimalSign($0) != nil
            }
    }

    package func command(of row: TableRow) throws(Rejection) -> Command {
        let document = try FieldText.reference(
            self.document.map(row.trimmed) ?? "",
            "document"
        )
        let item = try format.sku(row.trimmed(sku))
        let place = try format.locationNames.location(row.trimmed(location))
        let word = self.really.map(row.trimmed) ?? ""
        let really =
            try FieldText.choiceIndex(of: word.isEmpty ? "no" : word, in: ["yes", "no"], "really")
            == 0
        let measure = try format.measure(of: item, row, unit: unit)
        if meaning == .counted {
            let line = try count(of: row, item, place, measure)
            return .count(Count(lines: [line], document: document, really: really))
        }
        let line = StockLine(
            sku: item,
            location: place,
            quantity: try format.quantity(
                row,
                number,
                meaning.rawValue,
                isSigned: meaning != .receive,
                measure: measure
            )
        )
        if meaning == .receive {
            let cost = try costs?.cost(of: line, row)
            return .receive(
                Receive(lines: [line], document: document, really: really, costs: [cost])
            )
        }
        if meaning == .opening {
            return .adjust(
                Adjust(
                    lines: [line],
                    reason: Self.opening,
                    document: document ?? Self.opening,
                    really: really
                )
            )
        }
        let reason = try FieldText.reference(self.reason.map(row.trimmed) ?? "", "reason")
        guard let reason else { throw Rejection(.invalidDocument, "reason is empty") }
        return .adjust(Adjust(lines: [line], reason: reason, document: document, really: really))
    }

    private func count(
        of row: TableRow,
        _ item: SKU,
        _ place: LocationID,
        _ measure: Measure
    ) throws(Rejection) -> CountLine {
        let version = bookVersion.map(row.trimmed) ?? ""
        guard version.isEmpty || UInt64(version) != nil else {
            throw Rejection(
                .invalidNumber,
                "book_version '\(Printable.shortened(version))' must be a whole number"
            )
        }
        let max = LedgerLimits.bucketMax
        return CountLine(
            sku: item,
            location: place,
            counted: try format.number(row, number, "counted", in: 0...max, measure: measure),
            book: try format.number(row, book ?? number, "book", in: -max...max, measure: measure),
            bookVersion: UInt64(version)
        )
    }
}

extension TableColumn {
    /// The SKU column of stock, offer and reservation files.
    static let sku = TableColumn(name: "sku", alsoCalled: ItemRows.columns[0].alsoCalled)
    /// The column that confirms the unit of a line's quantities.
    static let unit = optional("unit", Item.otherNames["unit"] ?? [])
    /// The location column of stock, offer and reservation files.
    static let location = TableColumn(
        name: "location",
        alsoCalled: [
            "loja", "store", "shop", "local", "localizacao", "filial", "locationid", "storeid",
            "deposito", "armazem", "warehouse", "tienda", "sucursal", "almacen", "bodega",
        ]
    )
}
