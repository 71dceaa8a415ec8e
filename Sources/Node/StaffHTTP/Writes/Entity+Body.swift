import HTTPCommon
import HTTPSupport
import JSON
import Ledger
import LedgerAPI
import NodeRoutes
import Shapes

extension RequestBody<Command> {
    static let item = Self("ItemRequest") { Item.edit(from: $0).command }

    static let location = Self("LocationRequest") { body in
        var edit = Location.edit(from: body)
        edit.taxId = edit.taxId.asTaxID
        edit.openingHours = OpeningHours.notation(of: edit.openingHours)
        let about =
            "The creator's time zone, which a new location gets if neither `timeZone` nor the settings name one."
        edit.defaultTimeZone =
            body.text(ifAny: "defaultTimeZone", OpenAPI.typed("string", about)) ?? ""
        return edit.command
    }
}

extension Entity where Self: SendableMetatype {
    /// Parses the upsert of an item or a location; `only` limits the edit to the listed members.
    fileprivate static func edit(from body: BodyMembers) -> Edit {
        var edit = Edit(values: Self(blank: body.identifier(identityNames.http)))
        let names = fields.map(\.jsonName)
        let given = names.indices.map {
            body.value(names[$0], OpenAPI.members(self)[$0].value) != nil
        }
        let about =
            "Updates only these members of an existing record. Without `only`, `\(names[0])` is required."
        let only = body.texts(
            ifAny: "only",
            ["type": "array", "items": OpenAPI.oneOf(names), "description": .text(about)]
        )
        edit.expectedVersion = body.expectedVersion()
        for field in fields where only?.contains(field.jsonName) == true { edit.include(field) }
        let isValid = only.map { !$0.isEmpty && Set($0).isSubset(of: names) } ?? true
        body.check(isValid, "only", "must list one or more of " + names.joined(separator: ", "))
        for (field, isGiven) in zip(fields, given) {
            body.check(
                isGiven || !field.isRequired || !edit.replaces(field),
                field.jsonName,
                "is required"
            )
            if isGiven { edit.values.read(field, body) }
        }
        return edit
    }

    private mutating func read(_ field: Field<Self>, _ body: BodyMembers) {
        let name = field.jsonName
        switch field.shape {
        case .text(let path) where name == "unit":
            let unit = body.text(name)
            self[path] = Measure.unit(named: unit) ?? unit
        case .text(let path): self[path] = body.text(name)
        case .codes(let path): self[path] = body.texts(ifAny: name) ?? []
        case .attributes(let path):
            guard case .object(let values) = body.value(name) else {
                return body.check(false, name, "must be an object")
            }
            for (key, value) in values.sorted(by: { $0.key < $1.key }) {
                guard case .text(let text) = value else {
                    return body.check(false, "\(name).\(key)", "must be a string")
                }
                self[path].append(Attribute(name: key, value: text))
            }
        case .options(let path):
            let form = "must be a list of objects, each with a name and a value"
            guard case .list(let options) = body.value(name) else {
                return body.check(false, name, form)
            }
            for option in options {
                guard case .object(let parts) = option, parts.count == 2,
                    case .text(let key) = parts["name"], case .text(let value) = parts["value"]
                else { return body.check(false, name, form) }
                self[path].append(Attribute(name: key, value: value))
            }
        case .price(let path): self[path] = body.price(name)
        case .ownPrice(let path): self[path] = body.price(name)
        case .number(let path):
            self[path] =
                Int32(exactly: body.integer(name)) ?? body.fail(name, "must be a 32-bit integer")
                ?? 0
        case .flag(let path): self[path] = body.flag(name)
        case .choice(let path, let choices):
            guard let index = choices.firstIndex(of: body.text(name)) else {
                return body.check(
                    false,
                    name,
                    "must be " + choices.sorted().joined(separator: " or ")
                )
            }
            self[path] = UInt8(index + 1)
        }
    }
}
