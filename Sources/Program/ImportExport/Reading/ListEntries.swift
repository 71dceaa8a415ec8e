package import Ledger
import Synchronization

/// An `EntrySource` for a list of commands that were built in advance.
package final class ListEntries: EntrySource {
    private let entries: [ImportEntry]
    private let limits: ImportLimits
    private let sent = Mutex(0)

    /// Creates the source.
    ///
    /// No two commands may be about the same item or location.
    package init(_ commands: [Command], kind: String, limits: ImportLimits) {
        var identities = ImportIdentities(kind: kind, importID: nil)
        entries = commands.map { command in
            ImportEntry(line: 0, content: .command(command, identities.identity(of: command)))
        }
        self.limits = limits
    }

    package var count: Int { entries.count }

    package func next() async -> ImportBatch? {
        sent.withLock { sent in
            guard sent < entries.count else { return nil }
            let end = min(entries.count, sent + limits.entriesPerBatchMax)
            let batch = ImportBatch(entries: Array(entries[sent..<end]))
            sent = end
            return batch
        }
    }
}
