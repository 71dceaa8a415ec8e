import Ledger
import LedgerDatabase
import LedgerVerify
import NIOCore
import Node
import NodeInterface

@testable import LedgerQueries

/// The data that the fake node's queries return, and a record of the queries that it has received.
struct FakeQueries: Sendable {
    var reservation: Reservation?
    var transfer: Transfer?
    var sale: Sale?
    var offer: Offer?
    var orderPolicy: OrderPolicy?
    /// The sales and orders that can be found, by number.
    var numbered: [String: FoundSale] = [:]
    var customerOrders: Result<[Reservation], QueryFailure> = .success([])
    var customers: [CustomerKey] = []
    /// The pages to return, by page token; any other token is rejected as malformed.
    var history: [String?: HistoryPage] = [:]
    var items: [String?: ItemPage] = [:]
    var locations: [String?: LedgerTablePage] = [:]
    /// The single page that each store table returns.
    var stores: [StoreTable: StoreList] = [:]
    var storeSummary: Result<StoreSummary, QueryFailure> = .success(StoreSummary())
    /// Whether query results are held back until `releaseHeld`.
    var isHeld = false
    var levels: Result<[LevelView], QueryFailure> = .success([])
    var histories: [HistoryQuery] = []
    var searches: [ItemSearch] = []
    var moments: [AsOf] = []
    var minPositions: [Position?] = []
    var feed = FakeFeed()
}

/// The journal that a fake node's feed follows.
struct FakeFeed: Sendable {
    struct Waiter: Sendable {
        var sequence: UInt64
        var deadline: NIODeadline
        var wake: @Sendable () -> Void
    }

    var entries: [HistoryEntry] = []
    var waiters: [Waiter] = []
    /// Whether reads of the journal fail.
    var isBroken = false
}

extension FakeNode: LedgerQueryService {
    func history(
        _ query: HistoryQuery,
        minPosition: Position?,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<Stamped<HistoryPage>, QueryFailure>) -> Void
    ) {
        with {
            $0.books.histories.append(query)
            $0.books.minPositions.append(minPosition)
        }
        finish(with { $0.books.history[query.pageToken] }.map { .success($0) }, completion)
    }

    func levels(
        _ sku: SKU,
        at location: LocationID?,
        asOf moment: AsOf,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<Stamped<LevelsAsOf>, QueryFailure>) -> Void
    ) {
        with { $0.books.moments.append(moment) }
        let answer = with { $0.books.levels }
            .map { LevelsAsOf(levels: $0, position: Position(11)) }
        finish(answer, completion)
    }

    func searchItems(
        _ query: ItemSearch,
        minPosition: Position?,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<Stamped<ItemPage>, QueryFailure>) -> Void
    ) {
        with {
            $0.books.searches.append(query)
            $0.books.minPositions.append(minPosition)
        }
        finish(with { $0.books.items[query.pageToken] }.map { .success($0) }, completion)
    }

    func list(
        _ table: LedgerTable,
        pageSize: Int,
        pageToken: String?,
        minPosition: Position?,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<Stamped<LedgerTablePage>, QueryFailure>) -> Void
    ) {
        with { $0.books.minPositions.append(minPosition) }
        switch table {
        case .locations:
            finish(with { $0.books.locations[pageToken] }.map { .success($0) }, completion)
        default: completion(.failure(.cancelled))
        }
    }

    func changes(
        after cursor: ChangeCursor,
        of location: LocationID?,
        limit: Int,
        timeout: TimeAmount,
        completion: @escaping @Sendable (Result<ChangeBatch, QueryFailure>) -> Void
    ) {
        let deadline = NIODeadline.now() + timeout
        let waits = with { state in
            guard case .sequence(let sequence) = cursor, timeout > .zero,
                state.books.feed.entries.count <= Int(sequence)
            else { return false }
            let waiter = FakeFeed.Waiter(sequence: sequence, deadline: deadline) { [self] in
                tell(cursor, limit: limit, completion)
            }
            state.books.feed.waiters.append(waiter)
            return true
        }
        guard waits else { return tell(cursor, limit: limit, completion) }
        eventLoop.scheduleTask(deadline: deadline) { [self] in wakeFollowers(now: deadline) }
    }

    private func tell(
        _ cursor: ChangeCursor,
        limit: Int,
        _ completion: @escaping @Sendable (Result<ChangeBatch, QueryFailure>) -> Void
    ) {
        let result = with { state -> Result<ChangeBatch, QueryFailure> in
            guard !state.books.feed.isBroken else { return .failure(.store("broken")) }
            let entries = state.books.feed.entries
            let applied = state.stamp.position
            let sequence =
                switch cursor {
                case .sequence(let sequence): sequence
                case .position(let position):
                    UInt64(entries.count { $0.row.position <= position })
                }
            // A batch ends with a whole position.
            let rest = entries.dropFirst(Int(sequence))
            let end = rest.dropFirst(limit - 1).first?.row.position ?? applied
            let changes = rest.prefix { $0.row.position <= end }
            return .success(
                ChangeBatch(
                    changes: changes.map(SharedChange.init),
                    next: UInt64(changes.endIndex),
                    position: changes.endIndex == entries.count ? applied : end,
                    applied: applied
                )
            )
        }
        eventLoop.execute { completion(result) }
    }

    func verify(
        progress: @escaping @Sendable (VerifyProgress) -> Void,
        completion: @escaping @Sendable (Result<VerifyReport, QueryFailure>) -> Void
    ) -> VerifyRun? { nil }

    func backup(
        _ consistency: Consistency,
        deadline: NIODeadline,
        report: @escaping @Sendable (BackupEvent) -> Void
    ) -> any BackupRun { preconditionFailure("no test asks it") }

    /// Completes the long polls that have new rows or have timed out.
    func wakeFollowers(now: NIODeadline) {
        let woken = with { state in
            let last = UInt64(state.books.feed.entries.count)
            let woken = state.books.feed.waiters
                .filter { $0.sequence < last || $0.deadline <= now }
            state.books.feed.waiters.removeAll { $0.sequence < last || $0.deadline <= now }
            return woken.map(\.wake)
        }
        for wake in woken { wake() }
    }

    func finish<Value: Sendable>(
        _ answer: Result<Value, QueryFailure>?,
        _ completion: @escaping @Sendable (Result<Stamped<Value>, QueryFailure>) -> Void
    ) {
        let stamp = with { $0.stamp }
        let bad = QueryFailure.malformed(field: "page_token", reason: "is of another question")
        let outcome: Result<Value, QueryFailure> = answer ?? .failure(bad)
        let result = outcome.map { Stamped(value: $0, stamp: stamp) }
        // Completes asynchronously, as the real queries do on their own threads.
        let isHeld = with { state in
            if state.books.isHeld { state.held.append { completion(result) } }
            return state.books.isHeld
        }
        if !isHeld { eventLoop.execute { completion(result) } }
    }
}
