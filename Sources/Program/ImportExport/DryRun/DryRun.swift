import CLIOutput
import Ledger
import LedgerAPI
package import LedgerClient

/// Works out what an import would change, without changing anything.
///
/// Lines are processed in the file's order, and each sees the effects of the earlier ones.
package struct DryRun<Reader: LedgerReader> {
    private let reader: Reader
    private let position: Position
    private var ledger = DryRunLedger()
    /// The cached result of the permission check for each set of things that a command touches; nil means allowed.
    private var denials: [Set<CommandReach>?: Rejection?] = [:]
    private let comparison: ImportComparison<Reader>
    package private(set) var effects = DryRunEffects()

    package init(_ reader: Reader, _ delivery: DeliveryName) async throws(EstoqueError) {
        self.reader = reader
        position = try await reader.position()
        comparison = ImportComparison(reader, at: position, delivery)
    }

    /// Processes all lines of a source, and passes each batch with its predicted outcomes to `onBatch`.
    ///
    /// Throws `FileError` wherever the real import would stop and ask for an option.
    package mutating func run(
        _ source: some EntrySource,
        onNotice: (String) -> Void = { _ in },
        onBatch: (ImportBatch, [EntryOutcome]) throws -> Void
    ) async throws {
        var isFirst = true
        denials = [:]
        while let batch = try await source.next() {
            if isFirst, let notice = try await comparison.begin(batch) {
                onNotice(notice)
            }
            isFirst = false
            try onBatch(batch, try await take(batch))
        }
    }

    private mutating func take(_ batch: ImportBatch) async throws -> [EntryOutcome] {
        let (remaining, read) = try await comparison.compare(batch, exactly: true)
        let commands = remaining.entries.compactMap(\.command)
        try await ledger.load(of: commands, beside: read, reader, from: position)
        try await loadDenials(of: remaining)
        let refusals = try await refusalsByLedger(in: remaining)
        let outcomes = zip(batch.entries, remaining.entries).enumerated().map {
            index,
            pair -> EntryOutcome in
            let (entry, remaining) = pair
            if let refusal = refusals[index] { return .refused(Rejection(refusal, batch.measures)) }
            switch remaining.content {
            case .settled(let outcome):
                if outcome == .alreadyThere, entry.isEdit { effects.noteSame() }
                return outcome
            case .parsed: preconditionFailure("every entry of a batch must have a request id")
            case .command(let command, _):
                do throws(Rejection) {
                    if let denial = denial(of: command) { throw denial }
                    try ledger.perform(command, noting: &effects)
                    return .imported
                } catch {
                    return .refused(error)
                }
            }
        }
        return await comparison.explained(batch, outcomes)
    }

    /// Dry-runs on the cluster the edits that depend on rows outside the file: archiving, closing or another unit
    /// needs the stock, and a code may belong to another item.
    private func refusalsByLedger(in batch: ImportBatch) async throws -> [Int: Refusal] {
        let indices = batch.entries.indices.filter { index in
            guard batch.entries[index].dependsOnOtherRows else { return false }
            return batch.entries[index].command.flatMap(denial(of:)) == nil
        }
        return try await reader.read(Set(indices)) { reader, index in
            guard case .command(let command, _) = batch.entries[index].content else { return nil }
            return try await reader.refusal(of: command)
        }.filter { (_, refusal: Refusal) in
            // Ignore a taken barcode if an earlier line edited its holder, which may have freed it.
            if case .barcodeTaken(_, let holder) = refusal { !ledger.has(holder) } else { true }
        }
    }

    /// Returns the cached permission denial for a command, or nil if the user may send it.
    private func denial(of command: Command) -> Rejection? { denials[command.reach] ?? nil }

    /// Checks permissions once for each set of things that commands touch.
    ///
    /// That suffices because a source has one kind of command.
    private mutating func loadDenials(of batch: ImportBatch) async throws {
        var samples: [Set<CommandReach>?: Command] = [:]
        for command in batch.entries.compactMap(\.command) where denials[command.reach] == nil {
            samples[command.reach] = command
        }
        let found = try await reader.read(Set(samples.keys)) {
            [samples] reader, reach -> Rejection? in
            guard let command = samples[reach] else { return nil }
            return try await reader.denial(of: command)
        }
        for reach in samples.keys { denials.updateValue(found[reach], forKey: reach) }
    }
}

extension Rejection {
    /// Converts a refusal into a rejection with the ledger's own reason and message.
    init(_ refusal: Refusal, _ measures: Measures = Measures()) {
        let problem = Problem(refusal) { measures[$0] }
        self.init(reason: problem.reason.rawValue, message: problem.message)
    }

    init(failure: EstoqueError) {
        self.init(reason: failure.reason.rawValue, message: failure.explanation)
    }
}

extension ImportEntry {
    fileprivate var dependsOnOtherRows: Bool {
        switch command {
        case .upsertItem(let item):
            item.setsCodes || !item.fields.isDisjoint(with: [.unit, .decimals])
                || item.fields.contains(.state) && item.state == .archived
        case .upsertLocation(let location):
            location.fields.contains(.state) && location.state == .closed
        // The ledger's first cost has fixed the currency.
        case .receive(let receive): !receive.costs.isEmpty
        default: false
        }
    }

    fileprivate var isEdit: Bool {
        switch command {
        case .upsertItem, .upsertLocation, .setOffer: true
        default: false
        }
    }
}

extension UpsertItem {
    /// Whether the edit sets barcodes, case codes or a scale code.
    ///
    /// It checks `fields`, because an import's edit also carries unchanged codes.
    fileprivate var setsCodes: Bool {
        Item.fields.contains { field in
            let isCode = if case .codes = field.shape { true } else { field.mask == .scaleCode }
            return isCode && replaces(field) && field.isPresent(in: values)
        }
    }
}
