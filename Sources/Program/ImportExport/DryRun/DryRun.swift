import Ledger
import LedgerAPI
package import LedgerClient

/// Finds out what an import would do, and does nothing.
///
/// Lines are taken in the file's order, and later ones see what earlier ones would have done.
package struct DryRun<Reader: LedgerReader> {
    private let reader: Reader
    private let position: Position
    private var ledger = DryRunLedger()
    /// Why whoever imports may do nothing there, by what commands touch; nil where they may.
    private var denials: [Set<CommandReach>?: Rejection?] = [:]
    private let comparison: ImportComparison<Reader>
    package private(set) var effects = DryRunEffects()

    package init(_ reader: Reader, _ delivery: DeliveryName) async throws(EstoqueError) {
        self.reader = reader
        position = try await reader.position()
        comparison = ImportComparison(reader, at: position, delivery)
    }

    /// Takes all lines of a source; says what would become of each.
    ///
    /// - Throws: `FileError` where the import would ask something.
    package mutating func run(
        _ source: some EntrySource,
        onNotice: (String) -> Void = { _ in },
        onBatch: (ImportBatch, [EntryOutcome]) throws -> Void
    ) async throws {
        var isFirst = true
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
            if let refusal = refusals[index] { return .refused(Rejection(refusal)) }
            switch remaining.content {
            case .settled(let outcome):
                if outcome == .alreadyThere, entry.isEdit { effects.noteSame() }
                return outcome
            case .parsed: preconditionFailure("a batch has no lines without a name")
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

    /// Only the ledger knows what stock is left of what ends, and which item has a barcode.
    private func refusalsByLedger(in batch: ImportBatch) async throws -> [Int: Refusal] {
        let indices = batch.entries.indices.filter { index in
            guard batch.entries[index].dependsOnOtherRows else { return false }
            return batch.entries[index].command.flatMap(denial(of:)) == nil
        }
        return try await reader.read(Set(indices)) { reader, index in
            guard case .command(let command, _) = batch.entries[index].content else { return nil }
            return try await reader.refusal(of: command)
        }.filter { (_, refusal: Refusal) in
            // An earlier line may have taken it from that item.
            if case .barcodeTaken(_, let holder) = refusal { !ledger.has(holder) } else { true }
        }
    }

    /// What the ledger says to whoever may not ask for a command like this.
    private func denial(of command: Command) -> Rejection? { denials[command.reach] ?? nil }

    /// Asks once for all commands that touch the same: an import has one kind of them.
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
    /// What the ledger would say.
    init(_ refusal: Refusal) {
        let problem = Problem(refusal)
        self.init(reason: problem.reason.rawValue, message: problem.message)
    }
}

extension ImportEntry {
    fileprivate var dependsOnOtherRows: Bool {
        switch command {
        case .upsertItem(let item):
            item.setsCodes || item.fields.contains(.state) && item.state == .archived
        case .upsertLocation(let location):
            location.fields.contains(.state) && location.state == .closed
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
    /// An import's edit carries the codes that stay, too.
    fileprivate var setsCodes: Bool {
        Item.fields.contains { field in
            guard case .codes = field.shape else { return false }
            return replaces(field) && field.isPresent(in: values)
        }
    }
}
