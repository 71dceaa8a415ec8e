import ArgumentParser
import CLIArguments
import Ledger

/// The options that `item upsert` and `item edit` share.
struct ItemDetails: ParsableArguments {
    @Option(
        help: ArgumentHelp("A property; may come several times.", valueName: "name=value"),
        transform: Arguments.attribute
    )
    var attribute: [Attribute] = []

    @Option(help: "May come several times; replaces all that it has. In an edit, '' leaves none.")
    var barcode: [String] = []

    @Option(help: "The address of its picture. In an edit, '' takes it away.")
    var image: String?

    @Option(
        name: .customLong("case"),
        help: ArgumentHelp(
            "A barcode that means several units; otherwise as --barcode.",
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
