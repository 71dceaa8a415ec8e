import CLIArguments
import CLIOutput
import CSVText
import ImportExport
import JSON
import Ledger
import LedgerClient
import NIOPosix
import ProcessSupport
import Tabular

/// Runs one import: sends or dry-runs the lines, reports refused lines and progress, and prints the totals.
struct ImportJob {
    let options: ImportOptions
    private let kind: String
    var progress: ProgressLine
    var rejects: RejectSink
    var lines = ImportTally()
    private var catalogue: ImportTally?
    var effects: DryRunEffects?
    /// A note on how the file was read, if its format differs from the format of exports.
    var understood: String?
    /// What another system's export keeps from sale, by the name of the reason.
    var omissions: [String: Int] = [:]
    /// The outcomes of a products file's parts.
    var products: ProductTally?
    /// A notice about lines without a document that match an earlier import.
    private var cameBefore: String?
    /// The writer of the `--mend` file, which receives refused rows unchanged.
    private var refusedRowsFile: CSVWriter?
    private var columnCount = 0
    /// Whether the file is about purchasing, whose lines are never a delivery that could be repeated.
    private var isOfPurchasing = false

    init(_ options: ImportOptions, kind: String, fileBytes: Int?) throws(FileError) {
        self.options = options
        self.kind = kind
        progress = ProgressLine(
            total: fileBytes,
            isShown: Terminal.errIsTerminal,
            file: options.progress
        )
        rejects = try RejectSink(path: options.rejects)
    }

    /// Imports the file named in `options`, using `Rows` to turn its rows into commands.
    static func run<Rows: RowMapping>(_ rows: Rows.Type, _ options: ImportOptions) async throws {
        if options.exitWithParent { ParentWatch.begin() }
        try await reportingFailures(as: options.connection.output) {
            guard
                options.supplier == nil || rows is SupplierItemRows.Type
                    || rows is PurchaseOrderRows.Type
            else { throw FileError("--supplier is only for supplier-items and purchase-orders") }
            let (file, analysis) = try await open(rows, options)
            var job = try ImportJob(options, kind: rows.kind, fileBytes: file.bytes)
            (job.understood, job.omissions) = (analysis.understood, analysis.omissions)
            try await job.run(catalogue: nil, file, analysis)
        }
    }

    static func open(_ options: ImportOptions) async throws -> TableFile {
        let (path, sheet, encoding) = (options.file, options.sheet, options.text.encoding)
        return try await onThread { try TableFile(path, sheet: sheet, encoding: encoding) }
    }

    /// Opens the file and works out how to read it.
    static func open<Rows: RowMapping>(
        _ rows: Rows.Type,
        _ options: ImportOptions
    ) async throws -> (TableFile, FileAnalysis<Rows>) {
        let file = try await open(options)
        func analyzed(_ fileOptions: FileOptions) async throws -> FileAnalysis<Rows> {
            try await onThread { [preview = options.preview] in
                if let preview {
                    try FilePreview.write(file.input, as: Rows.self, fileOptions, to: preview)
                }
                return try FileAnalysis<Rows>(of: file.input, fileOptions)
            }
        }
        var fileOptions = try options.fileOptions()
        do {
            return (file, try await analyzed(fileOptions))
        } catch is LedgerDetailsNeeded {
            try await options.connection.withClient { client in
                fileOptions.locations = try await client.locations(from: client.position())
                fileOptions.measures = try await client.allMeasures()
            }
            return (file, try await analyzed(fileOptions))
        }
    }

    /// Runs blocking work, such as reading a file or a pipe, on a thread pool so that it blocks no async task.
    static func onThread<Value: Sendable>(
        _ body: @escaping @Sendable () throws -> Value
    ) async throws -> Value {
        try await NIOThreadPool.singleton.runIfActive(body)
    }

    /// Imports the catalogue commands, if there are any, and then the file's lines, and prints the report.
    mutating func run<Rows: RowMapping>(
        catalogue commands: ListEntries?,
        _ file: TableFile,
        _ analysis: FileAnalysis<Rows>
    ) async throws {
        let read = try await options.withClient { client in
            // The first request uses the ordinary short timeout, so that an unreachable cluster fails quickly.
            let position = try await client.position(within: options.connection.timeout)
            let locationNames = LocationNames(try await client.locations(from: position))
            let aliases = try await client.allAliases()
            var analysis = try await Self.onThread {
                try analysis.resolving(aliases, in: file.input)
            }
            analysis.inherit(try await client.settingsIfServed(.session(minPosition: position)))
            try await analysis.loadPurchasing(from: client, placesOrders: options.place)
            let entries = try FileEntries(
                file.input,
                analysis,
                locationNames: locationNames,
                measures: try await client.allMeasures(),
                importID: options.chosenImportID,
                limits: options.limits,
                keepsFields: options.mend != nil || analysis.isOfPurchasing
            )
            if let path = options.mend {
                try startRefusedRows(at: path)
                try nameRefusedColumns(analysis.columnTexts)
            }
            if let planned = PurchasingEntries(entries, client, limits: options.limits) {
                try await run(planned, at: client)
            } else if options.dryRun {
                try await runDry(catalogue: commands, entries, at: client)
            } else {
                try await send(catalogue: commands, entries, to: client)
            }
            remark(entries.note)
            return entries.recordsRead
        }
        try finish(read: read, catalogueRead: commands?.count)
    }

    private mutating func run(_ planned: PurchasingEntries, at client: EstoqueClient) async throws {
        isOfPurchasing = true
        if options.dryRun {
            let predicted = try await planned.dryRun { try take($0, $1) }
            effects = predicted
        } else {
            try await send(catalogue: nil, planned, to: client)
        }
        remark(planned.note)
    }

