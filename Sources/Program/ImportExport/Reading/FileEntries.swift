package import Ledger
import NIOPosix
import Synchronization
package import Tabular

/// Reads a file's rows as batches of commands.
///
/// It reads on a thread pool, because a disk or a pipe may block.
package final class FileEntries<Rows: RowMapping>: EntrySource {
    private struct State: Sendable {
        var reader: LineReader
        var identities: ImportIdentities
        var row = TableRow()
        /// An entry that was read ahead, and is returned next.
        var held: ImportEntry?
        var rowsRead = 0
        var isAtEnd = false
    }

    private let analysis: FileAnalysis<Rows>
    let rows: Rows
    private let state: Mutex<State>
    private let limits: ImportLimits
    private let keepsFields: Bool
    private let measures: Measures
    private let passesOver: (@Sendable (TableRow) -> Bool)?

    /// Creates the source.
    ///
    /// With `keepsFields`, each entry also carries its rows' original cells, for `--mend`. The lines for which
    /// `passesOver` returns true are skipped, whatever they contain.
    package init(
        _ input: any TableInput,
        _ analysis: FileAnalysis<Rows>,
        locationNames: LocationNames,
        measures: Measures,
        importID: String?,
        limits: ImportLimits,
        keepsFields: Bool = false,
        passesOver: (@Sendable (TableRow) -> Bool)? = nil
    ) throws {
        self.passesOver = passesOver
        self.analysis = analysis
        self.limits = limits
        self.keepsFields = keepsFields
        self.measures = measures
        rows = try analysis.rows(locationNames, measures)
        state = Mutex(
            State(
                reader: try analysis.lines(of: input),
                identities: ImportIdentities(
                    kind: Rows.kind,
                    importID: importID,
                    file: analysis.digest
                )
            )
        )
    }

    /// The number of lines read so far, not counting the header, the rows above it, or blank rows.
    ///
    /// A row with a number for each of several stores or sizes counts once for each.
    package var recordsRead: Int { state.withLock { $0.rowsRead } }

    /// A remark for the user about the lines that were read so far.
    package var note: String? { analysis.format.rounded.note }

    package func next() async throws -> ImportBatch? {
        try await NIOThreadPool.singleton.runIfActive { [self] in
            try state.withLock { state in try nextBatch(&state) }
        }
    }

    private func nextBatch(_ state: inout State) throws -> ImportBatch? {
        var batch = ImportBatch(measures: measures)
        let start = state.reader.source.bytesConsumed
        while batch.entries.count < limits.entriesPerBatchMax,
            state.reader.source.bytesConsumed - start < limits.bytesPerBatchMax,
            let entry = try wholeEntry(&state)
        {
            batch.entries.append(entry)
        }
        batch.bytesConsumed = state.reader.source.fileBytesConsumed
        return batch.entries.isEmpty ? nil : batch
    }

    /// Reads the next entry, joining consecutive rows that form one command, such as the lines of a reservation.
    private func wholeEntry(_ state: inout State) throws -> ImportEntry? {
        guard var entry = try state.held ?? self.entry(&state) else { return nil }
        state.held = nil
        while case .parsed(var command) = entry.content, let next = try self.entry(&state) {
            guard case .parsed(let further) = next.content, rows.join(further, to: &command) else {
                state.held = next
                break
            }
            entry.content = .parsed(command)
            entry.rows += next.rows
            entry.fields += next.fields
        }
        if case .parsed(let command) = entry.content {
            // A line keeps its request id when its item is renamed, or a second import would book it again.
            let written = entry.alias.map(command.naming) ?? command
            entry.content = .command(command, state.identities.identity(of: written))
        }
        return entry
    }

    private func entry(_ state: inout State) throws -> ImportEntry? {
        guard !state.isAtEnd, try state.reader.next(&state.row) else {
            state.isAtEnd = true
            return nil
        }
        state.rowsRead += 1
        var entry = ImportEntry(line: state.row.line, content: .settled(.skipped))
        if passesOver?(state.row) == true { return entry }
        switch state.reader.exception {
        case nil:
            entry.content = content(of: state.row)
            if case .parsed = entry.content {
                entry.completion = rows.completion(of: state.row)
                entry.alias = analysis.alias(in: state.row)
            }
            if keepsFields { entry.fields = [state.row.fields] }
        case .refused(let rejection):
            entry.content = .settled(.refused(rejection))
            // The row's own cells don't fit the columns of the lines.
            if keepsFields { entry.fields = [[]] }
        case .totals, .nothing: break
        }
        return entry
    }

    private func content(of row: TableRow) -> ImportEntry.Content {
        do throws(Rejection) {
            try analysis.checkCells(of: row)
            guard !rows.skips(row) else { return .settled(.skipped) }
            let command = try rows.checkedCommand(of: row)
            try analysis.check(row, rows)
            return .parsed(command)
        } catch {
            return .settled(.refused(error))
        }
    }
}

extension Command {
    /// Returns a stock file's movement with another SKU in its only line, and any other command unchanged.
    fileprivate func naming(_ sku: SKU) -> Command {
        switch self {
        case .receive(var receive):
            receive.lines[0].sku = sku
            return .receive(receive)
        case .adjust(var adjust):
            adjust.lines[0].sku = sku
            return .adjust(adjust)
        case .count(var count):
            count.lines[0].sku = sku
            return .count(count)
        default: return self
        }
    }
}
