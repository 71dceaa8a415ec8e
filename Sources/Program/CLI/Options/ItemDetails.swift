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

    @Option(
        help: ArgumentHelp(
            "The unit of an item that is sold by weight, length or volume; the price is for one unit.",
            discussion: """
                One of \(Measure.units.joined(separator: ", ")), or piece in an edit. Once the item has stock, only \
                'estoque item change-unit' changes the unit and the decimals.
                """
        ),
        transform: Self.parsedUnit
    )
    var unit: String?

    @Option(
        help:
            "The decimal places of quantities, 0 to 4 (default: what suits --unit, such as 3 for kg)."
    )
    var decimals: Int32?

    @Option(
        help: ArgumentHelp(
            "How much a hand-over of a measured item may differ from the order (default: 10 for weights).",
            valueName: "percent"
        )
    )
    var tolerance: Int32?

    @Option(
        help: ArgumentHelp(
            "The item's number on the labels of scales. In an edit, '' removes it, as it does the next three.",
            valueName: "digits"
        )
    )
    var scaleCode: String?

    @Option(
        help: ArgumentHelp("The product that this item is a variant of.", valueName: "id")
    )
    var product: String?

    @Option(help: ArgumentHelp("The product's name, without the options.", valueName: "title"))
    var productTitle: String?

    @Option(
        help: ArgumentHelp(
            "An option of this variant, such as Size=M; repeat it for several. Replaces all of the item's options.",
            valueName: "name=value"
        ),
        transform: { $0.isEmpty ? [] : [try Arguments.attribute($0)] }
    )
    var option: [[Attribute]] = []

    @Sendable static func parsedUnit(_ text: String) throws -> String {
        guard let unit = Measure.unit(named: text) else {
            throw ValidationError(
                text,
                mustBe: "piece, or one of \(Measure.units.joined(separator: ", "))"
            )
        }
        return unit
    }

    func validate() throws {
        guard decimals == nil || unit?.isEmpty == false else {
            throw ValidationError("--decimals needs --unit, such as --unit kg")
        }
    }

    /// The item fields that were given on the command line.
    var fields: UpsertItem.Fields {
        var fields: UpsertItem.Fields = []
        if !attribute.isEmpty { fields.insert(.attributes) }
        if !barcode.isEmpty { fields.insert(.barcodes) }
        if image != nil { fields.insert(.image) }
        if !cases.isEmpty { fields.insert(.cases) }
        if unit != nil { fields.formUnion([.unit, .decimals]) }
        if tolerance != nil { fields.insert(.tolerance) }
        if scaleCode != nil { fields.insert(.scaleCode) }
        if product != nil { fields.insert(.product) }
        if productTitle != nil { fields.insert(.productTitle) }
        if !option.isEmpty { fields.insert(.options) }
        return fields
    }

    func command(completing edit: UpsertItem) -> Command {
        var edit = edit
        edit.attributes = attribute
        edit.barcodes = barcode.filter { !$0.isEmpty }
        edit.image = image ?? ""
        edit.cases = cases.filter { !$0.isEmpty }
        edit.unit = unit ?? ""
        edit.decimals = decimals ?? Int32(Measure.defaultDecimals(for: unit ?? ""))
        edit.tolerance = tolerance ?? 0
        edit.scaleCode = scaleCode ?? ""
        edit.product = product ?? ""
        edit.productTitle = productTitle ?? ""
        edit.options = option.flatMap(\.self)
        return edit.command
    }
}
