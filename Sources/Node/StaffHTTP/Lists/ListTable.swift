import HTTPCommon
import JSON
import Shapes

/// The form of a list: its name, and how its rows appear in JSON, in the OpenAPI description and in a CSV file.
struct ListTable<Row>: Sendable {
    /// The member of a page that holds the rows, which also names the file.
    let name: String
    /// The name of a row's schema.
    let schemaName: String
    let headings: [String]
    let json: @Sendable (Row, Presentation) -> JSONValue
    /// Returns the records that stand for a row in a CSV file.
    let records: @Sendable (Row) -> [[String]]
    private let schema: JSONValue

    init(_ name: String, of schemaName: String, _ shape: Shape<Row>) {
        (self.name, self.schemaName) = (name, schemaName)
        schema = shape.listSchema
        headings = shape.headings
        json = { shape.json($0, $1) }
        records = { [shape.cells($0, .http)] }
    }

    /// Creates the table of documents with lines, which a file lists with one record for each line.
    init<Line>(
        _ name: String,
        of schemaName: String,
        _ shape: Shape<Row>,
        lines: @escaping @Sendable (Row) -> [Line],
        _ line: Shape<Line>
    ) {
        (self.name, self.schemaName) = (name, schemaName)
        let list: JSONValue = ["lines": ["type": "array", "items": line.listSchema]]
        schema = OpenAPI.closed(
            (shape.listSchema["properties"] ?? [:]) + list,
            optional: shape.optionalNames
        )
        headings = shape.headings + line.headings
        json = { row, style in
            shape.json(row, style) + ["lines": .array(lines(row).map { line.json($0, style) })]
        }
        records = { row in
            let cells = shape.cells(row, .http)
            return lines(row).map { cells + line.cells($0, .http) }
        }
    }

    var pageSchemaName: String { schemaName + "Page" }

    /// The schemas of a row and of a page.
    var schemas: JSONValue {
        let page: JSONValue = [
            name: OpenAPI.list(of: schemaName), "nextPageToken": OpenAPI.ref("PageToken"),
            "time": OpenAPI.ref("Time"),
        ]
        return [schemaName: schema, pageSchemaName: OpenAPI.closed(page)]
    }
}
