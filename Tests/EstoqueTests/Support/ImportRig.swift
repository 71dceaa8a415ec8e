import Ledger
import Testing

@testable import ImportExport
@testable import Tabular

/// Everything that an import has reported.
struct ImportResult {
    var tally = ImportTally()
    var read = 0
    /// Each entry's line number and outcome, in the order in which they were reported.
    var lines: [(line: Int, outcome: EntryOutcome)] = []
    var understood: String?
    var notice: String?
    var tallyAddsUp: Bool { tally.total == read }

    mutating func take(_ batch: ImportBatch, _ outcomes: [EntryOutcome]) {
        #expect(batch.entries.count == outcomes.count)
        for (entry, outcome) in zip(batch.entries, outcomes) {
            lines.append((entry.line, outcome))
            tally.count(outcome, rows: entry.rows)
        }
    }

    /// A short summary of each line's outcome, such as `2 ok` or `3 INVALID_SKU`.
    var summaries: [String] {
        lines.map { line, outcome in
            switch outcome {
            case .imported: "\(line) ok"
            case .alreadyThere: "\(line) there"
            case .skipped: "\(line) -"
            case .refused(let rejection): "\(line) \(rejection.reason)"
            case .unanswered: "\(line) ?"
            }
        }
    }

    /// Returns the message with which a line was refused, or nil if it wasn't.
    func message(of line: Int) -> String? {
        guard case .refused(let rejection)? = outcome(of: line) else { return nil }
        return rejection.message
    }

    func outcome(of line: Int) -> EntryOutcome? { lines.first { $0.line == line }?.outcome }
}

extension ImportLimits {
    /// Returns limits with small batches and short retry delays.
    static func small(
        entriesPerBatch: Int = 7,
        timeout: Duration = .seconds(20)
    ) -> ImportLimits {
        var limits = ImportLimits()
        limits.entriesPerBatchMax = entriesPerBatch
        limits.timeout = timeout
        limits.pauseMin = .milliseconds(1)
        limits.pauseMax = .milliseconds(2)
        return limits
    }
}

/// A test file, analyzed and ready to import.
struct AnalyzedFile<Rows: RowMapping> {
    let entries: FileEntries<Rows>
    let analysis: FileAnalysis<Rows>

    init(
        _ bytes: [UInt8],
        at cluster: FakeCluster,
        _ options: FileOptions,
        importID: String?,
        _ limits: ImportLimits
    ) async throws {
        let input = TextInput { () throws(ByteSourceError) in
            ChunkedSource(bytes, sizes: [13, 64])
        }
        try await self.init(input, at: cluster, options, importID: importID, limits)
    }

    init(
        _ input: any TableInput,
        at cluster: FakeCluster,
        _ options: FileOptions = FileOptions(),
        importID: String? = nil,
        _ limits: ImportLimits = .small()
    ) async throws {
        let locations = try await cluster.locations(from: Position(0))
        var options = options
        options.locations = locations
        options.measures = cluster.measures
        analysis = try FileAnalysis(of: input, options)
        entries = try FileEntries(
            input,
            analysis,
            locationNames: LocationNames(locations),
            measures: cluster.measures,
            importID: importID,
            limits: limits
        )
    }
}

/// Imports a text into a cluster, in small batches.
func runImport<Rows: RowMapping>(
    _ text: String,
    as rows: Rows.Type,
    into cluster: FakeCluster,
    _ options: FileOptions = FileOptions(),
    importID: String? = nil,
    isContinued: Bool = false,
    limits: ImportLimits = .small()
) async throws -> ImportResult {
    try await runImport(
        Array(text.utf8),
        as: rows,
        into: cluster,
        options,
        importID: importID,
        isContinued: isContinued,
        limits: limits
    )
}

func runImport<Rows: RowMapping>(
    _ bytes: [UInt8],
    as rows: Rows.Type,
    into cluster: FakeCluster,
    _ options: FileOptions = FileOptions(),
    importID: String? = nil,
    isContinued: Bool = false,
    hasNewCodes: Bool = false,
    limits: ImportLimits = .small()
) async throws -> ImportResult {
    let file = try await AnalyzedFile<Rows>(bytes, at: cluster, options, importID: importID, limits)
    let delivery = DeliveryName(
        importID: importID,
        isContinued: isContinued,
        hasNewCodes: hasNewCodes
    )
    return try await runImport(file, into: cluster, delivery, limits)
}

func runImport<Rows: RowMapping>(
    _ file: AnalyzedFile<Rows>,
    into cluster: FakeCluster,
    _ delivery: DeliveryName = DeliveryName(),
    _ limits: ImportLimits = .small()
) async throws -> ImportResult {
    let run = ImportRun(
        sender: cluster,
        actor: Ledger.Actor(unchecked: "test"),
        delivery: delivery,
        limits: limits
    )
    var report = ImportResult()
    var notice: String?
    try await run.run(
        file.entries,
        onNotice: { notice = $0 },
        onBatch: { batch, outcomes in report.take(batch, outcomes) }
    )
    report.notice = notice
    report.read = file.entries.recordsRead
    report.understood = file.analysis.understood
    return report
}

/// Dry-runs the import of a text.
func dryRun<Rows: RowMapping>(
    _ text: String,
    as rows: Rows.Type,
    at cluster: FakeCluster,
    importID: String? = nil,
    limits: ImportLimits = .small(entriesPerBatch: 2)
) async throws -> (effects: DryRunEffects, report: ImportResult) {
    let file = try await AnalyzedFile<Rows>(
        Array(text.utf8),
        at: cluster,
        FileOptions(),
        importID: importID,
        limits
    )
    var dryRun = try await DryRun(cluster, DeliveryName(importID: importID))
    var report = ImportResult()
    try await dryRun.run(file.entries) { batch, outcomes in report.take(batch, outcomes) }
    report.read = file.entries.recordsRead
    return (dryRun.effects, report)
}

extension FakeCluster {
    /// Creates the items `a`, `b` and `c` and the locations `s1` and `s2`, and returns this cluster.
    func stocked() -> FakeCluster {
        for sku in ["a", "b", "c"] {
            apply(.upsertItem(UpsertItem(sku: SKU(unchecked: sku), title: sku)))
        }
        for id in ["s1", "s2"] {
            apply(.upsertLocation(UpsertLocation(id: LocationID(unchecked: id), name: id)))
        }
        return self
    }
}
