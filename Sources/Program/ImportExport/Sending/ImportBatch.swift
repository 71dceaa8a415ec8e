import Ledger

/// One line of an import file, or several that form one command, with its command or its outcome.
package struct ImportEntry: Sendable {
    /// The entry's stage on the way from a parsed command to an outcome.
    enum Content: Sendable {
        /// The command has been parsed, and has no request id yet.
        case parsed(Command)
        case command(Command, ImportIdentity)
        /// The outcome is already known, so nothing is sent to the ledger.
        case settled(EntryOutcome)
    }

    /// The line of the file on which the entry begins.
    var line: Int
    /// The number of the file's rows that the entry covers.
    package var rows = 1
    var content: Content
    var completion: LineCompletion?
    /// The former SKU by which the file names the line's item, whose present SKU is in the command.
    var alias: SKU?
    /// The original cells of each of the entry's rows, if they are needed for `--mend`.
    package var fields: [[String]] = []

    /// The entry's outcome, if nothing has to be sent for it.
    var outcome: EntryOutcome? { if case .settled(let outcome) = content { outcome } else { nil } }
}

/// A group of entries that are compared and sent together.
package struct ImportBatch: Sendable {
    package var entries: [ImportEntry] = []
    /// The number of bytes of the file that had been read by the end of this batch.
    package var bytesConsumed = 0
    /// The measures with which the entries' quantities were read.
    var measures = Measures()
}

/// The outcome of importing one entry.
package enum EntryOutcome: Equatable, Sendable {
    case imported
    /// An earlier run has imported the line, or the line would change nothing.
    case alreadyThere
    /// The line has nothing to import, such as an empty quantity.
    case skipped
    case refused(Rejection)
    /// The cluster didn't answer, so the line may or may not be applied.
    ///
    /// Running the import again settles it.
    case unanswered(String)
}

/// The size limits and timeouts of an import.
package struct ImportLimits: Sendable {
    /// The maximum number of commands in a batch.
    var entriesPerBatchMax = 1_000
    /// The maximum bytes of the file in one batch, which is well below a node's message size limit.
    var bytesPerBatchMax = 512 * 1_024
    /// The maximum number of batches in flight.
    var batchesInFlightMax = 4
    /// The time without any answer after which the import gives up.
    package var timeout = Duration.seconds(30)
    /// The maximum number of attempts at one line, counting those that were refused in earlier runs.
    var attemptsMax = 100
    /// The first delay before retrying a call that got no answer.
    ///
    /// It doubles up to `pauseMax`.
    var pauseMin = Duration.milliseconds(20)
    var pauseMax = Duration.seconds(1)

    /// The number of commands in an import's first call, before it knows how fast the link is.
    package static let initialCallSize = 25
    /// The maximum number of reads that one batch has in flight.
    static let readsInFlightMax = 64

    package init() {}
}

/// A source of an import's entries, such as a file.
package protocol EntrySource: Sendable {
    /// Returns the next batch, or nil at the end.
    ///
    /// It must not be called concurrently.
    func next() async throws -> ImportBatch?
}
