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
        abstract:
            "Import products, locations, stock and purchasing from CSV files or workbooks, or an invoice from its XML file.",
        discussion: """
            Files can be imported as spreadsheets save them: workbooks (.xlsx), or text separated by commas, \
            semicolons or tabs. Text is UTF-8 unless --encoding names another encoding, may use decimal points or \
            commas, and may be compressed with gzip or xz. One of the first lines must name the columns, in any order, in English, \
            Portuguese or Spanish. The exports of Shopify, WooCommerce, Magento, Loyverse, Square, Lightspeed, \
            Nuvemshop, Tiny, Bling and PrestaShop are recognized: import one as products. The command reports how it read the file. If the file is ambiguous, nothing is imported, and \
            the error names the option that resolves it. Every line is either imported, or reported with its number \
            and the reason. Fields for which the file has no column stay unchanged.

            It is safe to import the same delivery again, for example after an interruption, even if the file was \
            sorted or corrected. Lines that were already imported are recognized by their document, their content \
            and how often that content occurs; lines without a document, for 60 days. If the node has dropped journal \
            rows of that period, the import stops and says so. Lines that were refused are tried again.

            Use --dry-run first: it checks every line and shows what would change.

            Exit codes: 0 all lines were imported, 1 some were refused, 69 the cluster did not answer.
            """,
        subcommands: [
            ImportProducts.self, ImportItems.self, ImportLocations.self, ImportOffers.self,
            ImportStock.self,
            ImportReservations.self, ImportSuppliers.self, ImportSupplierItems.self,
            ImportMinMax.self, ImportPurchaseOrders.self, ImportOpeningCosts.self,
            ImportInvoice.self, ImportOnlineRetail.self,
        ]
    )
}

struct ImportItems: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "items",
        abstract: "Create items, or update the fields that the file has.",
        discussion: """
            Required column: sku. Optional columns: title (required for new items), price with currency, state \
            (active, archived), barcodes, case_codes, image_url, and attribute:NAME for each property. A missing \
            column or an empty cell leaves the field unchanged. With --clear-empty, an empty cell clears the field.

            Goods by weight have unit (such as kg), decimals, tolerance and scale_code. Variants have product, \
            product_title and options (such as Size=M|Colour=Blue).

            Example: estoque import items catalogue.csv --dry-run
            """
    )

    @OptionGroup var options: ImportOptions

    func run() async throws { try await ImportJob.run(ItemRows.self, options) }
}

struct ImportLocations: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "locations",
        abstract: "Create locations, or update the fields that the file has.",
        discussion: """
            Required column: id. Optional columns: name (required for new locations), kind (store, warehouse), \
            priority, sells_online (yes, no), state (active, draining, closed), quantity_bound, address, \
            coordinates, time_zone, opening_hours, scale_labels, tax_id.

            Example: estoque import locations stores.csv
            """
    )

    @OptionGroup var options: ImportOptions

    func run() async throws { try await ImportJob.run(LocationRows.self, options) }
}

struct ImportStock: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "stock",
        abstract: "Receive, adjust or count stock, line by line.",
        discussion: """
            Required columns: sku, location (or --at), and exactly one of these:
              opening   the stock to start with, where there is none yet; may be negative
              receive   units that arrived, which are added to the stock on hand
              adjust    a positive or negative difference; needs the column reason
              counted   units that a stock count found; empty cells are skipped.
                        Needs the column book: the stock on hand when counting began.
                        With the column book_version, a level that has changed since
                        then is left unchanged and reported (COUNT_OUTDATED).

            The optional column document, such as a delivery note's number, distinguishes a delivery from a later one \
            with the same lines. Goods by weight have decimal quantities in their own unit, such as 1.250 or 0,350. \
            A delivery may have the column unit_cost or total_cost, with currency.

            Example: estoque import stock delivery-1007.csv --rejects rejects.csv
            """
    )

    @OptionGroup var options: ImportOptions

    func run() async throws { try await ImportJob.run(StockRows.self, options) }
}

struct ImportOffers: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "offers",
        abstract: "Set the prices or properties of items at individual locations.",
        discussion: """
            Required columns: sku, location. Optional columns: price with currency, and attribute:NAME for each \
            property. Only fields that have a column change. An empty cell clears the location's value, so that the \
            item's own value applies again.

            Example: estoque import offers offers.csv --dry-run
            """
    )

    @OptionGroup var options: ImportOptions

    func run() async throws { try await ImportJob.run(OfferRows.self, options) }
}

struct ImportReservations: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "reservations",
        abstract: "Create holds from a file.",
        discussion: """
            Required columns: reservation (its id), owner (customer:REF, store:REF or order:REF), sku, location, \
            quantity. Optional columns: ttl, such as 30m (default: 1d), or expires, a time. Consecutive lines with \
            the same reservation id become one hold. Lines whose state isn't HELD, and holds that have expired, are \
            skipped, so you can import an export. A hold with units in the column waiting is made as with 'estoque \
            reservation reserve --may-request'.

            Example: estoque import reservations holds.csv --rejects refused.csv
            """
    )

    @OptionGroup var options: ImportOptions

    func run() async throws { try await ImportJob.run(ReservationRows.self, options) }
}

struct ImportOnlineRetail: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "online-retail",
        abstract:
            "Import the Online Retail data set (doi.org/10.24432/C5BW33), real orders to experiment with.",
        discussion: """
            Countries become locations. Stock codes become items, with their first usable description and price. Then \
            each order line is imported at its country's location, with the invoice as its document: a positive \
            quantity is received, and a negative one is an adjustment (with the reason cancellation or correction). \
            Stock codes that are not valid SKUs are refused and reported.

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
