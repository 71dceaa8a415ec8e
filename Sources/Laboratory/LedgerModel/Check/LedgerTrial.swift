package import Ledger

/// Runs generated requests through the ledger's rules and through the model, over weeks of log time and without faults.
package struct LedgerTrial {
    private static let start: UInt64 = 1_800_000_000_000_000

    package private(set) var state = InMemoryLedgerState()
    /// The entries that were applied, at the positions from 1 on.
    package private(set) var entries: [LedgerEntry] = []
    package private(set) var coverage = Coverage()
    /// The wrong rule that the model must find, if a test has switched one on.
    package var bug: LedgerBug?
    private var model = NaiveLedger()
    private var generator: CommandGenerator
    private var chance: Chance
    private var requests: [Request] = []
    private var clock = Self.start

    /// Creates a trial; without `retires` it sets no retention, so that the whole journal can be audited.
    package init(seed: UInt64, retires: Bool = true) {
        chance = Chance(seed: seed)
        // Some trials have enough levels for a hold that is too long to expire along with a request.
        let size = seed.isMultiple(of: 16) ? 9 : 3
        generator = CommandGenerator(
            skus: (0...size).map { SKU(unchecked: "item-\($0)") },
            places: (1...size).map { LocationID(unchecked: "place-\($0)") },
            leavingOut: retires ? [] : [.setRetention],
            chance: chance.fork()
        )
    }

    /// Sends `count` requests, and throws at the first answer or row that the model didn't predict.
    package mutating func run(requests count: Int) throws(Disagreement) {
        for command in generator.opening(units: 4) { try send(request(command)) }
        for step in 1...count {
            passTime()
            if chance.once(in: 20) { try apply(LedgerEntry(stamp: stamp, content: .tick)) }
            var request = nextRequest()
            attachRetiredDocuments(to: &request)
            if chance.once(in: 4), !request.command.kind.isOfStore { try dryRun(request) }
            try send(request)
            if step.isMultiple(of: 50) || step == count { try checkEverything() }
        }
    }

    private mutating func checkEverything() throws(Disagreement) {
        try model.checkEverything(of: state)
        // Once rows have retired, an audit needs the balances that only a database keeps.
        guard state.retention().horizon.microseconds < Self.start else { return }
        try Disagreement.check("the audit's findings", LedgerAudit.check(state), [])
    }

    private var stamp: LogTime { LogTime(microseconds: clock) }

    /// Usually moves the clock by a moment, sometimes backwards, and rarely by so much that documents retire.
    private mutating func passTime() {
        let hour: UInt64 = 3_600_000_000
        clock += chance.once(in: 60) ? chance.pick([hour, 20 * hour, 96 * hour]) : 0
        clock += chance.pick([0, 1, 700, 5_000, 20_000, 100_000])
        if chance.once(in: 8) { clock -= 3_000 }
    }

    /// Returns a new request, or repeats an earlier one, sometimes with another command.
    private mutating func nextRequest() -> Request {
        guard chance.once(in: 15) else { return request(generator.command(for: model)) }
        var request = chance.pick(chance.once(in: 2) ? requests.suffix(3) : requests)
        if chance.once(in: 4) { request.command = generator.command(for: model) }
        return request
    }

    private mutating func request(_ command: Command) -> Request {
        var request = Request(
            id: RequestID(unchecked: "request-\(requests.count)"),
            actor: Actor(unchecked: chance.pick(["till", "app", "anonymous"])),
            command: command
        )
        (request.handlesMeasured, request.movesUnchangedLines) = (true, command.replacesHold)
        request.skipsRecall = chance.once(in: 3)
        requests.append(request)
        return request
    }

    /// Attaches the retired sales and orders to which goods are returned, as a node does from its volumes.
    private mutating func attachRetiredDocuments(to request: inout Request) {
        for name in request.command.returnedTo where state.document(name) == nil {
            let row = state.journal.last { $0.carried?.name == name }
            guard let last = row?.retired(by: state.retention().horizon) else { continue }
            request.copies.append(DocumentSnapshot(last, asOf: state.header.logTime))
        }
    }

    private mutating func dryRun(_ request: Request) throws(Disagreement) {
        // A node skips a recall only after waiting for one, which a dry run never does.
        var request = request
        request.skipsRecall = false
        let answer = LedgerRules.validate(request, featureVersion: .newest, on: &state)
        try model.dryRun(request).check(answer, to: request)
    }

    private mutating func send(_ request: Request) throws(Disagreement) {
        try apply(.request(request, stamp: stamp))
    }

    /// Applies an entry as a node does, from its bytes.
    private mutating func apply(_ entry: LedgerEntry) throws(Disagreement) {
        var entry = entry
        entry.featureVersion = .newest
        entries.append(entry)
        var bytes: [UInt8] = []
        entry.encode(into: &bytes)
        // A node writes no malformed request to its log, and some of them have no encoding.
        if case .request(let request, _) = entry.content, request.validate().isEmpty {
            let decoded = try? LedgerEntry.decode(bytes.span.bytes)
            try Disagreement.check("the decoded entry", decoded, entry)
        }
        let position = Position(state.header.position.rawValue + 1)
        var changes = LedgerChanges()
        let read = bug?.misreading(entry) ?? entry
        let answer = LedgerRules.apply(read, at: position, to: &state, changes: &changes).answer
        let prediction = model.apply(entry, at: position, beside: state)
        if case .request(let request, _) = entry.content, let answer {
            try prediction?.check(answer, to: request)
            coverage.count(answer, to: request.command)
        }
        do {
            try model.checkStock(of: state)
        } catch {
            throw Disagreement(description: "after \(entry.content): \(error)")
        }
        coverage.countLastEntry(of: model)
    }
}
