import ArgumentParser
import CLIArguments
import CLIOutput
import JSON
import Ledger
import LedgerClient
import ProcessSupport

struct CostCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "cost",
        abstract:
            "Give stock a cost or correct it, and show its value, the margin and the shrinkage.",
        subcommands: [
            CostSet.self, CostCorrect.self, CostValue.self, CostUncosted.self, CostMargin.self,
            CostShrinkage.self,
        ]
    )
}

struct CostSet: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "set",
        abstract: "Give an opening cost to stock that has none.",
        discussion: """
            Only uncosted units get the cost, so repeating the command is harmless. All costs are in the ledger's \
            currency; until that is set, the first cost decides.

            Example: estoque cost set TEA-250@store-7=2.10 MUG-1@store-7=3.00 --currency EUR
            """
    )

    @Argument(help: "SKU@LOCATION=COST, with the cost of one piece, kilogram or other whole unit.")
    var lines: [String]

    @Option(
        help: "The currency of the costs, such as EUR. The default is the ledger's.",
        transform: Arguments.currency
    )
    var currency: String?

    @OptionGroup var pack: CostPackOption

    @Flag(
        help: "Also replace the cost of units that have one, and book the change as a difference."
    )
    var revalue = false

    @OptionGroup var document: DocumentOption
    @OptionGroup var write: WriteOptions

    func run() async throws {
        let currency = try await write.currency(currency) { await $0.costCurrency() }
        let lines = try lines.map { text in
            let form = "SKU@LOCATION=COST, such as TEA-250@store-7=2.10"
            let (name, cost) = try pack.cost(text, in: currency, form: form)
            guard let level = try Arguments.level(name) else {
                throw ValidationError(text, mustBe: form)
            }
            return SetOpeningCost.Line(
                sku: level.sku,
                location: level.location,
                cost: Money(amount: cost.amount, currency: currency),
                per: pack.per * cost.per
            )
        }
        let request = try write.request { _ in
            .setOpeningCost(
                SetOpeningCost(lines: lines, revalues: revalue, document: document.document)
            )
        }
        let answer = try await write.send(request)
        var report = Report(answer, to: request)
        if case .levels(let changed) = answer.outcome, changed.count < lines.count {
            report.notes.append(
                "\(lines.count - changed.count) of \(lines.count) levels had a cost for all units already; to replace it, add --revalue"
            )
        }
        report.print(as: write.connection.output)
    }
}

/// The `--per` option of the commands that take unit costs.
struct CostPackOption: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "The number of whole units that each cost buys, such as a case of 12.",
            valueName: "units"
        )
    )
    var per: Quantity = 1

    func validate() throws {
        guard (1...LedgerLimits.quantityMax).contains(per) else {
            throw ValidationError("--per must be 1 to \(LedgerLimits.quantityMax)")
        }
    }

    /// Parses `NAME=COST`.
    func cost(
        _ text: String,
        in currency: String,
        form: String
    ) throws -> (name: Substring, cost: TypedCost) {
        let (name, amount) = try Arguments.namedAmount(text, form: form)
        return (
            name, try TypedCost(amount, in: currency, named: "'\(Printable.text(text))': the cost")
        )
    }
}

/// The options with which a delivery states its costs.
struct DeliveryCostOptions: ParsableArguments {
    @Option(
        name: .customLong("cost"),
        help: ArgumentHelp(
            "The total cost of an item's line. Repeat it for each item.",
            valueName: "sku=amount"
        )
    )
    var costs: [String] = []

    @Option(
        help: "The currency of the costs, such as EUR. The default is the ledger's.",
        transform: Arguments.currency
    )
    var currency: String?

    /// Returns the cost of each line, given the lines' items.
    func costs(of skus: [SKU], _ write: WriteOptions) async throws -> [Money?] {
        var found = [Money?](repeating: nil, count: skus.count)
        guard !costs.isEmpty else { return found }
        let currency = try await write.currency(currency) { await $0.costCurrency() }
        for text in costs {
            let (name, amount) = try Arguments.namedAmount(
                text,
                form: "SKU=AMOUNT, such as TEA-250=84.00"
            )
            let cost = try Arguments.money(
                amount,
                currency,
                named: "'\(Printable.text(text))': the cost"
            )
            let lines = skus.indices.filter { skus[$0].text == name }
            guard lines.count == 1, found[lines[0]] == nil else {
                throw ValidationError(
                    "'\(Printable.text(text))': give one --cost for an item that is in exactly one line"
                )
            }
            found[lines[0]] = cost
        }
        return found
    }
}

struct CostValue: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "value",
        abstract: "Show the value of stock, now or at a past moment.",
        discussion: "Example: estoque cost value --by level --at store-7 --as-of 2026-12-31 --csv"
    )

    @Option(help: "What each row sums up: store, product or level.", transform: CostGrouping.parsed)
    var by = CostGrouping.store

    @OptionGroup var items: ItemGroupOption

    @Option(
        help: ArgumentHelp(
            "A log position, a time, or a day, which means its end at each location.",
            valueName: "moment"
        ),
        transform: TypedMoment.init
    )
    var asOf: TypedMoment?

    @OptionGroup var options: CostReportOptions

    func run() async throws {
        guard by != .day else { throw ValidationError("--by must be store, product or level") }
        let asOf = try await asOf?.resolved(options)
        let report = try await options.read(by: by, group: items.group) {
            try await $0.stockValue($1, asOf: asOf, $2)
        }
        options.print(report, by: by, group: items.group)
    }
}

struct CostUncosted: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "uncosted",
        abstract: "Show the stock that has no cost yet, with the most units first.",
        discussion: "Example: estoque cost uncosted --at store-7"
    )

    @OptionGroup var options: CostReportOptions

    func run() async throws {
        let report = try await options.read(by: .level) {
            try await $0.stockValue($1, onlyUncosted: true, $2)
        }
        options.print(report, by: .level)
    }
}

struct CostMargin: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "margin",
        abstract: "Show the revenue, the cost of sales and the margin of a period.",
        discussion: "Example: estoque cost margin --by product --from 2026-11-01 --to 2026-11-30"
    )

    @OptionGroup var period: CostPeriodOptions

    func run() async throws {
        try await period.run(
            onlyShrinkage: false,
            showing: ["revenue", "costOfSales", "margin", "uncostedRevenue", "unpricedCost"]
        )
    }
}

struct CostShrinkage: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "shrinkage",
        abstract:
            "Show the value that was written off, found missing or lost in transit in a period.",
        discussion: "Example: estoque cost shrinkage --by level --at store-7"
    )

    @OptionGroup var period: CostPeriodOptions

    func run() async throws {
        try await period.run(
            onlyShrinkage: true,
            showing: ["shrinkage", "writeOffs", "adjustments", "lostInTransit"]
        )
    }
}

extension EstoqueClient {
    /// Returns the currency of the ledger's costs, or nil if it has none or doesn't show them to the caller.
    func costCurrency() async -> String? {
        // The setting is cheaper to read than a report, and always agrees with the costs.
        if let set = try? await settingsIfServed(.linearizable).currency, !set.isEmpty {
            return set
        }
        return try? await stockValue(CostSelection(by: .store, limit: 1), .linearizable).currency
    }
}
