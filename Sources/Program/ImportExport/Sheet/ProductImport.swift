import Ledger
import LedgerAPI
package import LedgerClient
import NIOPosix
import ProcessSupport
import Tabular

/// Imports or dry-runs a products file: its items, then their opening stock, and then the costs of that stock.
///
/// Each part is compared with the ledger like a file of its own kind, so a second run adds only what is missing. The
/// stock and the cost of a refused item are passed over, because they may be in another unit, or another item's.
package struct ProductImport {
    package typealias Listener = (ProductPart, ImportBatch, [EntryOutcome]) throws -> Void

    private let file: ProductFile
    private let client: EstoqueClient
    private let delivery: DeliveryName
    private let limits: ImportLimits
    private var dryRun: DryRun<EstoqueClient>?
    package private(set) var tally = ProductTally()
    /// What a dry run has predicted.
    package private(set) var effects: DryRunEffects?
    /// Remarks for the user about the costs.
    package private(set) var notes: [String] = []

    package init(
        _ file: ProductFile,
        at client: EstoqueClient,
        _ delivery: DeliveryName,
        _ limits: ImportLimits,
        isDryRun: Bool
    ) async throws {
        self.file = file
        self.client = client
        self.delivery = delivery
        self.limits = limits
        if isDryRun { dryRun = try await DryRun(client, delivery) }
    }

    package mutating func run(_ listener: Listener) async throws {
        // The import of the stock would ask this too, but only after the items are in.
        if file.stock != nil, !delivery.acceptsShortHistory,
            let gap = try await HistoryGap.find(
                since: delivery.since,
                client,
                from: client.position()
            )
        {
            throw FileError(gap.message + ". Nothing was imported")
        }
        try await run(.items, entries(of: file.items), listener)
        let refused = try await refusedItems()
        if let stock = file.stock, !tally.isInterrupted {
            try await run(.stock, entries(of: stock, without: refused), listener)
        }
        effects = dryRun?.effects
        if let costs = file.costs, !tally.isInterrupted {
            try await runCosts(costs, without: refused, listener)
        }
    }

    private mutating func run(
        _ part: ProductPart,
        _ source: some EntrySource,
        _ listener: Listener
    ) async throws {
        var tally = tally
        defer { self.tally = tally }
        func take(_ batch: ImportBatch, _ outcomes: [EntryOutcome]) throws {
            tally.count(part, batch, outcomes)
            try listener(part, batch, outcomes)
        }
        if dryRun == nil {
            try await ImportRun(
                sender: client,
                actor: client.actor,
                delivery: delivery,
                limits: limits
            )
            .run(source, onBatch: take)
        } else if let costs = source as? PurchasingEntries {
            let predicted = try await costs.dryRun(onBatch: take)
            effects?.addChanges(of: predicted)
        } else {
            try await dryRun?.run(source, onBatch: take)
        }
    }

    private mutating func runCosts(
        _ analysis: FileAnalysis<OpeningCostRows>,
        without refused: RefusedItems,
        _ listener: Listener
    ) async throws {
        var analysis = analysis
        try await analysis.loadPurchasing(from: client, placesOrders: false)
        for movement in effects?.movements ?? [] {
            analysis.format.purchasing.stock[movement.sku, default: []].append(
                (movement.location, true)
            )
        }
        let lines = try entries(of: analysis, without: refused)
        guard let planned = PurchasingEntries(lines, client, limits: limits, followsItems: true)
        else {
            preconditionFailure("opening costs are a kind of purchasing file")
        }
        try await run(.costs, planned, listener)
        notes = [planned.note, lines.note].compactMap(\.self)
    }

    /// The lines on which an item was refused, and the SKUs as those lines write them.
    private struct RefusedItems: Sendable {
        var lines: Set<Int> = []
        var skus: Set<String> = []
    }

    private func refusedItems() async throws -> RefusedItems {
        let lines = Set(tally.rejections.keys)
        guard !lines.isEmpty else { return RefusedItems() }
        return try await NIOThreadPool.singleton.runIfActive { [file] in
            var refused = RefusedItems(lines: lines)
            let column = file.items.found.header.required("sku")
            try file.items.forEachLine(in: file.input) { row in
                if lines.contains(row.line) { refused.skus.insert(row.trimmed(column)) }
            }
            return refused
        }
    }

    private func entries<Rows: RowMapping>(
        of analysis: FileAnalysis<Rows>,
        without refused: RefusedItems = RefusedItems()
    ) throws -> FileEntries<Rows> {
        let column = analysis.found.header.required("sku")
        let isRefused = { @Sendable (row: TableRow) in
            refused.lines.contains(row.line)
                || row.problem == nil && refused.skus.contains(row.trimmed(column))
        }
        return try FileEntries<Rows>(
            file.input,
            analysis,
            locationNames: file.locationNames,
            measures: file.measures,
            importID: nil,
            limits: limits,
            passesOver: refused.lines.isEmpty ? nil : isRefused
        )
    }
}
