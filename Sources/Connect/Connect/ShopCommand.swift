import ArgumentParser
import ProcessSupport
import Shops

struct ShopCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "shop",
        abstract: "Compare a web shop with the ledger, and deal with its problems.",
        discussion: "A running connector acts within a second, and any other at its start.",
        subcommands: [Compare.self, Release.self, Skip.self]
    )

    /// The arguments that select one shop.
    struct Selection: ParsableArguments {
        @Argument(help: "The shop's name in the settings.")
        var name: String

        @OptionGroup var file: SettingsOption

        func shop() throws -> ShopSettings {
            let shops = try file.read().shops
            guard let shop = shops.first(where: { $0.name == name }) else {
                let names = shops.map(\.name).joined(separator: ", ")
                throw ValidationError(
                    "\(file.config) has no shop '\(Printable.text(name))'"
                        + (names.isEmpty ? "" : "; it has \(names)")
                )
            }
            return shop
        }
    }

    struct Compare: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Compare all products and open orders now, and correct what differs."
        )

        @OptionGroup var selection: Selection

        func run() async throws {
            try await selection.shop().requestComparison()
            Terminal.out("The connector will compare \(selection.name) with the ledger.")
        }
    }

    struct Release: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Send the falls to zero that are held back."
        )

        @OptionGroup var selection: Selection

        func run() async throws {
            try await selection.shop().requestRelease()
            Terminal.out("The connector will send what it holds back from \(selection.name).")
        }
    }

    struct Skip: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Give up an order whose problem can't be solved.",
            discussion:
                "What the ledger has of the order stays there, and no longer follows the shop."
        )

        @OptionGroup var selection: Selection

        @Argument(help: "The order's number in the shop, as /healthz names it.")
        var order: String

        func run() async throws {
            try await selection.shop().requestSkip(of: order)
            Terminal.out("The connector will give the order up, if it has a problem.")
        }
    }
}
