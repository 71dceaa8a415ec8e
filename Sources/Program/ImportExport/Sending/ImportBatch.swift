import Ledger

/// One line of a file, or some that belong together: what the ledger is to be asked, or why not.
package struct ImportEntry: Sendable {
    /// What is to be done with it.
    enum Content: Sendable {
        /// Read, and not named yet.
        case parsed(Command)
        case command(Command, ImportIdentity)
        /// There is nothing to ask the ledger.
        case settled(EntryOutcome)
    }

    /// The line of the file on which it begins.
    var line: Int
    /// How many rows of the file it is.
    package var rows = 1
    var content: Content
    /// What stands in each of its rows, if somebody wants it back.
    package var fields: [[String]] = []
}

/// Some lines that are sent together.
package struct ImportBatch: Sendable {
    package var entries: [ImportEntry] = []
    /// How far the file has been read.
    package var bytesConsumed = 0
}

/// What became of a line.
package enum EntryOutcome: Equatable, Sendable {
    case imported
    /// An earlier run of the same import has done it, or it says what is so already.
    case alreadyThere
    /// Nothing is filled in.
    case skipped
    case refused(Rejection)
    /// Nobody answered; it may be done or not, and the same import tells when it is run again.
    case unanswered(String)
}

/// Bounds of an import.
package struct ImportLimits: Sendable {
    /// Commands sent together.
    var entriesPerBatchMax = 1_000
    /// Bytes of the file in one batch, well under what a node takes in one message.
    var bytesPerBatchMax = 512 * 1_024
    /// Batches that are on their way at once.
    var batchesInFlightMax = 4
    /// How long to go on without any answer.
    package var timeout = Duration.seconds(30)
    /// Attempts at a line that earlier runs were refused.
    var attemptsMax = 100
    /// The pause before asking again when nothing was answered; doubles to the other.
    var pauseMin = Duration.milliseconds(20)
    var pauseMax = Duration.seconds(1)

    /// The number of commands in an import's first call, before it knows how fast the link is.
    package static let initialCallSize = 25
    /// The maximum number of reads that one batch has in flight.
    static let readsInFlightMax = 64

    package init() {}
}

/// Where an import's lines come from.
package protocol EntrySource: Sendable {
    /// The next lines; nil at the end. One caller at a time.
    func next() async throws -> ImportBatch?
}
