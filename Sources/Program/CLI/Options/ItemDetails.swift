import ArgumentParser
import CLIArguments
import Ledger

/// The options that `item upsert` and `item edit` share.
struct ItemDetails: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "A property of the item; repeat the option for several.",
            valueName: "name=value"
        ),
        transform: Arguments.attribute
    )
    var attribute: [Attribute] = []

    @Option(
        help:
            "A barcode; repeat the option for several. Replaces all of the item's barcodes. In an edit, '' removes them."
    )
    var barcode: [String] = []

    @Option(help: "The URL of the item's picture. In an edit, '' removes it.")
    var image: String?

    @Option(
        name: .customLong("case"),
        help: ArgumentHelp(
            "The barcode of a case of several units. Repeat and remove it as with --barcode.",
            valueName: "code=units"
        )
    )
    var cases: [String] = []

    /// The item fields that were given on the command line.
    var fields: UpsertItem.Fields {
        var fields: UpsertItem.Fields = []
        if !attribute.isEmpty { fields.insert(.attributes) }
        if !barcode.isEmpty { fields.insert(.barcodes) }
        if image != nil { fields.insert(.image) }
        if !cases.isEmpty { fields.insert(.cases) }
        return fields
    }

    func command(completing edit: UpsertItem) -> Command {
        var edit = edit
        edit.attributes = attribute
        edit.barcodes = barcode.filter { !$0.isEmpty }
        edit.image = image ?? ""
        edit.cases = cases.filter { !$0.isEmpty }
        return edit.command
    }
}