    mutating func remark(_ note: String?) {
        if let note { understood = understood.map { "\($0) \(note)" } ?? note }
    }

    private mutating func send(
        catalogue commands: ListEntries?,
        _ entries: some EntrySource,
        to client: EstoqueClient
    ) async throws {
        let run = ImportRun(
            sender: client,
            actor: client.actor,
            delivery: options.delivery,
            limits: options.limits
        )
        if let commands {
            var tally = ImportTally()
            try await run.run(commands) { batch, outcomes in
                for outcome in outcomes { tally.count(outcome) }
                try rejects.add(batch, outcomes)
            }
            catalogue = tally
            guard tally.unanswered == 0 else { return }
        }
        var notice: String?
        try await run.run(
            entries,
            onNotice: { notice = $0 },
            onBatch: { batch, outcomes in try take(batch, outcomes) }
        )
        cameBefore = notice
    }

    private mutating func runDry(
        catalogue commands: ListEntries?,
        _ entries: some EntrySource,
        at client: EstoqueClient
    ) async throws {
        var dryRun = try await DryRun(client, options.delivery)
        if let commands {
            var tally = ImportTally()
            try await dryRun.run(commands) { _, outcomes in
                for outcome in outcomes { tally.count(outcome) }
            }
            catalogue = tally
        }
        var notice: String?
        try await dryRun.run(
            entries,
            onNotice: { notice = $0 },
            onBatch: { batch, outcomes in try take(batch, outcomes) }
        )
        cameBefore = notice
        effects = dryRun.effects
    }

    private mutating func take(_ batch: ImportBatch, _ outcomes: [EntryOutcome]) throws {
        // Access entries by index, because copying each entry would cost more than the work done on it.
        for (index, outcome) in outcomes.enumerated() {
            lines.count(outcome, rows: batch.entries[index].rows)
            guard case .refused(let rejection) = outcome else { continue }
            for fields in batch.entries[index].fields { try copyRefused(fields, rejection) }
        }
        try rejects.add(batch, outcomes)
        progress.show(bytes: batch.bytesConsumed, lines: lines.total)
    }

    // MARK: - The file of refused rows

    mutating func startRefusedRows(at path: String) throws { refusedRowsFile = try CSVWriter(path) }

    mutating func nameRefusedColumns(_ texts: [String]) throws {
        columnCount = texts.count
        try refusedRowsFile?.write(texts + ["why"])
    }

    mutating func copyRefused(_ fields: [String], _ rejection: Rejection) throws {
        let padding = max(0, columnCount - fields.count)
        try refusedRowsFile?.write(
            fields.map(FormulaGuard.sameCell) + Array(repeating: "", count: padding)
                + ["\(rejection.reason): \(rejection.message)"]
        )
    }

    // MARK: - The end

    /// Closes the files of refused lines, prints the report, and throws if the import has failed.
    mutating func finish(read: Int, catalogueRead: Int?) throws {
        progress.clear()
        try rejects.close()
        try refusedRowsFile?.close()
        let seconds = max(Double(progress.elapsed.milliseconds) / 1_000, 0.001)
        let rate = Int(Double(lines.total) / seconds)
        var json: JSONValue = [
            "kind": .string(kind),
            "importID": .string(options.importID),
            "dryRun": .bool(options.dryRun),
            "understood": .text(understood),
            "cameBefore": .text(cameBefore),
        ]
        if let catalogue, let catalogueRead {
            json += ["catalogue": catalogue.json(read: catalogueRead)]
        }
        json += [
            "lines": lines.json(read: read),
            "milliseconds": .integer(progress.elapsed.milliseconds),
            "linesPerSecond": .integer(Int64(rate)),
        ]
        if let products { json += products.json }
        if !omissions.isEmpty {
            let counts = omissions.sorted { $0.key < $1.key }
            json += [
                "omissions": .object(
                    counts.map { .init(name: $0.key, value: .integer(Int64($0.value))) }
                )
            ]
        }
        if let effects { json += ["effects": effects.json] }
        let summary = ImportSummary(
            lines: lines,
            read: read,
            catalogue: catalogue,
            catalogueRead: catalogueRead,
            isDryRun: options.dryRun
        )
        let repeatNote =
            isOfPurchasing || products != nil ? nil : cameBefore ?? lines.alreadyThereNote
        let parts = products.map { [$0.table(isDryRun: options.dryRun)] } ?? []
        Report(
            json: json,
            tables: (effects?.tables ?? []) + parts + summary.tables,
            notes: [understood, repeatNote].compactMap(\.self)
                + (effects?.notes ?? [])
                + [
                    "\(lines.total) line\(lines.total == 1 ? "" : "s") in "
                        + "\(progress.elapsed.milliseconds) ms, \(rate)/s."
                ]
        ).print(as: options.connection.output)
        let failure = summary.failure(
            acceptRefused: options.acceptRefused,
            rejects: options.rejects
        )
        if let failure { throw failure }
    }

    /// Runs `body`, and converts its file errors into a `CommandFailure`.
    static func reportingFailures(
        as format: OutputFormat? = nil,
        _ body: () async throws -> Void
    ) async throws {
        do {
            try await body()
        } catch let error where error is ByteSourceError || error is FileError {
            var failure = CommandFailure("\(error)")
            if let questions = (error as? FileError)?.questions, !questions.isEmpty {
                failure.json += ["questions": .array(questions.map(\.json))]
            }
            failure.printsJSON = format == .json
            throw failure
        }
    }
}
