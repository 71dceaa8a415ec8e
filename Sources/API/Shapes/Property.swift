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
    /// Declares a property; `about` is its description in the schema.
    package init<Value>(
        _ name: String,
        _ format: ValueFormat<Value>,
        _ about: String? = nil,
        _ value: @escaping @Sendable (Record) -> Value
    ) {
        let description: JSONValue = about.map { ["description": .string($0)] } ?? [:]
        self.init(
            name: name,
            isNumber: format.isNumber,
            schema: format.schema + description,
            listSchema: format.listSchema + description,
            isOptional: format.isOptional,
            suffixes: format.suffixes,
            json: { [json = format.json] in json(value($0), $1) },
            cells: { [cells = format.cells] in cells(value($0), $1) },
            label: { [label = format.label] in label(value($0), $1) }
        )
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
        Thing.fields.map { field in
            let (name, about) = (field.jsonName, field.about)
            switch field.shape {
            case .text(let path): return Self(name, .text, about) { thing($0)[path] }
            case .codes(let path): return Self(name, .texts, about) { thing($0)[path] }
            case .attributes(let path): return Self(name, .attributes, about) { thing($0)[path] }
            case .options(let path): return Self(name, .options, about) { thing($0)[path] }
            case .price(let path):
                return Self(name, .price, about) { record in
                    let price = thing(record)[path]
                    return price.currency.isEmpty ? nil : price
                }
            case .ownPrice(let path): return Self(name, .price, about) { thing($0)[path] }
            case .number(let path): return Self(name, .smallInteger, about) { thing($0)[path] }
            case .flag(let path): return Self(name, .flag, about) { thing($0)[path] }
            case .choice(let path, let words):
                return Self(name, .word(words), about) { words[Int(thing($0)[path]) - 1] }
            }
        }
    }
}
