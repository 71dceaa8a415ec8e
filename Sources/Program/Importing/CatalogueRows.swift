import Ledger

/// What a file of items or of locations needs beside the list of fields.
protocol Importable: Entity {
    /// See ``TableColumn/alsoCalled``.
    static var otherNames: [String: [String]] { get }
    static func identity(_ text: String, _ manner: ImportManner) throws(Rejection) -> Identity
}

extension Item: Importable {
    static let otherNames = [
        "sku": [
            "skucode", "productsku", "itemsku", "codigosku", "codigo", "cod", "code", "itemcode",
            "productcode", "codigodoproduto", "codigoproduto", "referencia", "reference", "ref",
            "ean", "gtin",
        ],
        "title": [
            "descricao", "name", "nome", "itemname", "productname", "nomedoproduto", "product",
            "produto", "description", "designacao", "titulo", "artigo",
        ],
        "price": [
            "unitprice", "preco", "precounitario", "precodevenda", "precovenda", "pvp", "saleprice",
            "retailprice", "valorunitario", "valor",
        ],
        "currency": ["moeda", "currencycode", "divisa"],
    ]

    static func identity(_ text: String, _ manner: ImportManner) throws(Rejection) -> SKU {
        try FieldText.sku(text)
    }
}

extension Location: Importable {
    static let otherNames = [
        "id": ["codigo", "code", "location", "loja", "store", "local", "filial"],
        "name": ["nome", "title", "descricao"],
        "kind": ["tipo", "type"],
        "priority": ["prioridade"],
        "sells_online": ["vendeonline", "vendaonline", "online"],
    ]

    static func identity(_ text: String, _ manner: ImportManner) throws(Rejection) -> LocationID {
        if let known = manner.places.withZeros(text) { return known }
        return try FieldText.identifier(text, "location", else: .invalidLocation)
    }
}

typealias ItemRows = CatalogueRows<Item>
typealias LocationRows = CatalogueRows<Location>

/// The identity, and any of the fields; what a file has no column for stays.
struct CatalogueRows<Thing: Importable>: RowMapping {
    static var kind: String { Thing.noun + "s" }
    static var prefix: String? {
        Thing.fields.contains(where: \.columns.isEmpty) ? "attribute:" : nil
    }
    static var columns: [TableColumn] {
        let identity = Thing.identityNames.column
        return ([identity] + Thing.fields.flatMap(\.columns)).map {
            TableColumn(
                name: $0,
                isRequired: $0 == identity,
                alsoCalled: Thing.otherNames[$0] ?? []
            )
        }
    }

    let columnCount: Int
    let numbers: [NumberField]
    private let manner: ImportManner
    private let identity: Int
    private let currency: Int?
    private let attributes: [(index: Int, name: String)]
    /// Those that the file has, each with its first column.
    private let fields: [(field: Field<Thing>, index: Int)]

    init(_ header: TableHeader, _ manner: ImportManner) throws(ImportFileError) {
        let attributes = Self.prefix.map(header.prefixed) ?? []
        columnCount = header.count
        self.manner = manner
        self.attributes = attributes
        identity = header.required(Thing.identityNames.column)
        currency = header.index(of: "currency")
        fields = Thing.fields.compactMap { field in
            let index =
                field.columns.isEmpty ? attributes.first?.index : header.index(of: field.column)
            return index.map { (field, $0) }
        }
        numbers = fields.compactMap { field, index in
            switch field.shape {
            case .price: NumberField(index: index, currency: header.index(of: "currency"))
            case .number: NumberField(index: index)
            default: nil
            }
        }
        guard !fields.isEmpty else {
            let names = Thing.fields.map { $0.columns.first ?? "attribute:NAME" }
            throw ImportFileError(
                "there is nothing to change: no column " + names.joined(separator: ", ")
            )
        }
    }

    var subject: [Int] { [identity] }

    func saysNothing(_ row: TableRow) -> Bool {
        !row.isEmpty(identity) && !fields.contains { says(row, $0.field, $0.index) }
    }

    /// An empty cell says nothing, unless it is to clear what can be empty.
    private func says(_ row: TableRow, _ field: Field<Thing>, _ index: Int) -> Bool {
        switch field.shape {
        case .attributes: manner.clearsEmpty || attributes.contains { !row.isEmpty($0.index) }
        case .text, .codes, .price: manner.clearsEmpty && !field.isRequired || !row.isEmpty(index)
        case .number, .flag, .choice: !row.isEmpty(index)
        }
    }

    func command(of row: TableRow) throws(Rejection) -> Command {
        var edit = Thing.Edit(
            values: Thing(blank: try Thing.identity(row.trimmed(identity), manner))
        )
        for (field, index) in fields where says(row, field, index) {
            try read(field, row, index, into: &edit.values)
            edit.include(field)
        }
        return edit.command
    }

    private func read(
        _ field: Field<Thing>,
        _ row: TableRow,
        _ index: Int,
        into thing: inout Thing
    ) throws(Rejection) {
        let text = FieldText.oneLine(row.trimmed(index))
        switch field.shape {
        case .text(let path): thing[path] = text
        case .codes(let path):
            try FieldText.refuseRounded(text, field.column, else: .malformed)
            thing[path] = text.split(whereSeparator: ItemCode.separators.contains).map(
                String.init
            )
        case .attributes(let path):
            thing[path] = row.attributes(attributes, withEmpty: manner.clearsEmpty)
        case .price(let path):
            guard let price = try FieldText.price(row, index, currency, manner) else { return }
            thing[path] = Money(amount: price.amount, currency: price.currency)
        case .number(let path):
            let range = Quantity(Int32.min)...Quantity(Int32.max)
            thing[path] = Int32(
                try FieldText.number(row, index, manner, field.column, in: range)
            )
        case .flag(let path):
            thing[path] =
                try FieldText.place(of: text, in: ["yes", "no"], field.column) == 0
        case .choice(let path, let words):
            let place = try FieldText.place(
                of: text,
                in: words.map { $0.lowercased() },
                field.column
            )
            thing[path] = UInt8(place + 1)
        }
    }
}

extension TableRow {
    /// The named properties of a row; those without a value only if they are to be taken away.
    func attributes(
        _ columns: [(index: Int, name: String)],
        withEmpty: Bool
    ) -> [Attribute] {
        columns.compactMap { index, name in
            let value = FieldText.oneLine(self[index])
            return value.isEmpty && !withEmpty ? nil : Attribute(name: name, value: value)
        }
    }
}
