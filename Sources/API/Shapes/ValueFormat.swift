import CSVText
package import JSON
package import Ledger
import LedgerAPI

/// How one type of value appears in JSON, in a schema, in a CSV file and in a table.
package struct ValueFormat<Value>: Sendable {
    var schema: JSONValue
    /// The schema in a list's row.
    var listSchema: JSONValue
    var isNumber: Bool
    /// Whether the JSON may lack the value, in which case `json` returns nil.
    var isOptional = false
    /// The endings that are added to a property's name, one for each of the value's cells in a file.
    var suffixes = [""]
    var json: @Sendable (Value, Presentation) -> JSONValue?
    var label: @Sendable (Value, Presentation) -> String
    var cells: @Sendable (Value, Presentation) -> [String]

    /// Declares a format; by default, a file has the label in one cell, which is guarded unless it is a number.
    init(
        _ schema: JSONValue,
        inLists listSchema: JSONValue? = nil,
        isNumber: Bool = false,
        json: @escaping @Sendable (Value, Presentation) -> JSONValue?,
        label: @escaping @Sendable (Value, Presentation) -> String = { _, _ in "" },
        cells: (@Sendable (Value, Presentation) -> [String])? = nil
    ) {
        (self.schema, self.listSchema, self.isNumber) = (schema, listSchema ?? schema, isNumber)
        (self.json, self.label) = (json, label)
        self.cells = cells ?? { [isNumber ? label($0, $1) : FormulaGuard.cell(label($0, $1))] }
    }

    /// Returns the format of a value that is shown as a string.
    static func string(
        _ schema: JSONValue = OpenAPI.string,
        inLists listSchema: JSONValue? = nil,
        _ text: @escaping @Sendable (Value, Presentation) -> String
    ) -> Self {
        Self(schema, inLists: listSchema, json: { .string(text($0, $1)) }, label: text)
    }

    /// Returns the format of a value that appears only in JSON.
    package static func json(
        _ schema: JSONValue,
        _ json: @escaping @Sendable (Value) -> JSONValue
    ) -> Self {
        Self(schema, json: { value, _ in json(value) })
    }

    /// Returns the format of a record that is shown as one of its values.
    func of<Outer>(_ value: @escaping @Sendable (Outer) -> Value) -> ValueFormat<Outer> {
        var format = ValueFormat<Outer>(
            schema,
            inLists: listSchema,
            isNumber: isNumber,
            json: { [json] in json(value($0), $1) },
            label: { [label] in label(value($0), $1) },
            cells: { [cells] in cells(value($0), $1) }
        )
        (format.isOptional, format.suffixes) = (isOptional, suffixes)
        return format
    }

    /// Returns the format with another schema.
    package func described(as schema: JSONValue) -> Self {
        var format = self
        (format.schema, format.listSchema) = (schema, schema)
        return format
    }

    /// Returns the format of a value that may be missing, which is then null or an empty cell.
    package static func optional<Wrapped>(_ format: ValueFormat<Wrapped>) -> Self
    where Value == Wrapped? {
        let members = format.listSchema.members.map { member in
            var member = member
            if member.name == "type" { member.value = [member.value, "null"] }
            if member.name == "enum" { member.value = .array(member.value.elements + [.null]) }
            return member
        }
        var optional = ifAny(format).described(as: .object(members))
        optional.isOptional = false
        optional.json = { [json = format.json] value, style in
            value.map { json($0, style) } ?? JSONValue.null
        }
        return optional
    }

    /// Returns the format of a value that is left out of the JSON if it is missing.
    package static func ifAny<Wrapped>(_ format: ValueFormat<Wrapped>) -> Self
    where Value == Wrapped? {
        var optional = Self(
            format.schema,
            inLists: format.listSchema,
            isNumber: format.isNumber,
            json: { value, style in value.flatMap { format.json($0, style) } },
            label: { value, style in value.map { format.label($0, style) } ?? "" },
            cells: { value, style in
                value.map { format.cells($0, style) } ?? format.suffixes.map { _ in "" }
            }
        )
        (optional.isOptional, optional.suffixes) = (true, format.suffixes)
        return optional
    }

    /// Returns the format of a list, which a file has in one cell.
    package static func list<Element>(of format: ValueFormat<Element>) -> Self
    where Value == [Element] {
        Self(
            ["type": "array", "items": format.schema],
            inLists: ["type": "array", "items": format.listSchema],
            json: { values, style in .array(values.compactMap { format.json($0, style) }) },
            label: { values, style in
                values.map { format.label($0, style) }.joined(separator: " | ")
            }
        )
    }

    /// Returns the format of a list that is left out of the JSON if it is empty.
    package static func unlessEmpty<Element>(_ format: ValueFormat<Element>) -> Self
    where Value == [Element] {
        ValueFormat<[Element]?>.ifAny(.list(of: format)).of { $0.isEmpty ? nil : $0 }
    }

    /// Returns the format of a nested record; with `name`, its schema is a reference.
    package static func object(_ shape: Shape<Value>, named name: String? = nil) -> Self {
        Self(name.map(OpenAPI.ref) ?? shape.schema, json: { shape.json($0, $1) })
    }
}

