import JSON
package import Ledger

/// One named value of a ``Shape``.
package struct Property<Record>: Sendable {
    package var name: String
    package let isNumber: Bool
    /// Nil for `unit` and `decimals`, which ``OpenAPI/closed(_:optional:)`` adds by itself.
    var schema: JSONValue?
    var listSchema: JSONValue?
    /// Whether the JSON may lack the property, in which case `json` returns nil.
    var isOptional: Bool
    let suffixes: [String]
    var json: @Sendable (Record, Presentation) -> JSONValue?
    let cells: @Sendable (Record, Presentation) -> [String]
    let label: @Sendable (Record, Presentation) -> String

    /// The words of the name in lower case, such as `lead` and `days` for `leadDays`.
    package var words: [String] {
        name.map { $0.isUppercase ? " " + $0.lowercased() : "\($0)" }.joined().split(separator: " ")
            .map(String.init)
    }

    var headings: [String] { suffixes.map { name + $0 } }

    func of<Outer>(_ record: @escaping @Sendable (Outer) -> Record) -> Property<Outer> {
        Property<Outer>(
            name: name,
            isNumber: isNumber,
            schema: schema,
            listSchema: listSchema,
            isOptional: isOptional,
            suffixes: suffixes,
            json: { [json] in json(record($0), $1) },
            cells: { [cells] in cells(record($0), $1) },
            label: { [label] in label(record($0), $1) }
        )
    }
}

extension Property {
    package init<Value>(
        _ name: String,
        _ format: ValueFormat<Value>,
        _ value: @escaping @Sendable (Record) -> Value
    ) {
        self.init(
            name: name,
            isNumber: format.isNumber,
            schema: format.schema,
            listSchema: format.listSchema,
            isOptional: format.isOptional,
            suffixes: format.suffixes,
            json: { [json = format.json] in json(value($0), $1) },
            cells: { [cells = format.cells] in cells(value($0), $1) },
            label: { [label = format.label] in label(value($0), $1) }
        )
    }

    /// Returns the property with a description in its schemas.
    package func about(_ text: String) -> Self {
        var property = self
        let description: JSONValue = ["description": .string(text)]
        property.schema = schema.map { $0 + description }
        property.listSchema = listSchema.map { $0 + description }
        return property
    }

    /// The properties `unit` and `decimals` of a list, which are empty and 0 for pieces.
    ///
    /// The command line leaves them out for pieces.
    package static var measureColumns: [Self] {
        measure { !$0.isCommandLine || $0.measure.isMeasured }
    }

    /// The properties `unit` and `decimals` of a document, which are absent for pieces.
    package static var measure: [Self] { measure(isDescribed: false) { $0.measure.isMeasured } }

    /// Like ``measure``, for a record whose HTTP and command-line forms have these properties at different places.
    package static func measure(onCommandLine: Bool) -> [Self] {
        measure(isDescribed: false) { $0.measure.isMeasured && $0.isCommandLine == onCommandLine }
    }

    private static func measure(
        isDescribed: Bool = true,
        isShown: @escaping @Sendable (Presentation) -> Bool
    ) -> [Self] {
        let parts: [Property<Measure>] = [
            .init("unit", .text) { $0.unit }, .init("decimals", .integer) { $0.decimals },
        ]
        return parts.map { part in
            Self(
                name: part.name,
                isNumber: part.isNumber,
                schema: isDescribed ? part.schema : nil,
                listSchema: isDescribed ? part.schema : nil,
                isOptional: false,
                suffixes: part.suffixes,
                json: { isShown($1) ? part.json($1.measure, $1) : nil },
                cells: { part.cells($1.measure, $1) },
                label: { part.label($1.measure, $1) }
            )
        }
    }

    /// Returns a property for each field of an item, a location or an offer.
    package static func fields<Thing: FieldOwner & SendableMetatype>(
        of thing: @escaping @Sendable (Record) -> Thing
    ) -> [Self] {
        Thing.fields.map { Property<Thing>.field($0).about($0.about).of(thing) }
    }
}

extension Property where Record: FieldOwner & SendableMetatype {
    package static func field(_ field: Field<Record>) -> Self {
        let name = field.jsonName
        return switch field.shape {
        case .text(let path): Self(name, .text) { $0[path] }
        case .codes(let path): Self(name, .texts) { $0[path] }
        case .attributes(let path): Self(name, .attributes) { $0[path] }
        case .options(let path): Self(name, .options) { $0[path] }
        case .price(let path): Self(name, .price) { $0[path].currency.isEmpty ? nil : $0[path] }
        case .ownPrice(let path): Self(name, .price) { $0[path] }
        case .number(let path): Self(name, .smallInteger) { $0[path] }
        case .flag(let path): Self(name, .flag) { $0[path] }
        case .choice(let path, let words): Self(name, .word(words)) { words[Int($0[path]) - 1] }
        }
    }
}
