import ArgumentParser
import CLIArguments
import CLIOutput
import ImportExport
import LedgerClient
import ProcessSupport
import Tabular

struct ImportProducts: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "products",
        abstract: "Import products with their variants, opening stock and costs from one sheet.",
        discussion: """
            Each row is one item. Required column: sku or title. Optional columns: colour, size, option:NAME, product \
            (a reference that variants share), price, unit_cost, category, those of 'import items', and a column for \
            each store that has its name or id as the heading. A single column of quantities is for the only location, \
            or for --at. Rows with a colour or a size become one product if they have the same reference or name. \
            Another system's export of products is read too.

            Importing the same sheet again books nothing twice, and finishes an interrupted import.

            Example: estoque import products products.xlsx --currency BRL --dry-run
            """
    )

    @OptionGroup var options: ImportOptions

    @Flag(
        name: .customLong("make-skus"),
        help: "Make SKUs for rows without a code, and for colours or sizes that share one."
    )
    var makesSKUs = false

    func validate() throws {
        guard options.perStore == nil, options.perSize == nil, options.chosenImportID == nil,
            options.supplier == nil
        else {
            throw ValidationError(
                "--per-store, --per-size, --import-id and --supplier are not for products"
            )
        }
    }

    func run() async throws {
        if options.exitWithParent { ParentWatch.begin() }
        try await ImportJob.reportingFailures(as: options.connection.output) {
            var reading = try options.fileOptions()
            reading.makesSKUs = makesSKUs
            let file = try await ImportJob.open(options)
            var job = try ImportJob(options, kind: ProductColumns.kind, fileBytes: file.bytes)
            try await job.runProducts(file, reading)
        }
    }
}

extension ImportJob {
    /// Imports the parts of a products file, and prints one report in which each row counts once.
    fileprivate mutating func runProducts(_ table: TableFile, _ reading: FileOptions) async throws {
        let options = options
        let (file, result) = try await options.withClient { client in
            _ = try await client.position(within: options.connection.timeout)
            let file = try await ProductFile.read(
                table.input,
                reading,
                preview: options.preview,
                at: client
            )
            var run = try await ProductImport(
                file,
                at: client,
                options.delivery,
                options.limits,
                isDryRun: options.dryRun
            )
            var line = 0
            try await run.run { part, batch, outcomes in
                try rejects.add(batch, outcomes)
                line = max(line, batch.lastLine)
                // Each part reads the whole file, and gets an equal share of the bar.
                let (done, all) = (
                    ProductPart.allCases.firstIndex(of: part) ?? 0, ProductPart.allCases.count
                )
                progress.show(
                    bytes: (done * (table.bytes ?? 0) + batch.bytesConsumed) / all,
                    lines: line
                )
            }
            return (file, run)
        }
        (understood, omissions) = (file.understood, file.omissions)
        for note in result.notes { remark(note) }
        (products, lines, effects) = (result.tally, result.tally.lines, result.effects)
        if let path = options.mend {
            let rejections = result.tally.rejections
            try startRefusedRows(at: path)
            try file.copyRows(on: Set(rejections.keys)) { line, fields in
                if let rejection = line.flatMap({ rejections[$0] }) {
                    try copyRefused(fields, rejection)
                } else {
                    try nameRefusedColumns(fields)
                }
            }
        }
        try finish(read: result.tally.rowCount, catalogueRead: nil)
    }
}
