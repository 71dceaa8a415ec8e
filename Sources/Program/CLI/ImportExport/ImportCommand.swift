import ArgumentParser
import CLIArguments
import ImportExport
import Ledger
import LedgerClient
import NIOPosix
import Tabular

struct ImportCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "import",
        abstract: "Bring in items, locations and stock from CSV files or workbooks.",
        discussion: """
            Files are as spreadsheets save them: workbooks (.xlsx), or text with commas, semicolons or \
            tabs, in UTF-8, UTF-16 or Windows-1252, with decimal points or commas, packed by gzip or xz or \
            not. One of the first lines names the columns, in any order, in English or Portuguese. How a file was \
            understood is said; where it may mean two things, nothing is imported, and the message \
            names the option that says which. Every line is imported, or named with its number and \
            the reason why not. What a file has no column for stays as it is.

            The same delivery can be imported again, for example after a cut, sorted or corrected: \
            lines that came in before are recognised by their document, what they say, and how often \
            that comes, for 60 days. If the node has dropped journal rows of that period, the import \
            stops and says so. Lines that were refused are tried again.

            Try it first: --dry-run checks every line and shows what would change.

            Exit codes: 0 all lines are in, 1 some were refused, 69 the cluster did not answer.
            """,
        subcommands: [
            ImportItems.self, ImportLocations.self, ImportOffers.self, ImportStock.self,
            ImportReservations.self, ImportOnlineRetail.self,
        ]
    )
}

struct ImportItems: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "items",
        abstract: "Create items, or change what a file says of them.",
        discussion: """
            Columns: sku; also title, which new items need, price with currency, state (active, \
            archived), barcodes, case_codes, image_url, and attribute:NAME for each property. What there \
            is no column for, and what is empty, stays as it is; --clear-empty takes away what is empty.

            Example: estoque import items catalogue.csv --dry-run
            """
    )

    @OptionGroup var options: ImportOptions

    func run() async throws { try await ImportJob.run(ItemRows.self, options) }
}

struct ImportLocations: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "locations",
        abstract: "Create locations, or change what a file says of them.",
        discussion: """
            Columns: id; also name, which new ones need, kind (store, warehouse), priority, sells_online (yes, no), \
            state (active, draining, closed).

            Example: estoque import locations stores.csv
            """
    )

    @OptionGroup var options: ImportOptions

    func run() async throws { try await ImportJob.run(LocationRows.self, options) }
}

struct ImportStock: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "stock",
        abstract: "Receive goods, correct or count stock, line by line.",
        discussion: """
            Columns: sku, location, and one that says what its numbers mean:
              receive   goods that arrived: adds to the stock on hand
              adjust    a difference with its sign; needs the column reason
              counted   what a stock-take found; needs the column book, the stock on hand that was
                        shown when counting began, and may have book_version, shown then too:
                        a level that has changed since is left alone and named (COUNT_OUTDATED);
                        lines that nobody has filled in are passed over
            Also document, such as a delivery note: it tells a delivery from the next one like it.

            Example: estoque import stock delivery-1007.csv --rejects rejects.csv
            """
    )

    @OptionGroup var options: ImportOptions

    func run() async throws { try await ImportJob.run(StockRows.self, options) }
}

struct ImportOffers: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "offers",
        abstract: "Set prices or properties of items at single locations.",
        discussion: """
            Columns: sku, location; also price with currency, and attribute:NAME for each property. \
            Only what the file has columns for changes; an empty field takes the item's own back.

            Example: estoque import offers offers.csv --dry-run
            """
    )

    @OptionGroup var options: ImportOptions

    func run() async throws { try await ImportJob.run(OfferRows.self, options) }
}

struct ImportReservations: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "reservations",
        abstract: "Take holds.",
        discussion: """
            Lines of one reservation that follow each other are one hold of several items. Columns: \
            reservation (its identity), owner (customer:REF, store:REF or order:REF), sku, \
            location, quantity; also ttl, such as 30m (default: 1d), or expires, a time. Lines whose \
            state isn't HELD, and holds that have expired, are passed over, so an export can be \
            imported.

            Example: estoque import reservations holds.csv --rejects refused.csv
            """
    )

    @OptionGroup var options: ImportOptions

    func run() async throws { try await ImportJob.run(ReservationRows.self, options) }
}

struct ImportOnlineRetail: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "online-retail",
        abstract: "The Online Retail data set (doi.org/10.24432/C5BW33), real orders to try with.",
        discussion: """
            Countries become locations, stock codes items with their first good description and \
            price. Then each order line: a positive quantity is received at its country's \
            location, a negative one is an adjustment there (reason cancellation or correction), \
            with the invoice as the document. Stock codes that can't be SKUs are named and refused.

            Example: estoque import online-retail online-retail.csv --accept-refused
            """
    )

    @OptionGroup var options: ImportOptions

    func run() async throws {
        try await ImportJob.reportingFailures(as: options.connection.output) {
            let (file, analysis) = try await ImportJob.open(OnlineRetailRows.self, options)
            var job = try ImportJob(
                options,
                kind: OnlineRetailRows.kind,
                fileBytes: file.bytes
            )
            let catalogue = try await ImportJob.onThread {
                try OnlineRetailCatalogue.read(file.input, analysis)
            }
            let commands = ListEntries(
                catalogue.edits,
                kind: OnlineRetailRows.kind,
                limits: options.limits
            )
            try await job.run(catalogue: commands, file, analysis)
        }
    }
}
