import CLIOutput
package import Ledger
package import ProcessSupport
package import Tabular

/// An entity that can be imported from a file: an item or a location.
package protocol Importable: Entity {
    /// The synonyms for each standard column name; see ``TableColumn/alsoCalled``.
    static var otherNames: [String: [String]] { get }
    static func identity(_ text: String, _ format: FieldFormat) throws(Rejection) -> Identity
}

extension Item: Importable {
    package static let otherNames = [
        "sku": [
            "skucode", "productsku", "itemsku", "codigosku", "codigo", "cod", "code", "itemcode",
            "productcode", "codigodoproduto", "codigoproduto", "referencia", "reference", "ref",
            "ean", "gtin", "variantsku", "codigodelproducto", "codigodeproducto",
            "codigodelarticulo", "codigodearticulo", "codigoarticulo", "clave",
        ],
        "title": [
            "descricao", "name", "nome", "itemname", "productname", "nomedoproduto", "product",
            "produto", "description", "designacao", "titulo", "artigo", "nombre",
            "nombredelproducto", "producto", "descripcion", "articulo",
        ],
        "price": [
            "unitprice", "preco", "precounitario", "precodevenda", "precovenda", "pvp",
            "regularprice", "saleprice", "retailprice", "valorunitario", "valor", "variantprice",
            "precionormal", "preciodeventa", "precioventa", "preciounitario", "precio",
        ],
        "currency": ["moeda", "currencycode", "divisa", "moneda"],
        "barcodes": [
            "barcode", "codigodebarras", "codigosdebarras", "codigobarras", "codbarras",
            "coddebarras", "ean", "ean13",
            "gtin", "gtin13", "eangtin", "gtinean", "codigoean", "upc", "isbn", "variantbarcode",
        ],
        "unit": [
            "unitofmeasure", "uom", "unidadedemedida", "unidaddemedida", "unidade", "unidad",
        ],
        "decimals": ["decimalplaces", "casasdecimais", "decimales"],
        "tolerance": ["tolerancia"],
        "options": ["opcoes", "opciones"],
        "scale_code": ["codigodabalanca", "codigobalanca", "codigodebalanza"],
    ]

    package static func identity(_ text: String, _ format: FieldFormat) throws(Rejection) -> SKU {
        try format.sku(text)
    }
}

extension Location: Importable {
    package static let otherNames = [
        "id": [
            "codigo", "code", "location", "loja", "store", "local", "filial", "tienda", "sucursal",
        ],
        "name": ["nome", "title", "descricao", "nombre"],
        "kind": ["tipo", "type"],
        "priority": ["prioridade", "prioridad"],
        "sells_online": ["vendeonline", "vendaonline", "online"],
        "address": ["endereco", "morada", "direccion"],
        "coordinates": ["coordenadas"],
        "time_zone": ["fusohorario", "zonahoraria"],
        "opening_hours": ["horario", "horariodefuncionamento"],
        "tax_id": ["cnpj", "nif", "vatnumber"],
    ]

    package static func identity(
        _ text: String,
        _ format: FieldFormat
    ) throws(Rejection) -> LocationID {
        if let known = format.locationNames.withZeros(text) { return known }
        return try FieldText.identifier(text, "location", else: .invalidLocation)
    }
}

package typealias ItemRows = CatalogueRows<Item>
package typealias LocationRows = CatalogueRows<Location>

/// Maps the rows of an item or location file: an id column, plus any of the fields.
///
/// Fields without a column stay unchanged.
package struct CatalogueRows<Thing: Importable>: RowMapping {
    package static var kind: String { Thing.noun + "s" }
    package static var prefix: String? { FieldColumns<Thing>.prefix }
    package static var columns: [TableColumn] {
        let identity = Thing.identityNames.column
        return ([identity] + FieldColumns<Thing>.names).map {
            TableColumn(
                name: $0,
                isRequired: $0 == identity,
                alsoCalled: Thing.otherNames[$0] ?? []
            )
        }
    }

    private let format: FieldFormat
    private let identity: Int
    private let cells: FieldColumns<Thing>

    package init(_ header: TableHeader, _ format: FieldFormat) throws(FileError) {
        self.format = format
        identity = header.required(Thing.identityNames.column)
        cells = FieldColumns(header, format, clearsEmpty: format.clearsEmpty)
        guard !cells.fields.isEmpty else {
            let names = Thing.fields.map { $0.columns.first ?? "attribute:NAME" }
            throw FileError(
                "there is nothing to change: the file has none of the columns "
                    + names.joined(separator: ", ")
            )
        }
    }

    package var subject: [Int] { [identity] }
    package var numbers: [NumberField] { cells.numbers }

    package func skips(_ row: TableRow) -> Bool {
        !row.isEmpty(identity) && !cells.fields.contains { cells.hasValue(row, $0.field, $0.index) }
    }

    package func completion(of row: TableRow) -> LineCompletion? { cells.completion(of: row) }

    package func command(of row: TableRow) throws(Rejection) -> Command {
        var edit = Thing.Edit(
            values: Thing(blank: try Thing.identity(row.trimmed(identity), format))
        )
        for (field, index) in cells.fields where cells.hasValue(row, field, index) {
            try cells.read(field, row, index, into: &edit.values)
            edit.include(field)
        }
        return edit.command
    }
}
