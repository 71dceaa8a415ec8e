import JSON
package import Ledger

/// One named value of a ``Shape``.
package struct Property<Record>: Sendable {
    package var name: String
    var format: ValueFormat<Record>
    /// False for a document's `unit` and `decimals`, which ``OpenAPI/closed(_:optional:)`` adds by itself.
    var isDescribed = true

    package var isNumber: Bool { format.isNumber }

    /// The words of the name in lower case, such as `lead` and `days` for `leadDays`.
    package var words: [String] {
        name.map { $0.isUppercase ? " " + $0.lowercased() : "\($0)" }.joined().split(separator: " ")
            .map(String.init)
    }

    var headings: [String] { format.suffixes.map { name + $0 } }

    func of<Outer>(_ record: @escaping @Sendable (Outer) -> Record) -> Property<Outer> {
        Property<Outer>(name: name, format: format.of(record), isDescribed: isDescribed)
    }
}

extension Property {
    package init<Value>(
        _ name: String,
        _ format: ValueFormat<Value>,
        _ value: @escaping @Sendable (Record) -> Value
    ) {
        self.init(name: name, format: format.of(value))
    }

    /// Returns the property with a description in its schemas.
    package func about(_ text: String) -> Self {
        var property = self
        let description: JSONValue = ["description": .string(text)]
        property.format.schema += description
        property.format.listSchema += description
        return property
    }

    /// The property without a column in a file.
    package var onlyInJSON: Self {
        var property = self
        property.format.suffixes = []
        property.format.cells = { _, _ in [] }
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
            let format = ValueFormat<Record>(
                part.format.schema,
                isNumber: part.isNumber,
                json: { isShown($1) ? part.format.json($1.measure, $1) : nil },
                label: { part.format.label($1.measure, $1) },
                cells: { part.format.cells($1.measure, $1) }
            )
            return Self(name: part.name, format: format, isDescribed: isDescribed)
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
