import ArgumentParser
import Ledger
import LedgerAPI

/// The options that `location upsert` and `location edit` share.
struct LocationDetails: ParsableArguments {
    @Option(
        help:
            "The postal address, on one line. In an edit, '' removes it, as it does the next five."
    )
    var address: String?

    @Option(
        // A southern latitude starts with a minus sign, which would otherwise be read as an option.
        parsing: .unconditional,
        help: ArgumentHelp(
            "The position in decimal degrees, such as 38.7223,-9.1393.",
            valueName: "latitude,longitude"
        )
    )
    var coordinates: String?

    @Option(
        help: ArgumentHelp(
            "The IANA time zone, such as Europe/Lisbon. A new location gets the ledger's, or else this machine's.",
            valueName: "name"
        )
    )
    var timeZone: String?

    @Option(
        help: ArgumentHelp(
            "The opening hours, such as 'Mo-Fr 09:00-19:00; Sa 10:00-14:00' or 'Seg a Sex 9h-19h'.",
            valueName: "hours"
        )
    )
    var openingHours: String?

    @Option(
        help: ArgumentHelp(
            "The layouts of the labels that the store's scales print, such as '20IIIIIWWWWWC 21IIIIIPPPPPC'.",
            discussion:
                "I is the item's --scale-code, W the weight, P the price, X is ignored, and C is the check digit.",
            valueName: "masks"
        )
    )
    var scaleLabels: String?

    @Option(
        help: ArgumentHelp(
            "The tax number, such as a CNPJ; punctuation is dropped.",
            valueName: "number"
        )
    )
    var taxId: String?

    /// The location fields that were given on the command line.
    var fields: UpsertLocation.Fields {
        var fields: UpsertLocation.Fields = []
        if address != nil { fields.insert(.address) }
        if coordinates != nil { fields.insert(.coordinates) }
        if timeZone != nil { fields.insert(.timeZone) }
        if openingHours != nil { fields.insert(.openingHours) }
        if scaleLabels != nil { fields.insert(.scaleLabels) }
        if taxId != nil { fields.insert(.taxId) }
        return fields
    }

    func command(completing edit: UpsertLocation) -> Command {
        var edit = edit
        edit.address = address ?? ""
        edit.coordinates = coordinates ?? ""
        edit.timeZone = timeZone ?? ""
        edit.defaultTimeZone = TimeZones.local
        edit.openingHours = OpeningHours.notation(of: openingHours ?? "")
        edit.scaleLabels = scaleLabels ?? ""
        edit.taxId = taxId?.asTaxID ?? ""
        return edit.command
    }
}
