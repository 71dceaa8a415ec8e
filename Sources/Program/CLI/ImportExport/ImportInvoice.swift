import ArgumentParser
import CLIArguments
import CLIOutput
import Foundation
import Invoices
import JSON
import Ledger
import LedgerClient
import NFe
import ProcessSupport

struct ImportInvoice: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "invoice",
        abstract: "Book a supplier's invoice from its NF-e 4.00 XML file.",
        discussion: """
            The invoice's goods become incoming on a purchase order. Nothing is on hand until it is received. Lines are \
            matched by their barcodes and the supplier's code. If something is unknown, or the evidence disagrees, \
            nothing is booked, and the command names the option to add. Answers about items and packs are remembered. An \
            invoice is booked only once, so it is safe to repeat the command.

            Example: estoque import invoice nota.xml --match 3=coffee-500 --pack 3=12 --skip 7
            """
    )

    @Argument(help: "The invoice's XML file.", completion: .file(extensions: ["xml"]))
    var file: String

    @Flag(help: "Show how the lines match, and change nothing.")
    var dryRun = false

    @Option(
        help: ArgumentHelp(
            "The item of a line; repeat the option for several.",
            valueName: "line=sku"
        )
    )
    var match: [String] = []

    @Option(
        help: ArgumentHelp(
            "The quantity in one of the units that a line counts, such as 12 for a case.",
            valueName: "line=size"
        )
    )
    var pack: [String] = []

    @Option(
        name: .customLong("as"),
        help: ArgumentHelp(
            "Book a line as a purchase, or as a bonus at no cost, whatever its CFOP says.",
            valueName: "line=purchase|bonus"
        )
    )
    var treatment: [String] = []

    @Option(help: ArgumentHelp("Leave out a line that isn't stock.", valueName: "line"))
    var skip: [Int] = []

    @Option(
        help: ArgumentHelp(
            "The location that receives the goods (default: the order's, or the one with the recipient's CNPJ).",
            valueName: "location"
        )
    )
    var at: LocationID?

    @Option(
        help: ArgumentHelp(
            "The invoice's purchase order, or new (default: the one that the invoice names).",
            valueName: "number"
        )
    )
    var order: String?

    @Option(
        help: ArgumentHelp(
            "A delivery without an order that brought the goods; repeat the option for several.",
            valueName: "entry"
        )
    )
    var delivery: [UInt64] = []

    @Option(
        help: ArgumentHelp(
            "The supplier, if none has the invoice's CNPJ (default: create it).",
            valueName: "id"
        )
    )
    var supplier: SupplierID?

    @Flag(help: "This is the order's last invoice: cancel the units that no invoice announces.")
    var final = false

    @Flag(help: "Book the invoice again, although its order was cancelled.")
    var again = false

    @OptionGroup var connection: ConnectionOptions

    @OptionGroup var author: ActorOption

    /// Inserts this command's name into `import FILE.xml`.
    ///
    /// As the default subcommand, it would take a mistyped `import itmes` for a file.
    static func completing(_ arguments: [String]) -> [String] {
        let names = ImportCommand.configuration.subcommands.map { $0.configuration.commandName }
        guard arguments.first == "import", !names.contains(arguments.dropFirst().first),
            arguments.contains(where: { $0.lowercased().hasSuffix(".xml") })
        else { return arguments }
        return ["import", "invoice"] + arguments.dropFirst()
    }

    func validate() throws { _ = try choices() }

    func run() async throws {
        let (choices, xml) = (try choices(), try read())
        try await connection.withClient(actor: author.resolved) { client in
            var review: InvoiceReview
            do {
                review = try await InvoiceReview.of(file: xml, choices) {
                    try await ClientInvoiceSource(client)
                }
            } catch let error as InvoiceError {
                throw CommandFailure(
                    Printable.text("\(file): \(error)"),
                    json: [
                        "outcome": "refused", "reason": .string(error.reason.rawValue),
                        "message": .string(error.description),
                    ]
                )
            }
            guard review.bookedTo == nil else {
                return Report(review, .bookedBefore).print(as: connection.output)
            }
            guard let command = review.command else {
                Report(review, .needsAnswers).print(as: connection.output)
                throw ExitCode(ExitStatus.failed.rawValue)
            }
            let request = Request(id: .mint(), actor: author.resolved, command: command)
            let answer = try await dryRun ? client.validate(request) : client.send(request)
            if !dryRun { review.bookedTo = answer.outcome.invoicedOrder?.id }
            Report(review, dryRun ? .ready : .booked).print(as: connection.output)
        }
    }

    /// Reads one byte more than an invoice may have, so that the reader can refuse a huge file without loading it.
    private func read() throws -> [UInt8] {
        guard let stream = fopen(file, "rb") else { throw unreadable }
        defer { fclose(stream) }
        var bytes = [UInt8](repeating: 0, count: NFe.bytesMax + 1)
        let count = fread(&bytes, 1, NFe.bytesMax + 1, stream)
        guard ferror(stream) == 0 else { throw unreadable }
        return Array(bytes.prefix(Int(count)))
    }

    private var unreadable: CommandFailure {
        let cause = String(cString: strerror(errno))
        return CommandFailure(Printable.text("can't read \(file): \(cause)"))
    }

    private func choices() throws -> InvoiceChoices {
        var choices = InvoiceChoices()
        (choices.supplier, choices.location, choices.isFinal) = (supplier, at, final)
        (choices.deliveries, choices.booksAgain) = (delivery, again)
        choices.order = order.flatMap(InvoiceChoices.Order.init)
        guard order == nil || choices.order != nil else {
            throw ValidationError("--order must be a number such as PO12, or new")
        }
        for text in match {
            guard let (line, name) = Self.split(text), let sku = SKU(name) else {
                throw ValidationError(
                    "--match must be a line's number and a SKU, such as 3=coffee-500"
                )
            }
            choices.answers[line, default: .init()].sku = sku
        }
        for text in pack {
            guard let (line, size) = Self.split(text) else {
                throw ValidationError("--pack must be a line's number and a quantity, such as 3=12")
            }
            choices.answers[line, default: .init()].pack = .typed(size)
        }
        for text in treatment {
            guard let (line, name) = Self.split(text),
                let treatment = InvoiceChoices.Treatment(rawValue: name)
            else { throw ValidationError("--as must be such as 3=purchase or 3=bonus") }
            choices.answers[line, default: .init()].treatment = treatment
        }
        for line in skip {
            guard choices.answers[line]?.isSkipped != false else {
                throw ValidationError("line \(line) can't have both --skip and an answer")
            }
            choices.answers[line] = .init(isSkipped: true)
        }
        return choices
    }

    private static func split(_ text: String) -> (line: Int, value: String)? {
        let parts = text.split(separator: "=", maxSplits: 1)
        guard parts.count == 2, let line = Int(parts[0]) else { return nil }
        return (line, String(parts[1]))
    }
}
