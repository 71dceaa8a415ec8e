import HTTPCommon
import HTTPSupport
import Ledger
import NodeRoutes

extension Entity {
    /// Parses a JSON body into the upsert of an item or a location; `only` limits the edit to the listed members.
    ///
    /// `finish` reads the members that are no fields of the entity.
    static func command(
        of body: BodyValue,
        alsoAllowing others: [String] = [],
        finish: (inout Edit, BodyMembers) throws(HTTPProblem) -> Void = { _, _ in }
    ) throws(HTTPProblem) -> Command {
        let members = try BodyMembers(
            body,
            allowing: Set(
                fields.map(\.jsonName) + [identityNames.http, "only", "expectedVersion"] + others
            )
        )
        var edit = Edit(values: Self(blank: try members.identifier(identityNames.http)))
        edit.expectedVersion = try members.expectedVersion()
        let only = try members.texts(ifAny: "only")
        for field in fields where only?.contains(field.jsonName) == true { edit.include(field) }
        if let only, only.isEmpty || !Set(only).isSubset(of: fields.map(\.jsonName)) {
            throw members.problem(
                "only",
                "must list one or more of " + fields.map(\.jsonName).joined(separator: ", ")
            )
        }
        for field in fields
        where members.value(field.jsonName) != nil || field.isRequired && edit.replaces(field) {
            try edit.values.read(field, members)
        }
        try finish(&edit, members)
        return edit.command
    }

    private mutating func read(_ field: Field<Self>, _ members: BodyMembers) throws(HTTPProblem) {
        let name = field.jsonName
        switch field.shape {
        case .text(let path) where name == "unit":
            let unit = try members.text(name)
            self[path] = Measure.unit(named: unit) ?? unit
        case .text(let path): self[path] = try members.text(name)
        case .codes(let path): self[path] = try members.texts(ifAny: name) ?? []
        case .attributes(let path):
            guard case .object(let values) = members.value(name) else {
                throw members.problem(name, "must be an object")
            }
            for (key, value) in values.sorted(by: { $0.key < $1.key }) {
                guard case .text(let text) = value else {
                    throw members.problem("\(name).\(key)", "must be a string")
                }
                self[path].append(Attribute(name: key, value: text))
            }
        case .options(let path):
            let form = "must be a list of objects, each with a name and a value"
            guard case .list(let options) = members.value(name) else {
                throw members.problem(name, form)
            }
            for option in options {
                guard case .object(let parts) = option, parts.count == 2,
                    case .text(let key) = parts["name"], case .text(let value) = parts["value"]
                else { throw members.problem(name, form) }
                self[path].append(Attribute(name: key, value: value))
            }
        case .price(let path): if let price = try members.price() { self[path] = price }
        case .ownPrice(let path): self[path] = try members.price()
        case .number(let path):
            guard let number = Int32(exactly: try members.integer(name)) else {
                throw members.problem(name, "must be a 32-bit integer")
            }
            self[path] = number
        case .flag(let path): self[path] = try members.flag(name)
        case .choice(let path, let choices):
            guard let index = choices.firstIndex(of: try members.text(name)) else {
                throw members.problem(name, "must be " + choices.sorted().joined(separator: " or "))
            }
            self[path] = UInt8(index + 1)
        }
    }
}
