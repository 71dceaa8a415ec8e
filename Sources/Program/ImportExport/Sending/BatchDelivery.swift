import CLIOutput
import Ledger
import LedgerAPI
import LedgerClient

/// Which commands of a batch have been answered, and what is asked next.
struct BatchDelivery {
    private var entries: [ImportEntry]
    private let start: Position
    private let attemptsMax: Int
    private var outcomesSoFar: [EntryOutcome?]
    private var attempts: [Int]
    /// Commands that took for so what isn't: an item was there, or has changed since.
    private(set) var outdated: [Int] = []
    /// The entries that the last requests were for.
    private var sentIndexes: [Int] = []
    /// All entries before it are told.
    private var firstOpen = 0

    init(_ batch: ImportBatch, start: Position, limits: ImportLimits) {
        entries = batch.entries
        self.start = start
        attemptsMax = limits.attemptsMax
        attempts = entries.map { _ in 0 }
        outcomesSoFar = entries.map { entry in
            if case .settled(let outcome) = entry.content { outcome } else { nil }
        }
    }

    /// Takes commands that were compared once more with what is there, in the order of `outdated`.
    mutating func take(_ compared: [ImportEntry]) {
        for (index, entry) in zip(outdated, compared) {
            entries[index].content = entry.content
            if case .settled(let outcome) = entry.content { outcomesSoFar[index] = outcome }
            renew(index)
        }
        outdated = []
    }

    private mutating func renew(_ index: Int) {
        attempts[index] += 1
        guard case .command(let command, var identity) = entries[index].content else { return }
        identity.tryAgain()
        entries[index].content = .command(command, identity)
    }

    /// What has not been answered, or the first of it, by ``Command/weight``.
    ///
    /// - Precondition: nothing is outdated.
    mutating func requests(actor: Ledger.Actor, atMost requestsMax: Int) -> [Request] {
        sentIndexes.removeAll(keepingCapacity: true)
        var requests: [Request] = []
        var weight = 0
        firstOpen = outcomesSoFar[firstOpen...].firstIndex { $0 == nil } ?? outcomesSoFar.count
        for index in firstOpen..<entries.count where outcomesSoFar[index] == nil {
            guard weight < requestsMax else { break }
            guard case .command(let command, let identity) = entries[index].content else {
                continue
            }
            sentIndexes.append(index)
            weight += command.weight
            requests.append(Request(id: identity.requestID, actor: actor, command: command))
        }
        return requests
    }

    /// Takes the answers to the last requests; says why, if none of them brought anything forward.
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
                if let refused = error.refused, refused.replayed, refused.position <= start,
                    attempts[index] + 1 < attemptsMax
                {
                    // An earlier run was refused this line: its cause may have been mended since.
                    renew(index)
                    progress = true
                } else if error.refusal?.isOfPresence == true, attempts[index] + 1 < attemptsMax {
                    outdated.append(index)
                    progress = true
                } else if error.isUnavailable || error.isOutcomeUnknown {
                    problem = error
                } else {
                    outcomesSoFar[index] = .refused(
                        Rejection(reason: error.reason.rawValue, message: error.explanation)
                    )
                    progress = true
                }
            }
        }
        return progress ? nil : problem
    }

    /// What became of each entry.
    ///
    /// - Precondition: `requests` is empty.
    var outcomes: [EntryOutcome] { abandoned("not answered") }

    /// What became of each entry when nobody answers any more.
    func abandoned(_ reason: String) -> [EntryOutcome] {
        outcomesSoFar.map { $0 ?? .unanswered(reason) }
    }
}

extension Refusal {
    /// What is there already is another than the command took for granted.
    fileprivate var isOfPresence: Bool {
        switch self {
        case .versionMismatch, .reservationExists: true
        default: false
        }
    }
}

extension Command {
    /// The share of a call that the command takes, so that long commands make a call no slower than short ones.
    var weight: Int { 1 + byteCount / 256 }
}
