import Ledger
import NIOCore

extension ByteBuffer {
    /// Opens the object of an item or a location, and writes all but its version.
    mutating func writeFields<Thing: Entity>(of entity: Thing) {
        writeStaticString("{")
        writeJSONString(Thing.identityNames.http)
        writeText(":", entity.identity.text)
        for field in Thing.fields where field.isPresent(in: entity) { write(field, of: entity) }
    }

    /// A further member.
    mutating func write<Thing>(_ field: Field<Thing>, of entity: Thing) {
        writeStaticString(",\"")
        writeString(field.jsonName)
        writeStaticString("\":")
        switch field.shape {
        case .text(let path): writeJSONString(entity[keyPath: path])
        case .codes(let path): writeList("", entity[keyPath: path]) { $0.writeJSONString($1) }
        case .attributes(let path):
            writeStaticString("{")
            for (index, attribute) in entity[keyPath: path].enumerated() {
                writeText(index > 0 ? "," : "", attribute.name)
                writeText(":", attribute.value)
            }
            writeStaticString("}")
        case .price(let path):
            let price = entity[keyPath: path]
            writePrice(price.currency.isEmpty ? nil : price)
        case .number(let path): writeDecimal(Int64(entity[keyPath: path]))
        case .flag(let path): writeJSONBool(entity[keyPath: path])
        case .choice(let path, let words): writeJSONString(words[Int(entity[keyPath: path]) - 1])
        }
    }
}

extension Entity {
    /// What a body says of an item or a location; with `only`, just those members are replaced.
    static func command(of body: BodyValue) throws(Problem) -> Command {
        let members = try BodyMembers(
            body,
            knows: Set(fields.map(\.jsonName) + [identityNames.http, "only"])
        )
        var edit = Edit(values: Self(blank: try members.identifier(identityNames.http)))
        let only = try members.texts(ifAny: "only")
        for field in fields where only?.contains(field.jsonName) == true { edit.include(field) }
        if let only, only.isEmpty || !Set(only).isSubset(of: fields.map(\.jsonName)) {
            throw members.wrong(
                "only",
                "must name some of " + fields.map(\.jsonName).joined(separator: ", ")
            )
        }
        for field in fields
        where members.value(field.jsonName) != nil || field.isRequired && edit.replaces(field) {
            try edit.values.read(field, members)
        }
        return edit.command
    }

    private mutating func read(_ field: Field<Self>, _ members: BodyMembers) throws(Problem) {
        let name = field.jsonName
        switch field.shape {
        case .text(let path): self[keyPath: path] = try members.text(name)
        case .codes(let path): self[keyPath: path] = try members.texts(ifAny: name) ?? []
        case .attributes(let path):
            guard case .object(let values) = members.value(name) else {
                throw members.wrong(name, "must be an object")
            }
            for (key, value) in values.sorted(by: { $0.key < $1.key }) {
                guard case .text(let text) = value else {
                    throw members.wrong("\(name).\(key)", "must be a string")
                }
                self[keyPath: path].append(Attribute(name: key, value: text))
            }
        case .price(let path): if let price = try members.price() { self[keyPath: path] = price }
        case .number(let path):
            guard let number = Int32(exactly: try members.whole(name)) else {
                throw members.wrong(name, "must be a number of 32 bits")
            }
            self[keyPath: path] = number
        case .flag(let path):
            guard case .bool(let flag) = members.value(name) else {
                throw members.wrong(name, "must be true or false")
            }
            self[keyPath: path] = flag
        case .choice(let path, let words):
            guard let place = words.firstIndex(of: try members.text(name)) else {
                throw members.wrong(name, "must be " + words.sorted().joined(separator: " or "))
            }
            self[keyPath: path] = UInt8(place + 1)
        }
    }
}

extension OpenAPI {
    /// The schema of what is shown; `more` may be missing.
    static func shown<Thing: Entity>(_ thing: Thing.Type, more: JSONValue = [:]) -> JSONValue {
        closed(
            properties(thing).adding(
                more.members + [.init(name: "version", value: ref("Version"))]
            ),
            optional: Thing.fields.filter(\.isLater).map(\.jsonName) + more.members.map(\.name)
        )
    }

    static func edit<Thing: Entity>(_ thing: Thing.Type) -> JSONValue {
        let names = Thing.fields.map(\.jsonName)
        let about = "Replaces just these, of one that exists. Without it `\(names[0])` is required."
        let only: JSONValue = ["type": "array", "items": oneOf(names), "description": .text(about)]
        return closed(
            properties(thing).adding([.init(name: "only", value: only)]),
            optional: names + ["only"]
        )
    }

    private static func properties<Thing: Entity>(_ thing: Thing.Type) -> JSONValue {
        let identity = ref(Thing.Identity.self == SKU.self ? "SKU" : "Identifier")
        let members = Thing.fields.map { field in
            let schema: JSONValue =
                switch field.shape {
                case .text: ["type": "string"]
                case .codes: ["type": "array", "items": ["type": "string"]]
                case .attributes: ref("Attributes")
                case .price: ref("Price")
                case .number: ["type": "integer", "format": "int32"]
                case .flag: ["type": "boolean"]
                case .choice(_, let words): oneOf(words)
                }
            let about = JSONValue.Member(name: "description", value: .text(field.about))
            return JSONValue.Member(name: field.jsonName, value: schema.adding([about]))
        }
        return .object([.init(name: Thing.identityNames.http, value: identity)] + members)
    }
}