// MARK: - Texts

extension ValueFormat<String> {
    package static let text = string { text, _ in text }

    package static func word(_ words: [String]) -> Self {
        string(OpenAPI.oneOf(words)) { word, _ in word }
    }
}

extension ValueFormat<[String]> {
    package static let texts = list(of: .text)
}

extension ValueFormat where Value: ClientIdentifier {
    package static var identifier: Self {
        string(OpenAPI.identifier(Value.self), inLists: OpenAPI.string) { id, _ in id.text }
    }
}

extension ValueFormat<PurchaseOrderID> {
    package static let orderNumber = string(OpenAPI.purchaseOrderNumber, inLists: OpenAPI.string) {
        id,
        _ in id.description
    }
}

extension ValueFormat<LogTime> {
    package static let time = string(
        OpenAPI.ref("Time"),
        inLists: ["type": "string", "format": "date-time"]
    ) { $1.time($0) }
}

extension ValueFormat<CalendarDate> {
    package static let date = string(OpenAPI.day) { date, _ in date.description }
}

extension ValueFormat<Bool> {
    package static let flag = Self(
        OpenAPI.boolean,
        json: { flag, _ in .bool(flag) },
        label: { flag, _ in "\(flag)" }
    )
}

extension ValueFormat<[Attribute]> {
    static let attributes = Self(
        OpenAPI.ref("Attributes"),
        json: { all, _ in .object(all.map { .init(name: $0.name, value: .string($0.value)) }) },
        label: { all, _ in all.map { "\($0.name):\($0.value)" }.joined(separator: " | ") }
    )

    static let options = Self(
        [
            "type": "array",
            "items": OpenAPI.closed(["name": OpenAPI.string, "value": OpenAPI.string]),
        ],
        json: { all, _ in
            .array(all.map { ["name": .string($0.name), "value": .string($0.value)] })
        },
        label: { all, _ in all.optionsText }
    )
}

// MARK: - Numbers

extension ValueFormat where Value: BinaryInteger & SendableMetatype {
    /// An integer whose schema states no size.
    package static var number: Self {
        whole(["type": "integer"]).described(as: ["type": "integer"])
    }
    package static var integer: Self { whole(OpenAPI.int64) }
    static var smallInteger: Self { whole(["type": "integer", "format": "int32"]) }
    /// An integer that is never negative.
    package static var count: Self { whole(OpenAPI.fromZero) }
    package static var version: Self { whole(OpenAPI.ref("Version")) }
    package static var percent: Self { whole(OpenAPI.fromZero, sign: "%") }

    private static func whole(_ schema: JSONValue, sign: String = "") -> Self {
        Self(
            schema,
            inLists: OpenAPI.int64,
            isNumber: true,
            json: { number, _ in .integer(Int64(clamping: number)) },
            label: { number, _ in "\(number)\(sign)" },
            cells: { number, _ in ["\(number)"] }
        )
    }
}

