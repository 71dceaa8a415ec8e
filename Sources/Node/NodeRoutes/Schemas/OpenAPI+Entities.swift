package import JSON
package import Ledger

extension OpenAPI {
    package static let expectedVersion = count(
        "The write is refused unless the record has this version. 0 means that it must not exist yet."
    )

    /// Returns the response schema of an item or a location; the properties in `more` are optional.
    package static func shown<Thing: Entity>(
        _ thing: Thing.Type,
        more: JSONValue = [:]
    ) -> JSONValue {
        closed(
            properties(thing).adding(
                more.members + [.init(name: "version", value: ref("Version"))]
            ),
            optional: Thing.fields.filter(\.isLater).map(\.jsonName) + more.members.map(\.name)
        )
    }

    package static func edit<Thing: Entity>(
        _ thing: Thing.Type,
        adding others: [JSONValue.Member] = []
    ) -> JSONValue {
        let names = Thing.fields.map(\.jsonName)
        let about =
            "Updates only these members of an existing record. Without `only`, `\(names[0])` is required."
        let only: JSONValue = ["type": "array", "items": oneOf(names), "description": .text(about)]
        return closed(
            properties(thing).adding(
                [
                    .init(name: "only", value: only),
                    .init(name: "expectedVersion", value: expectedVersion),
                ] + others
            ),
            optional: names + ["only", "expectedVersion"] + others.map(\.name)
        )
    }

    private static func properties<Thing: Entity>(_ thing: Thing.Type) -> JSONValue {
        let identity = ref(Thing.Identity.self == SKU.self ? "SKU" : "Identifier")
        return .object([.init(name: Thing.identityNames.http, value: identity)] + members(thing))
    }

    package static var optionsSchema: JSONValue {
        [
            "type": "array",
            "items": closed(
                ["name": ["type": "string"], "value": ["type": "string"]],
                optional: []
            ),
        ]
    }

    package static func members<Thing: FieldOwner>(_ thing: Thing.Type) -> [JSONValue.Member] {
        Thing.fields.map { field in
            let schema: JSONValue =
                switch field.shape {
                case .text: ["type": "string"]
                case .codes: ["type": "array", "items": ["type": "string"]]
                case .attributes: ref("Attributes")
                case .options: optionsSchema
                case .price, .ownPrice: ref("Price")
                case .number: ["type": "integer", "format": "int32"]
                case .flag: ["type": "boolean"]
                case .choice(_, let choices): oneOf(choices)
                }
            let about = JSONValue.Member(name: "description", value: .text(field.about))
            return JSONValue.Member(name: field.jsonName, value: schema.adding([about]))
        }
    }
}
