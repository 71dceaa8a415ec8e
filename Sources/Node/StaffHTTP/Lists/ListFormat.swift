import CSVText
import HTTPCommon
import JSON
import Ledger
import NodeRoutes

/// Describes how one type of value appears in a list's JSON, in its schema and in its CSV file.
struct ListFormat<Value>: Sendable {
    let schema: JSONValue
    /// The endings that are added to a column's name, one for each of the value's cells in a file.
    var suffixes = [""]
    let json: @Sendable (Value) -> JSONValue
    let cells: @Sendable (Value) -> [String]

    /// Returns the format of a value that may be missing, which is then null or an empty cell.
    static func optional<Wrapped>(_ format: ListFormat<Wrapped>) -> Self where Value == Wrapped? {
        let members = format.schema.members.map { member in
            var member = member
            if member.name == "type" { member.value = [member.value, "null"] }
            if member.name == "enum" { member.value = .array(member.value.elements + [.null]) }
            return member
        }
        return ListFormat(
            schema: .object(members),
            suffixes: format.suffixes,
            json: { $0.map(format.json) ?? .null },
            cells: { $0.map(format.cells) ?? format.suffixes.map { _ in "" } }
        )
    }

    /// Returns one cell with several values.
    fileprivate static func cell(joining texts: [String]) -> [String] {
        [FormulaGuard.cell(texts.joined(separator: " | "))]
    }
}

extension ListFormat<String> {
    static let text = Self(
        schema: ["type": "string"],
        json: { .string($0) },
        cells: { [FormulaGuard.cell($0)] }
    )

    static func word(_ words: [String]) -> Self {
        Self(schema: OpenAPI.oneOf(words), json: { .string($0) }, cells: { [$0] })
    }
}

extension ListFormat<Int64> {
    static let integer = Self(
        schema: ["type": "integer", "format": "int64"],
        json: { .integer($0) },
        cells: { ["\($0)"] }
    )
}

extension ListFormat<(Quantity, Measure)> {
    /// A number of smallest steps in JSON, and a decimal number in a file.
    static let steps = Self(
        schema: ["type": "integer", "format": "int64"],
        json: { .integer($0.0) },
        cells: { [$0.1.text($0.0)] }
    )
}

extension ListFormat<Bool> {
    static let flag = Self(schema: ["type": "boolean"], json: { .bool($0) }, cells: { ["\($0)"] })
}

extension ListFormat<LogTime> {
    static let time = Self(
        schema: ["type": "string", "format": "date-time"],
        json: { .string($0.rfc3339) },
        cells: { [$0.rfc3339] }
    )
}

extension ListFormat<Money?> {
    /// An amount in minor units in JSON, and as a decimal number beside its currency in a file.
    static let price = Self(
        schema: OpenAPI.ref("Price"),
        suffixes: ["", "Currency"],
        json: { $0?.json ?? .null },
        cells: { [$0?.number ?? "", $0?.currency ?? ""] }
    )
}

extension ListFormat<[Money]> {
    /// A total with one amount for each currency.
    static let total = Self(
        schema: OpenAPI.list(of: "Price"),
        suffixes: ["", "Currency"],
        json: { .array($0.map(\.json)) },
        cells: { cell(joining: $0.map(\.number)) + cell(joining: $0.map(\.currency)) }
    )
}

extension ListFormat<[String]> {
    static let texts = Self(
        schema: ["type": "array", "items": ["type": "string"]],
        json: { .array($0.map(JSONValue.string)) },
        cells: { cell(joining: $0) }
    )
}

extension ListFormat<[Attribute]> {
    static let attributes = Self(
        schema: OpenAPI.ref("Attributes"),
        json: { .object($0.map { .init(name: $0.name, value: .string($0.value)) }) },
        cells: { cell(joining: $0.map { "\($0.name):\($0.value)" }) }
    )

    static let options = Self(
        schema: OpenAPI.optionsSchema,
        json: { .array($0.map { ["name": .string($0.name), "value": .string($0.value)] }) },
        cells: { [FormulaGuard.cell($0.optionsText)] }
    )
}

extension Money {
    fileprivate var json: JSONValue { ["amount": .integer(amount), "currency": .string(currency)] }
    fileprivate var number: String { MinorUnits.number(amount, currency: currency) }
}
