import Ledger

/// Items and locations as JSON, for people, and in files, by their lists of fields.
extension Entity {
    var json: JSONValue {
        let members = presentFields.map { JSONValue.Member(key: $0.jsonName, value: json($0)) }
        return [Self.identityNames.column: .string(identity.text)] + .object(members) + [
            "version": .number(version)
        ]
    }

    private func json(_ field: Field<Self>) -> JSONValue {
        switch field.shape {
        case .text, .choice: .string(text(field))
        case .codes(let path): .array(self[path].map(JSONValue.string))
        case .attributes(let path):
            .object(
                self[path].map { JSONValue.Member(key: $0.name, value: .string($0.value)) }
            )
        case .price(let path): price(at: path).json
        case .number(let path): .integer(Int64(self[path]))
        case .flag(let path): .bool(self[path])
        }
    }

    func text(_ field: Field<Self>) -> String {
        switch field.shape {
        case .text(let path): self[path]
        case .codes(let path): self[path].joined(separator: " ")
        case .attributes(let path):
            self[path].map { "\($0.name)=\($0.value)" }.joined(separator: " ")
        case .price(let path): price(at: path).text
        case .number(let path): "\(self[path])"
        case .flag(let path): self[path] ? "yes" : "no"
        case .choice(let path, let words): words[Int(self[path]) - 1]
        }
    }

    /// What stands in a file under the field's columns.
    func cells(_ field: Field<Self>) -> [String] {
        switch field.shape {
        case .attributes: []
        case .price(let path): [price(at: path).number, self[path].currency]
        case .choice: [text(field).lowercased()]
        case .text, .codes, .number, .flag: [text(field)]
        }
    }

    private func price(at path: Field<Self>.Path<Money>) -> Price {
        Price(amount: self[path].amount, currency: self[path].currency)
    }

    /// Those that every list and every export has.
    static var briefFields: [Field<Self>] { fields.filter(\.isBrief) }
}

extension Field {
    /// In files; attributes have one for each name.
    var columns: [String] {
        switch shape {
        case .attributes: []
        case .price: [column, "currency"]
        case .text, .codes, .number, .flag, .choice: [column]
        }
    }

    var isBrief: Bool {
        if case .attributes = shape { false } else { !isLater }
    }
}

extension Table {
    private typealias Column<Thing> = (title: String, alignment: Alignment, cell: (Thing) -> Cell)

    static func list<Thing: Entity>(_ things: [Thing]) -> Table { table(things, more: []) }

    static func whole<Thing: Entity>(_ thing: Thing) -> Table {
        let version: Column<Thing> = ("version", .right, { Cell("\($0.version)") })
        return table(
            [thing],
            more: [version] + thing.presentFields.filter { !$0.isBrief }.map(column)
        )
    }

    private static func table<Thing: Entity>(_ things: [Thing], more: [Column<Thing>]) -> Table {
        let identity: Column<Thing> = (
            Thing.identityNames.column, .left, { Cell($0.identity.text) }
        )
        let columns = [identity] + Thing.briefFields.map(column) + more
        var table = Table(columns: columns.map { ($0.title.uppercased(), $0.alignment) })
        for thing in things { table.add(row: columns.map { $0.cell(thing) }) }
        return table
    }

    private static func column<Thing>(_ field: Field<Thing>) -> Column<Thing> {
        switch field.shape {
        case .price, .number: (field.label, .right, { Cell($0.text(field)) })
        case .choice(let path, _) where field.name == "state":
            (
                field.label, .left,
                { Cell($0.text(field), $0[path] == 1 ? .plain : .warning) }
            )
        default: (field.label, .left, { Cell($0.text(field)) })
        }
    }
}
