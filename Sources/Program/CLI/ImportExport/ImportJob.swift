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
    private let options: ImportOptions
    private let kind: String
    private var progress: ProgressLine
    private let rejects: RejectSink
    private var lines = ImportTally()
    private var catalogue: ImportTally?
    private var effects: DryRunEffects?
    /// A note on how the file was read, if its format differs from the format of exports.
    private var understood: String?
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
            let (file, analysis) = try await open(rows, options)
            var job = try ImportJob(options, kind: rows.kind, fileBytes: file.bytes)
            job.understood = analysis.understood
            try await job.run(catalogue: nil, file, analysis)
        }
    }

    /// Opens the file and works out how to read it.
    static func open<Rows: RowMapping>(
        _ rows: Rows.Type,
        _ options: ImportOptions
    ) async throws -> (TableFile, FileAnalysis<Rows>) {
        let (path, sheet, encoding) = (options.file, options.sheet, options.text.encoding)
        let file = try await onThread { try TableFile(path, sheet: sheet, encoding: encoding) }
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
        let read = try await options.connection.withClient(
            actor: options.author.resolved,
            timeout: options.limits.timeout,
            attemptTimeout: .seconds(5),
            isHurried: options.hurry
        ) { client in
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
                refusedRowsFile = try CSVWriter(path)
                columnCount = analysis.columnTexts.count
                try refusedRowsFile?.write(analysis.columnTexts + ["why"])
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
        progress.clear()
        try rejects.close()
        try refusedRowsFile?.close()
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

    private mutating func remark(_ note: String?) {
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
                try rejects.name(batch, outcomes, before: progress.clear)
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
            for fields in batch.entries[index].fields {
                let padding = max(0, columnCount - fields.count)
                try refusedRowsFile?.write(
                    fields.map(FormulaGuard.sameCell) + Array(repeating: "", count: padding)
                        + ["\(rejection.reason): \(rejection.message)"]
                )
            }
        }
        try rejects.name(batch, outcomes, before: progress.clear)
        progress.show(bytes: batch.bytesConsumed, lines: lines.total)
    }

    // MARK: - The end

    private func finish(read: Int, catalogueRead: Int?) throws {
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
        if let effects { json += ["effects": effects.json] }
        let summary = ImportSummary(
            lines: lines,
            read: read,
            catalogue: catalogue,
            catalogueRead: catalogueRead,
            isDryRun: options.dryRun
        )
        let repeatNote = isOfPurchasing ? nil : cameBefore ?? lines.alreadyThereNote
        Report(
            json: json,
            tables: (effects?.tables ?? []) + summary.tables,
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
            failure.printsJSON = format == .json
            throw failure
        }
    }
}
