package import JSON
package import Ledger
import Shapes

extension Entity {
    package var json: JSONValue {
        let name: JSONValue = [Self.identityNames.column: .string(identity.text)]
        let aliases: JSONValue =
            (self as? Item).map { Item.aliasShape.json($0, .commandLine()) } ?? [:]
        return name + members + aliases + ["version": .number(version)]
    }
}

extension Offer {
    package var json: JSONValue {
        let levelJSON: JSONValue = ["sku": .string(sku.text), "location": .string(location.text)]
        return levelJSON + members + ["version": .number(version)]
    }
}

/// Renders items, locations and offers as JSON, table cells and export cells, driven by their lists of fields.
extension FieldOwner {
    fileprivate var members: JSONValue {
        Shape<Self> { presentFields.map(Property.field) }.json(self, .commandLine())
    }

    package func text(_ field: Field<Self>) -> String {
        switch field.shape {
        case .text(let path): self[path]
        case .codes(let path): self[path].joined(separator: " ")
        case .attributes(let path):
            self[path].map { "\($0.name)=\($0.value)" }.joined(separator: " ")
        case .options(let path): self[path].optionsText
        case .price(let path): self[path].text
        case .ownPrice(let path): self[path]?.text ?? ""
        case .number(let path): "\(self[path])"
        case .flag(let path): self[path] ? "yes" : "no"
        case .choice(let path, let words): words[Int(self[path]) - 1]
        }
    }

    /// Returns the field's values for an export file, one for each of its `columns`.
    package func cells(_ field: Field<Self>) -> [String] {
        switch field.shape {
        case .attributes: []
        case .price(let path): [self[path].number, self[path].currency]
        case .ownPrice(let path): [self[path]?.number ?? "", self[path]?.currency ?? ""]
        case .choice: [text(field).lowercased()]
        case .text, .codes, .options, .number, .flag: [text(field)]
        }
    }

    /// The fields that every list and every export shows.
    package static var briefFields: [Field<Self>] { fields.filter(\.isBrief) }
}

extension Field {
    /// The field's column names in an export file.
    ///
    /// It is empty for attributes, which get one column for each name.
    package var columns: [String] {
        switch shape {
        case .attributes: []
        case .price, .ownPrice: [column, "currency"]
        case .text, .codes, .options, .number, .flag, .choice: [column]
        }
    }

    package var isBrief: Bool {
        if case .attributes = shape { false } else { !isLater }
    }
}

extension Table {
    package static func whole<Thing: Entity>(_ thing: Thing) -> Table {
        let version: Column<Thing> = .right("VERSION") { "\($0.version)" }
        var others: [Column<Thing>] = thing.presentFields.filter { !$0.isBrief }.map(column)
        if let aliases = (thing as? Item)?.aliases, !aliases.isEmpty {
            others.append(
                .left("ALIASES") { _ in Cell(aliases.map(\.text).joined(separator: " ")) }
            )
        }
        return list([thing], more: [version] + others)
    }

    package static func offers(_ offers: [Offer]) -> Table {
        var columns: [Column<Offer>] = [
            .left("SKU") { Cell($0.sku.text) },
            .left("LOCATION") { Cell($0.location.text) },
        ]
        columns += Offer.briefFields.map(column)
        columns.append(.right("VERSION") { "\($0.version)" })
        columns += Offer.fields.filter { !$0.isBrief }.map(column)
        return Table(of: offers, columns: columns)
    }

    package static func list<Thing: Entity>(_ things: [Thing], more: [Column<Thing>] = []) -> Table
    {
        let title = Thing.identityNames.column.uppercased()
        let identity: Column<Thing> = .left(title) { Cell($0.identity.text) }
        return Table(of: things, columns: [identity] + Thing.briefFields.map(column) + more)
    }

    private static func column<Thing>(_ field: Field<Thing>) -> Column<Thing> {
        let title = field.label.uppercased()
        return switch field.shape {
        case .price, .ownPrice, .number: .right(title) { Cell($0.text(field)) }
        case .choice(let path, _) where field.name == "state":
            .left(title) { Cell($0.text(field), $0[path] == 1 ? .plain : .warning) }
        default: .left(title) { Cell($0.text(field)) }
        }
    }
}
