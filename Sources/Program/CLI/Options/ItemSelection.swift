import ArgumentParser
import CLIOutput
import JSON
import Ledger

/// The options that `item list` and `search` share.
struct ItemSelection: ParsableArguments {
    @Flag(help: "Include archived items.")
    var archived = false

    @Option(help: ArgumentHelp("Show only the variants of this product.", valueName: "id"))
    var product: String?

    @Flag(help: "Show one row for each product, with the options of all its variants.")
    var group = false

    func validate() throws {
        guard product?.isEmpty != true else { throw ValidationError("--product must not be empty") }
    }

    func report(_ items: [Item]) -> (json: JSONValue, tables: [Table]) {
        guard group else { return (["items": .array(items.map(\.json))], [.items(items)]) }
        let products = ProductGroup.all(of: items)
        return (["products": .array(products.map(\.json))], [.products(products)])
    }
}
