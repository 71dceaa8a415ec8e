import CLIOutput
import Ledger
import LedgerAPI
import LedgerClient

/// Tracks which commands of one batch have been answered, and decides which to send next.
struct BatchDelivery {
    private var entries: [ImportEntry]
    private let start: Position
    private let attemptsMax: Int
    private var outcomesSoFar: [EntryOutcome?]
    private var attempts: [Int]
    /// The indexes of commands that were refused because the ledger had changed, and must be compared with it again.
    private(set) var outdated: [Int] = []
    /// The indexes of the entries that the last call sent.
    private var sentIndexes: [Int] = []
    /// The total ``Command/weight`` of the last call.
    private(set) var sentWeight = 0
    /// The index of the first entry without an outcome.
    private var firstOpen = 0

    init(_ batch: ImportBatch, start: Position, limits: ImportLimits) {
        entries = batch.entries
        self.start = start
        attemptsMax = limits.attemptsMax
        attempts = entries.map { _ in 0 }
        outcomesSoFar = entries.map(\.outcome)
    }

    /// Replaces the outdated commands with their newly compared versions, given in the order of `outdated`.
    mutating func take(_ compared: [ImportEntry]) {
        for (index, entry) in zip(outdated, compared) {
            entries[index].content = entry.content
            if let outcome = entry.outcome { outcomesSoFar[index] = outcome }
            attempts[index] += 1
            renew(index)
        }
        outdated = []
    }

    private mutating func renew(_ index: Int) {
        guard case .command(let command, var identity) = entries[index].content else { return }
        identity.tryAgain()
        entries[index].content = .command(command, identity)
    }

    /// Returns the next unanswered requests, up to a total ``Command/weight`` of about `requestsMax`.
    /// - Precondition: `outdated` is empty.
    mutating func requests(actor: Ledger.Actor, atMost requestsMax: Int) -> [Request] {
        sentIndexes.removeAll(keepingCapacity: true)
        var requests: [Request] = []
        sentWeight = 0
        firstOpen = outcomesSoFar[firstOpen...].firstIndex { $0 == nil } ?? outcomesSoFar.count
        for index in firstOpen..<entries.count where outcomesSoFar[index] == nil {
            guard sentWeight < requestsMax else { break }
            guard case .command(let command, let identity) = entries[index].content else {
                continue
            }
            sentIndexes.append(index)
            sentWeight += command.weight
            requests.append(Request(id: identity.requestID, actor: actor, command: command))
        }
        return requests
    }

    /// Records the results of the last call.
    ///
    /// Returns an error if none of the requests made progress.
    mutating func take(_ results: [Result<Answer, EstoqueError>]) -> EstoqueError? {
        var problem: EstoqueError?
        var progress = false
        for (index, result) in zip(sentIndexes, results) {
            switch result {
            case .success(let answer):
                let isEarlier = answer.replayed && answer.position <= start
                outcomesSoFar[index] = isEarlier ? .alreadyThere : .imported
                progress = true
            case .failure(let error):
                if let refused = error.refused, refused.replayed, refused.position <= start {
                    // This is an earlier run's refusal, replayed. Its cause may be fixed, so retry with a new id.
                    // The ledger remembers every earlier run, so these don't count as attempts.
                    renew(index)
                    progress = true
                } else if error.refusal?.isStateMismatch == true, attempts[index] + 1 < attemptsMax
                {
                    outdated.append(index)
                    progress = true
                } else if error.isUnavailable || error.isOutcomeUnknown {
                    problem = error
                } else {
                    outcomesSoFar[index] = .refused(Rejection(failure: error))
                    progress = true
                }
            }
        }
        return progress ? nil : problem
    }

    /// The final outcome of each entry, once `requests` has nothing left to send.
    var outcomes: [EntryOutcome] { abandoned("not answered") }

    /// Returns each entry's outcome after giving up, with the unfinished ones marked as unanswered.
    func abandoned(_ reason: String) -> [EntryOutcome] {
        outcomesSoFar.map { $0 ?? .unanswered(reason) }
    }
}

extension Refusal {
    /// Whether the refusal means that the ledger's state differs from what the command assumed.
    fileprivate var isStateMismatch: Bool {
        switch self {
        case .versionMismatch, .reservationExists: true
        default: false
        }
    }
}

extension Command {
    /// The command's cost towards a call's size limit.
    ///
    /// It grows with its bytes, so that calls of long commands are no slower.
    var weight: Int { 1 + byteCount / 256 }
}
