import Ledger
import LedgerAPI
import LedgerClient
import Synchronization

@testable import ImportExport

/// A fake cluster that runs the real ledger rules in memory, behind a network that can fail.
final class FakeCluster: BatchSender, LedgerReader {
    /// The simulated fate of one call.
    enum CallResult: Sendable {
        case answered
        /// The commands are applied, but the reply is lost.
        case lostAnswer
        /// No node is reached, and nothing is applied.
        case unreachable
        /// Every second command of the call fails because there is no leader.
        case everySecond
    }

    private struct State {
        var ledger = InMemoryLedgerState()
        var callSizes: [Int] = []
        var inFlight = 0
        var inFlightMax = 0
        var reads = 0
        var readsMax = 0
        var levelCalls: [Int] = []
        var hasRecovered = false
        /// The microseconds that `passDays` has added to the ledger's clock.
        var delay: UInt64 = 0
        var journalOffset: UInt64 = 0
        var droppedRows = 0

        var retainedRows: ArraySlice<JournalRow> { ledger.journal.dropFirst(droppedRows) }
    }

    private let state = Mutex(State())
    private let callResult: @Sendable (Int) -> CallResult
    /// The importing user's access grant, or nil for unrestricted access.
    private let grant: AccessGrant?

    init(
        of grant: AccessGrant? = nil,
        callResult: @escaping @Sendable (_ call: Int) -> CallResult = { _ in .answered }
    ) {
        self.grant = grant
        self.callResult = callResult
    }

    // MARK: - Looking

    /// Ends the simulated failures, so that every later call is answered.
    func recover() { state.withLock { $0.hasRecovered = true } }

    /// Advances the ledger's clock.
    func passDays(_ days: UInt64) {
        state.withLock { $0.delay += days * 86_400_000_000 }
        apply(.upsertItem(UpsertItem(sku: SKU(unchecked: "later"), title: "Later")))
    }

    /// Drops every current journal row, like a node that keeps no volumes.
    func dropJournal() { state.withLock { $0.droppedRows = $0.ledger.journal.count } }

    var journalCount: Int { state.withLock { $0.ledger.journal.count } }
    /// The number of commands in each call so far.
    var callSizes: [Int] { state.withLock { $0.callSizes } }
    var inFlightMax: Int { state.withLock { $0.inFlightMax } }
    var readsMax: Int { state.withLock { $0.readsMax } }
    /// The number of stock levels in each read of levels so far.
    var levelCalls: [Int] { state.withLock { $0.levelCalls } }

    func onHand(_ sku: String, _ location: String) -> Quantity? {
        state.withLock { state in
            guard let item = SKU(sku).flatMap(state.ledger.itemKey),
                let place = LocationID(location).flatMap(state.ledger.locationKey)
            else { return nil }
            return state.ledger.level(LevelKey(location: place, item: item)).onHand
        }
    }

    func item(_ sku: String) -> Item? {
        state.withLock { state in
            SKU(sku).flatMap(state.ledger.itemKey).flatMap(state.ledger.item)
        }
    }

    var measures: Measures {
        state.withLock { state in
            var measures = Measures()
            for key in stride(from: 1, through: state.ledger.header.lastItemKey, by: 1) {
                if let item = state.ledger.item(ItemKey(key)) { measures[item.sku] = item.measure }
            }
            return measures
        }
    }

    func apply(_ command: Command, id: RequestID = .mint()) {
        _ = answer(Request(id: id, actor: Ledger.Actor(unchecked: "test"), command: command))
    }

    private func answer(_ request: Request) -> Result<Answer, EstoqueError> {
        var request = request
        request.handlesMeasured = true
        let answer = state.withLock { state in
            let next = Position(state.ledger.header.position.rawValue + 1)
            var changes = LedgerChanges()
            let entry = LedgerEntry.request(
                request,
                stamp: LogTime(microseconds: next.rawValue * 1_000 + state.delay)
            )
            return LedgerRules.apply(entry, at: next, to: &state.ledger, changes: &changes).answer
        }
        guard let answer else { return .failure(Self.unreachable) }
        guard case .refused(let refusal) = answer.outcome else { return .success(answer) }
        return .failure(
            EstoqueError(Problem(refusal), refused: answer, requestID: request.id)
        )
    }

    // MARK: - BatchSender

    func position() async throws(EstoqueError) -> Position {
        state.withLock { $0.ledger.header.position }
    }

    func batch(
        _ requests: [Request],
        timeout: Duration?
    ) async throws(EstoqueError) -> [Result<Answer, EstoqueError>] {
        let call = state.withLock { state in
            state.callSizes.append(requests.count)
            state.inFlight += 1
            state.inFlightMax = max(state.inFlightMax, state.inFlight)
            return state.callSizes.count
        }
        // Yield to other tasks, so that batches overlap and finish out of order.
        for _ in 0..<(call % 3) { await Task.yield() }
        defer { state.withLock { $0.inFlight -= 1 } }
        let hasRecovered = state.withLock { $0.hasRecovered }
        switch hasRecovered ? .answered : callResult(call) {
        case .answered:
            return requests.map { request in
                if let problem = objection(to: request.command) {
                    return .failure(EstoqueError(problem))
                }
                return answer(request)
            }
        case .lostAnswer:
            for request in requests { _ = answer(request) }
            throw EstoqueError(
                Problem(code: .unavailable, reason: .connectionLost, message: "cut"),
                isOutcomeUnknown: true
            )
        case .unreachable: throw Self.unreachable
        case .everySecond:
            return requests.enumerated().map { index, request in
                index.isMultiple(of: 2) ? answer(request) : .failure(Self.noLeader)
            }
        }
    }