extension ValueFormat<Quantity> {
    /// A quantity in the record's measure, which is a decimal number in a file.
    package static let quantity = steps(OpenAPI.ref("Quantity"))
    /// A ``quantity`` that is never negative.
    package static let units = steps(OpenAPI.fromZero)

    package static func steps(_ schema: JSONValue = OpenAPI.int64) -> Self {
        Self(
            schema,
            inLists: OpenAPI.int64,
            isNumber: true,
            json: {
                $1.isCommandLine && $1.measure.isMeasured
                    ? .string($1.measure.text($0)) : .integer($0)
            },
            label: { $1.measure.label($0) },
            cells: { [$1.measure.text($0)] }
        )
    }
}

// MARK: - Money

extension ValueFormat<Int64?> {
    /// An amount in the record's currency: minor units in JSON, and a decimal number elsewhere.
    package static let cost = Self(
        OpenAPI.cost,
        isNumber: true,
        json: { cost, _ in cost.map(JSONValue.integer) ?? JSONValue.null },
        label: { cost, style in
            cost.map { Money(amount: $0, currency: style.currency).number + " " + style.currency }
                ?? ""
        },
        cells: { cost, style in [cost.map { MinorUnits.number($0, currency: style.currency) } ?? ""]
        }
    )
}

extension ValueFormat<Int128?> {
    /// A cost in ten-thousandths of a minor unit of the record's currency, which is decimal text even in JSON.
    static let exactCost = exact(OpenAPI.optionalText) { cost, style in
        .text(cost.map { MinorUnits.number(exactCost: $0, currency: style.currency) })
    }

    /// Like ``exactCost``, but rounded to minor units in JSON.
    static let roundedInJSON = exact(OpenAPI.cost) { cost, _ in
        cost.map { JSONValue.integer(SupplierItem.split(exactCost: $0).packCost) } ?? JSONValue.null
    }

    private static func exact(
        _ schema: JSONValue,
        json: @escaping @Sendable (Int128?, Presentation) -> JSONValue
    ) -> Self {
        Self(
            schema,
            isNumber: true,
            json: { json($0, $1) },
            label: { cost, style in
                guard let cost else { return "" }
                return MinorUnits.number(exactCost: cost, currency: style.currency) + " "
                    + style.currency
            },
            cells: { cost, style in
                [cost.map { MinorUnits.number(exactCost: $0, currency: style.currency) } ?? ""]
            }
        )
    }
}

extension ValueFormat<Money?> {
    /// An amount in minor units in JSON, and as a decimal number beside its currency in a file.
    package static let price = money(
        OpenAPI.ref("Price"),
        json: { $0?.json ?? .null },
        amounts: { $0.map { [$0] } ?? [] }
    )
}

extension ValueFormat<[Money]> {
    /// A list of amounts, such as a total with one amount for each currency.
    package static let total = money(
        OpenAPI.list(of: "Price"),
        json: { .array($0.map(\.json)) },
        amounts: { $0 },
        guarding: { FormulaGuard.cell($0) }
    )
}

extension ValueFormat {
    fileprivate static func money(
        _ schema: JSONValue,
        json: @escaping @Sendable (Value) -> JSONValue,
        amounts: @escaping @Sendable (Value) -> [Money],
        guarding guarded: @escaping @Sendable (String) -> String = { $0 }
    ) -> Self {
        var format = Self.json(schema, json)
        format.suffixes = ["", "Currency"]
        format.cells = { value, _ in
            let parts: [[String]] = [amounts(value).map(\.number), amounts(value).map(\.currency)]
            return parts.map { guarded($0.joined(separator: " | ")) }
        }
        return format
    }
}

extension Money {
    fileprivate var json: JSONValue { ["amount": .integer(amount), "currency": .string(currency)] }
    fileprivate var number: String { MinorUnits.number(amount, currency: currency) }
}
