import CLIOutput
import Ledger
import LedgerAPI
package import LedgerClient
import ProcessSupport
import Synchronization

/// Turns the lines of a purchasing file into the commands that are still needed, and dry-runs them.
package final class PurchasingEntries: EntrySource {
    private struct State {
        var rows: any PurchasingRows
        var identities: ImportIdentities
        /// The entries that are planned but not returned yet.
        var pending: ArraySlice<PlannedEntry> = []
        var bytesConsumed = 0
    }

    private let file: any EntrySource
    private let client: EstoqueClient
    private let limits: ImportLimits
    private let needsWholeFile: Bool
    private let followsItems: Bool
    private let state: Mutex<State>

    /// Wraps a file's entries, or returns nil if the file is of another kind.
    ///
    /// With `followsItems`, the same import creates the items and their stock, which a dry run's cluster thus lacks.
    package init?<Rows: RowMapping>(
        _ file: FileEntries<Rows>,
        _ client: EstoqueClient,
        limits: ImportLimits,
        followsItems: Bool = false
    ) {
        guard let rows = file.rows as? any PurchasingRows else { return nil }
        self.file = file
        self.client = client
        self.limits = limits
        self.followsItems = followsItems
        needsWholeFile = type(of: rows).needsWholeFile
        // An edit needs a new request id, because it may restore an earlier value. An order keeps its id, so that two
        // imports that run at the same time create it once.
        let run = rows is PurchaseOrderRows ? nil : RequestID.mint().text
        state = Mutex(
            State(rows: rows, identities: ImportIdentities(kind: Rows.kind, importID: run))
        )
    }

    /// A remark for the user about the file's lines.
    package var note: String? { state.withLock { $0.rows.note } }

    package func next() async throws -> ImportBatch? { try await nextPlan()?.batch }

    /// Has the cluster check each command without applying it, and returns what the import would change.
    package func dryRun(
        onBatch: (ImportBatch, [EntryOutcome]) throws -> Void
    ) async throws -> DryRunEffects {
        var effects = DryRunEffects()
        while let (batch, records) = try await nextPlan() {
            let commands = batch.entries.map(\.command)
            let rejections = try await client.read(Set(commands.indices)) {
                [followsItems] client, index -> Rejection? in
                guard let command = commands[index] else { return nil }
                if followsItems { return try await client.denial(of: command) }
                return try await client.rejection(of: command)
            }
            let outcomes = batch.entries.indices.map { index -> EntryOutcome in
                if let outcome = batch.entries[index].outcome {
                    if outcome == .alreadyThere { effects.noteSame() }
                    return outcome
                }
                if let rejection = rejections[index] { return .refused(rejection) }
                if let record = records[index] { effects.note(record) }
                return .imported
            }
            try onBatch(batch, outcomes)
        }
        return effects
    }

    private func nextPlan() async throws -> (batch: ImportBatch, records: [PlannedEntry.Record?])? {
        if state.withLock({ $0.pending.isEmpty }) { try await planMore() }
        return state.withLock { state in
            let planned = state.pending.prefix(limits.entriesPerBatchMax)
            guard !planned.isEmpty else { return nil }
            state.pending = state.pending.dropFirst(planned.count)
            var batch = ImportBatch(bytesConsumed: state.bytesConsumed)
            for var entry in planned.map(\.entry) {
                if case .parsed(let command) = entry.content {
                    entry.content = .command(command, state.identities.identity(of: command))
                }
                batch.entries.append(entry)
            }
            return (batch, planned.map(\.record))
        }
    }

    private func planMore() async throws {
        var entries: [ImportEntry] = []
        while entries.isEmpty || needsWholeFile, let batch = try await file.next() {
            entries += try await refusingUnknownItems(batch.entries)
            state.withLock { $0.bytesConsumed = batch.bytesConsumed }
        }
        state.withLock { state in
            state.pending = state.rows.plan(entries).sorted { $0.entry.line < $1.entry.line }[...]
        }
    }

    /// Refuses the lines of unknown items here, because the ledger would refuse a whole order and not name the line.
    private func refusingUnknownItems(_ entries: [ImportEntry]) async throws -> [ImportEntry] {
        let skus = Set(entries.compactMap { $0.command?.itemOfLine })
        guard !skus.isEmpty, !followsItems else { return entries }
        let items = try await client.items(skus, from: client.position(), callSize: 250)
        return entries.map { entry in
            guard let sku = entry.command?.itemOfLine, items[sku] == nil else { return entry }
            return PlannedEntry(entry, .refused(Rejection(Refusal.itemNotFound(sku)))).entry
        }
    }
}

extension FileAnalysis {
    /// Whether the file is about suppliers, purchase orders, minimums or costs.
    package var isOfPurchasing: Bool { Rows.self is any PurchasingRows.Type }

    /// Reads the records that a purchasing file is compared with, and does nothing for other files.
    package mutating func loadPurchasing(
        from client: EstoqueClient,
        placesOrders: Bool
    ) async throws {
        guard let rows = Rows.self as? any PurchasingRows.Type else { return }
        var state = PurchasingState(placesOrders: placesOrders)
        try await rows.load(&state, from: client)
        format.purchasing = state
        guard let supplier = format.supplier else { return }
        do throws(Rejection) {
            _ = try state.suppliers.supplier(supplier)
        } catch {
            throw FileError("--supplier: \(error.message)", asking: FileQuestion(.supplier))
        }
    }
}

extension DryRunEffects {
    fileprivate mutating func note(_ record: PlannedEntry.Record) {
        func shown(_ facts: PlannedEntry.Facts) -> Facts {
            facts.map { ($0.name, $0.value, !$0.value.isEmpty) }
        }
        note(record.noun, record.name, shown(record.next), over: record.present.map(shown))
    }
}

extension EstoqueClient {
    /// Returns why the ledger would refuse a command or the caller's role wouldn't permit it, or nil.
    fileprivate func rejection(of command: Command) async throws(EstoqueError) -> Rejection? {
        do {
            return try await refusal(of: command).map { Rejection($0) }
        } catch {
            guard !error.isUnavailable, !error.isOutcomeUnknown else { throw error }
            return Rejection(failure: error)
        }
    }
}

extension Command {
    /// The item that the command of one line of a purchasing file names.
    fileprivate var itemOfLine: SKU? {
        switch self {
        case .setSupplier(let edit): edit.items.first?.sku
        case .createPurchaseOrder(let order): order.lines.first?.sku
        case .setReorderPoints(let edit): edit.points.first?.sku
        case .setOpeningCost(let edit): edit.lines.first?.sku
        default: nil
        }
    }
}
