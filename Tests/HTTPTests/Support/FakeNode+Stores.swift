import Ledger
import LedgerDatabase
import NIOCore
import Node
import NodeInterface

@testable import LedgerQueries

extension FakeNode {
    /// A fact's journal record with every fate flag set.
    static let trace = FactTrace(
        mark: FactMark(location: "s1", epoch: 2, sequence: 9),
        hash: .start,
        claimedTime: LogTime(microseconds: 1_764_093_600_000_000),
        prices: [Money(amount: 499, currency: "EUR")],
        fate: .all
    )

    /// An active store whose facts are known up to 90 seconds ago.
    static var agent: StoreAgent {
        var agent = StoreAgent(
            location: "s1",
            epoch: 2,
            instance: "database-1",
            settings: StoreSettings(onlineShare: 20),
            lastSeen: LogTime(microseconds: 1_764_093_630_000_000)
        )
        agent.lastSequence = 9
        agent.knownThrough = LogTime(microseconds: 1_764_093_600_000_000)
        agent.allottedUnits = 12
        agent.factCount = 9
        agent.version = 30
        return agent
    }

    /// A store that is frozen by a fork, and has never reported being up to date.
    static var frozen: StoreAgent {
        var agent = StoreAgent(
            location: "s2",
            epoch: 1,
            instance: "database-2",
            settings: StoreSettings(releasesHolds: false),
            lastSeen: LogTime(microseconds: 1_764_093_690_000_000)
        )
        agent.state = .frozen
        return agent
    }

    /// One conflict with every optional field set, and one with none.
    static var conflicts: [ConflictRow] {
        var oversold = Conflict(
            kind: .unmatched,
            location: "s1",
            sku: "tea",
            openedAt: Position(7),
            openedTime: LogTime(microseconds: 1_764_093_600_000_000),
            cause: trace.mark,
            quantity: -3
        )
        oversold.promises = ["r1", "r2"]
        oversold.mismatch = .saleExists
        oversold.wanted = Money(amount: 5, currency: "EUR")
        let fork = Conflict(
            kind: .fork,
            location: "s2",
            sku: nil,
            openedAt: Position(8),
            openedTime: LogTime(microseconds: 1_764_093_601_000_000)
        )
        return [
            ConflictRow(
                key: .factConflict(LocationKey(1), 2, 9, line: 200),
                conflict: oversold
            ),
            ConflictRow(key: .fork(LocationKey(2)), conflict: fork),
        ]
    }

    /// The pages that the store and conflict lists return.
    static var stores: [StoreTable: StoreList] {
        let now = LogTime(microseconds: 1_764_093_690_000_000)
        let reports = [
            StoreReport(agent: agent, openConflicts: 1, quarantined: 2),
            StoreReport(agent: frozen, openConflicts: 1, quarantined: 0),
        ]
        func list(_ rows: StoreRows) -> StoreList {
            StoreList(rows: rows, nextPageToken: nil, logTime: now)
        }
        return [
            .stores(nil): list(.stores(reports)),
            .stores("s1"): list(.stores([reports[0]])),
            .stores("s2"): list(.stores([reports[1]])),
            .stores("s3"): list(.stores([])),
            .conflicts(nil): list(.conflicts(conflicts)),
            .conflicts("s1"): list(.conflicts([conflicts[0]])),
        ]
    }
}

/// The fake node's queries about stores.
extension FakeNode {
    func list(
        _ table: StoreTable,
        pageSize: Int,
        pageToken: String?,
        minPosition: Position?,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<Stamped<StoreList>, QueryFailure>) -> Void
    ) {
        with { $0.books.minPositions.append(minPosition) }
        if case .levels(let location) = table { return listLevels(at: location, completion) }
        finish(with { $0.books.stores[table] }.map { .success($0) }, completion)
    }

    /// Lists a location's stock levels in a single page.
    private func listLevels(
        at location: LocationID,
        _ completion: @escaping @Sendable (Result<Stamped<StoreList>, QueryFailure>) -> Void
    ) {
        let (views, stamp) = with { state in
            let views = state.items.values.compactMap { view in
                view.level(at: location).map {
                    LevelView(sku: view.item.sku, location: location, level: $0.level)
                }
            }
            return (views.sorted { $0.sku < $1.sku }, state.stamp)
        }
        let list = StoreList(
            rows: .levels(views),
            nextPageToken: nil,
            logTime: LogTime(microseconds: 0)
        )
        eventLoop.execute { completion(.success(Stamped(value: list, stamp: stamp))) }
    }

    func retention(
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<Stamped<RetentionReport>, QueryFailure>) -> Void
    ) {
        completion(.failure(.cancelled))
    }

    func storeSummary(
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<Stamped<StoreSummary>, QueryFailure>) -> Void
    ) {
        finish(with { $0.books.storeSummary }, completion)
    }

    func quarantinedFact(
        _ mark: FactMark,
        minPosition: Position?,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<Stamped<QuarantinedFact?>, QueryFailure>) -> Void
    ) {
        finish(.success(nil), completion)
    }
}
