import ArgumentParser
import Ledger

/// What `item upsert` and `item edit` say in the same way.
struct ItemDetails: ParsableArguments {
    @Option(
        name: .long,
        help: ArgumentHelp("A property; may come several times.", valueName: "name=value"),
        transform: Arguments.attribute
    )
    var attribute: [Attribute] = []

    /// Those that were said.
    var fields: UpsertItem.Fields {
        var fields: UpsertItem.Fields = []
        if !attribute.isEmpty { fields.insert(.attributes) }
        return fields
    }

    func command(completing edit: UpsertItem) -> Command {
        var edit = edit
        edit.attributes = attribute
        return edit.command
    }
}
