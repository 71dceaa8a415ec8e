package import JSON
package import Ledger

/// The parts from which the schemas of the OpenAPI document are built.
package enum OpenAPI {
    /// A reference to another schema.
    package static func ref(_ name: String) -> JSONValue {
        ["$ref": .text("#/components/schemas/\(name)")]
    }

    /// Returns an object schema that allows these properties and no others.
    ///
    /// An object with a SKU and a quantity also gets the properties of a measure.
    package static func closed(_ properties: JSONValue, optional: [String] = []) -> JSONValue {
        let required = properties.members.map(\.name).filter { !optional.contains($0) }
        let schema: JSONValue = [
            "type": "object",
            "properties": properties,
            "required": .array(required.map { .text($0) }),
            "additionalProperties": false,
        ]
        let hasQuantity = properties.members.contains {
            $0.value["$ref"] == ref("Quantity")["$ref"]
        }
        return properties["sku"] != nil && hasQuantity ? measured(schema) : schema
    }

    /// Adds the optional properties `unit` and `decimals` to an object schema that lacks them.
    package static func measured(_ schema: JSONValue) -> JSONValue {
        guard let properties = schema["properties"], properties["unit"] == nil else {
            return schema
        }
        let measure: JSONValue = [
            "unit": typed(
                "string",
                "The unit of a measured item, such as `kg`. A price is for one whole unit."
            ),
            "decimals": typed(
                "integer",
                "The number of decimal places of a measured item's quantities."
            ),
        ]
        return .object(
            schema.members.map {
                $0.name == "properties" ? .init(name: $0.name, value: properties + measure) : $0
            }
        )
    }

    package static func list(of schema: String) -> JSONValue {
        ["type": "array", "items": ref(schema)]
    }

    /// Returns the schema of a page: a list under `name`, and the next page's token.
    package static func page(_ name: String, of schema: String) -> JSONValue {
        closed([name: list(of: schema), "nextPageToken": ref("PageToken")])
    }

    package static func oneOf(_ words: [String]) -> JSONValue {
        ["type": "string", "enum": .array(words.map { .text($0) })]
    }

    package static func typed(_ type: JSONValue, _ description: String) -> JSONValue {
        ["type": type, "description": .text(description)]
    }

    package static func nullable(_ type: JSONValue, _ description: String) -> JSONValue {
        typed([type, "null"], description)
    }

    /// A 64-bit integer that is never negative.
    package static func count(_ description: String) -> JSONValue {
        ["type": "integer", "format": "int64", "minimum": 0, "description": .text(description)]
    }

    package static func identifier(_ type: (some ClientIdentifier).Type) -> JSONValue {
        ref(type == SKU.self ? "SKU" : "Identifier")
    }

    package static let string: JSONValue = ["type": "string"]
    package static let boolean: JSONValue = ["type": "boolean"]
    package static let int64: JSONValue = ["type": "integer", "format": "int64"]
    package static let fromZero: JSONValue = int64 + ["minimum": 0]
    package static let fromOne: JSONValue = int64 + ["minimum": 1]
    package static let cost: JSONValue = [
        "type": ["integer", "null"], "format": "int64", "minimum": 0,
    ]
    package static let day: JSONValue = ["type": "string", "format": "date"]
    package static let purchaseOrderNumber: JSONValue = string + ["pattern": "^PO[1-9][0-9]*$"]
    package static let optionalText: JSONValue = ["type": ["string", "null"]]
}
