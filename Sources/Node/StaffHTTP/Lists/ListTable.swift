import JSON
import Ledger
import NodeRoutes

/// One member of a list's rows, from which its JSON, its schema and its cells in a CSV file are derived.
struct ListColumn<Row>: Sendable {
    let name: String
    let schema: JSONValue
    let headings: [String]
    let json: @Sendable (Row) -> JSONValue
    let cells: @Sendable (Row) -> [String]

    init<Value>(
        _ name: String,
        _ format: ListFormat<Value>,
        _ about: String? = nil,
        _ value: @escaping @Sendable (Row) -> Value
    ) {
        self.name = name
        schema = about.map { format.schema + ["description": .string($0)] } ?? format.schema
        headings = format.suffixes.map { name + $0 }
        json = { format.json(value($0)) }
        cells = { format.cells(value($0)) }
    }

    /// Returns a column for each field of an item, a location or an offer.
    static func fields<Thing: FieldOwner & SendableMetatype>(
        of thing: @escaping @Sendable (Row) -> Thing
    ) -> [Self] {
        Thing.fields.map { field in
            let (name, about) = (field.jsonName, field.about)
            switch field.shape {
            case .text(let path): return Self(name, .text, about) { thing($0)[path] }
            case .codes(let path): return Self(name, .texts, about) { thing($0)[path] }
            case .attributes(let path): return Self(name, .attributes, about) { thing($0)[path] }
            case .options(let path): return Self(name, .options, about) { thing($0)[path] }
            case .price(let path):
                return Self(name, .price, about) { row in
                    let price = thing(row)[path]
                    return price.currency.isEmpty ? nil : price
                }
            case .ownPrice(let path): return Self(name, .price, about) { thing($0)[path] }
            case .number(let path): return Self(name, .integer, about) { Int64(thing($0)[path]) }
            case .flag(let path): return Self(name, .flag, about) { thing($0)[path] }
            case .choice(let path, let words):
                return Self(name, .word(words), about) { words[Int(thing($0)[path]) - 1] }
            }
        }
    }
}

/// Returns the columns `unit` and `decimals`, which are empty and 0 for pieces.
func measureColumns<Row>(_ measure: @escaping @Sendable (Row) -> Measure) -> [ListColumn<Row>] {
    [
        ListColumn("unit", .text) { measure($0).unit },
        ListColumn("decimals", .integer) { Int64(measure($0).decimals) },
    ]
}

/// The form of a list: its name, and how its rows appear in JSON, in the OpenAPI description and in a CSV file.
struct ListTable<Row>: Sendable {
    /// The member of a page that holds the rows, which also names the file.
    let name: String
    /// The name of a row's schema.
    let schemaName: String
    let headings: [String]
    let json: @Sendable (Row) -> JSONValue
    /// Returns the records that stand for a row in a CSV file.
    let records: @Sendable (Row) -> [[String]]
    private let properties: JSONValue

    init(_ name: String, of schemaName: String, _ columns: [ListColumn<Row>]) {
        self.name = name
        self.schemaName = schemaName
        properties = columns.properties()
        headings = columns.flatMap(\.headings)
        json = { columns.json($0) }
        records = { [columns.cells($0)] }
    }

    /// Creates the table of documents with lines, which a file lists with one record for each line.
    init<Line>(
        _ name: String,
        of schemaName: String,
        _ columns: [ListColumn<Row>],
        lines: @escaping @Sendable (Row) -> [Line],
        _ lineColumns: [ListColumn<Line>]
    ) {
        self.name = name
        self.schemaName = schemaName
        properties =
            columns.properties() + [
                "lines": ["type": "array", "items": OpenAPI.closed(lineColumns.properties())]
            ]
        headings = columns.flatMap(\.headings) + lineColumns.flatMap(\.headings)
        json = { columns.json($0) + ["lines": .array(lines($0).map { lineColumns.json($0) })] }
        records = { row in
            let cells = columns.cells(row)
            return lines(row).map { cells + lineColumns.cells($0) }
        }
    }

    var pageSchemaName: String { schemaName + "Page" }

    /// The schemas of a row and of a page.
    var schemas: JSONValue {
        let page: JSONValue = [
            name: OpenAPI.list(of: schemaName), "nextPageToken": OpenAPI.ref("PageToken"),
            "time": OpenAPI.ref("Time"),
        ]
        return [schemaName: OpenAPI.closed(properties), pageSchemaName: OpenAPI.closed(page)]
    }
}

extension Array {
    fileprivate func properties<Row>() -> JSONValue where Element == ListColumn<Row> {
        .object(map { .init(name: $0.name, value: $0.schema) })
    }

    fileprivate func json<Row>(_ row: Row) -> JSONValue where Element == ListColumn<Row> {
        .object(map { .init(name: $0.name, value: $0.json(row)) })
    }

    fileprivate func cells<Row>(_ row: Row) -> [String] where Element == ListColumn<Row> {
        flatMap { $0.cells(row) }
    }
}
