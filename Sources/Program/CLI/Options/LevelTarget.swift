import ArgumentParser
import CLIArguments
import Ledger

/// The arguments that name an item at a location: either `SKU@LOCATION`, or the two separately.
struct LevelTarget: ParsableArguments {
    @Argument(help: ArgumentHelp("The item and the location.", valueName: "sku@location"))
    var item: String

    @Argument(help: "The location, if the first argument is only a SKU.")
    var location: LocationID?

    func validate() throws { _ = try level() }

    func level() throws -> (sku: SKU, location: LocationID) {
        if let location { return (try Arguments.identifier(item), location) }
        guard let level = try Arguments.level(item[...]) else {
            throw ValidationError(item, mustBe: "SKU@LOCATION, such as TEA-250@store-7")
        }
        return level
    }
}