    private static let unreachable = EstoqueError(
        Problem(code: .unavailable, reason: .unreachable, message: "nobody there")
    )
    private static let noLeader = EstoqueError(
        Problem(code: .unavailable, reason: .notLeader, message: "no leader")
    )

    // MARK: - LedgerReader

    /// Runs a read, yielding in the middle so that the number of concurrent reads can be measured.
    private func read<Value: Sendable>(_ answer: (inout State) -> Value) async -> Value {
        state.withLock { state in
            state.reads += 1
            state.readsMax = max(state.readsMax, state.reads)
        }
        await Task.yield()
        return state.withLock { state in
            state.reads -= 1
            return answer(&state)
        }
    }

    func offer(
        _ sku: SKU,
        at location: LocationID,
        from position: Position
    ) async throws(EstoqueError) -> Offer? {
        await read { state in
            guard let item = state.ledger.itemKey(sku),
                let place = state.ledger.locationKey(location)
            else { return nil }
            return state.ledger.offer(LevelKey(location: place, item: item))
        }
    }

    func location(
        _ id: LocationID,
        from position: Position
    ) async throws(EstoqueError) -> Location? {
        await read { state in
            state.ledger.locationKey(id).flatMap(state.ledger.location)
        }
    }

    func items(_ skus: [SKU], from position: Position) async throws(EstoqueError) -> [Item] {
        await read { state in
            skus.compactMap { state.ledger.itemKey($0).flatMap(state.ledger.item) }
        }
    }

    func levels(
        _ names: [LevelIdentifiers],
        from position: Position
    ) async throws(EstoqueError) -> [LevelView] {
        await read { state in
            state.levelCalls.append(names.count)
            return names.compactMap { name in
                guard let item = state.ledger.itemKey(name.sku),
                    let place = state.ledger.locationKey(name.location)
                else { return nil }
                let level = state.ledger.level(LevelKey(location: place, item: item))
                return LevelView(sku: name.sku, location: name.location, level: level)
            }
        }
    }

    func reservation(
        _ id: ReservationID,
        from position: Position
    ) async throws(EstoqueError) -> Reservation? {
        await read { $0.ledger.reservation(id) }
    }

    func locations(from position: Position) async throws(EstoqueError) -> [Location] {
        state.withLock { state in
            var all: [Location] = []
            while let next = state.ledger.location(LocationKey(UInt32(all.count + 1))) {
                all.append(next)
            }
            return all
        }
    }

    /// The number of rows by which the journal pretends to be longer, so that an import doesn't read all of it.
    var journalOffset: UInt64 {
        get { state.withLock(\.journalOffset) }
        set { state.withLock { $0.journalOffset = newValue } }
    }

    func lastRow(from position: Position) async throws(EstoqueError) -> JournalRowStamp? {
        state.withLock { state in
            state.retainedRows.last.map {
                JournalRowStamp(sequence: $0.sequence + state.journalOffset, time: $0.logTime)
            }
        }
    }

    func firstRow(
        since time: LogTime,
        from position: Position
    ) async throws(EstoqueError) -> JournalRowStamp? {
        state.withLock { state in
            state.retainedRows.first { $0.logTime >= time }.map {
                JournalRowStamp(sequence: $0.sequence, time: $0.logTime)
            }
        }
    }

    func hasRow(before time: LogTime, from position: Position) async throws(EstoqueError) -> Bool {
        state.withLock { $0.retainedRows.contains { $0.logTime < time } }
    }

    func requests(
        _ subject: HistoryQuestion.Subject,
        in times: ClosedRange<LogTime>,
        from position: Position
    ) async throws(EstoqueError) -> [PastRequest] {
        await read { state in
            let ledger = state.ledger
            return state.retainedRows.compactMap { row -> PastRequest? in
                guard times.contains(row.logTime),
                    case .request(let id, _, let actor, let outcome) = row.cause
                else { return nil }
                let lines = row.movements.compactMap { movement -> PastLine? in
                    guard let item = ledger.item(movement.key.item),
                        let place = ledger.location(movement.key.location)
                    else { return nil }
                    return PastLine(
                        kind: "\(row.kind)".uppercased(),
                        sku: item.sku,
                        location: place.id,
                        change: movement.onHand
                    )
                }
                switch subject {
                case .all: break
                case .document(let document): guard row.document == document else { return nil }
                case .level(let sku, let location):
                    guard lines.contains(where: { $0.sku == sku && $0.location == location }) else {
                        return nil
                    }
                default: return nil
                }
                return PastRequest(
                    id: id,
                    position: row.position,
                    isRefused: outcome.isRefusal,
                    lines: lines,
                    document: row.document,
                    time: row.logTime,
                    actor: actor
                )
            }
        }
    }

    func refusal(of command: Command) async throws(EstoqueError) -> Refusal? {
        let request = Request(id: .mint(), actor: Ledger.Actor(unchecked: "test"), command: command)
        let answer = state.withLock { LedgerRules.validate(request, on: &$0.ledger) }
        guard case .refused(let refusal) = answer.outcome else { return nil }
        return refusal
    }

    func denial(of command: Command) async throws(EstoqueError) -> Rejection? {
        objection(to: command).map { Rejection(reason: $0.reason.rawValue, message: $0.message) }
    }

    private func objection(to command: Command) -> Problem? {
        guard let grant else { return nil }
        guard let rest = grant.reachToCheck(of: command) else { return .roleForbids(grant) }
        return rest.isEmpty ? nil : .outOfScope(grant)
    }
}
