import JournalFeed
package import Ledger
package import LedgerDatabase
package import LedgerQueries
package import LedgerVerify
package import NIOCore
package import NodeInterface
import SQLiteSupport

/// History and list queries run on reader threads, and use the node's loop only to wait for a position.
extension ReplicaNode: LedgerQueryService {
    /// The single thread on which reports read the database.
    package var reportReaders: ReaderPool { database.reportReaders }

    package func history(
        _ query: HistoryQuery,
        minPosition: Position?,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<Stamped<HistoryPage>, QueryFailure>) -> Void
    ) {
        read(minPosition, deadline, completion) { [measures] (reader) throws(LedgerQueryError) in
            var (page, position) = try HistoryReader(reader).history(query)
            if case let renames = measures.renames, !renames.isEmpty {
                page.entries = page.entries.map { $0.inPresentUnits(renames) { measures[$0] } }
            }
            return (page, position)
        }
    }

    package func levels(
        _ sku: SKU,
        at location: LocationID?,
        asOf moment: AsOf,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<Stamped<LevelsAsOf>, QueryFailure>) -> Void
    ) {
        var minPosition: Position?
        if case .position(let position) = moment {
            let applied = shared.changes.applied
            guard position <= applied else {
                completion(.failure(.ahead(applied: applied)))
                return
            }
            minPosition = position
        }
        read(minPosition, deadline, completion) { (reader) throws(LedgerQueryError) in
            let answer = try HistoryReader(reader).levels(sku, at: location, asOf: moment)
            return (answer.levels, answer.position)
        }
    }

    package func searchItems(
        _ query: ItemSearch,
        minPosition: Position?,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<Stamped<ItemPage>, QueryFailure>) -> Void
    ) {
        let pool = query.needsIndex ? database.visitors : nil
        read(minPosition, deadline, completion, on: pool) { (reader) throws(LedgerQueryError) in
            let answer = try ItemSearcher(reader).search(query)
            return (answer.page, answer.position)
        }
    }

    package func list(
        _ table: LedgerTable,
        pageSize: Int,
        pageToken: String?,
        minPosition: Position?,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<Stamped<LedgerTablePage>, QueryFailure>) -> Void
    ) {
        read(minPosition, deadline, completion) { [shared] (reader) throws(LedgerQueryError) in
            let answer = try TableLister(reader).list(
                table,
                pageSize: pageSize,
                pageToken: pageToken
            )
            return (shared.refreshed(answer.list), answer.position)
        }
    }

    package func list(
        _ table: StoreTable,
        pageSize: Int,
        pageToken: String?,
        minPosition: Position?,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<Stamped<StoreList>, QueryFailure>) -> Void
    ) {
        read(minPosition, deadline, completion) { [shared] (reader) throws(LedgerQueryError) in
            let answer = try StoreLister(reader).list(
                table,
                pageSize: pageSize,
                pageToken: pageToken
            )
            return (shared.refreshed(answer.list, asOf: answer.position), answer.position)
        }
    }

    package func storeSummary(
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<Stamped<StoreSummary>, QueryFailure>) -> Void
    ) {
        read(nil, deadline, completion) { [shared] (reader) throws(LedgerQueryError) in
            let answer = try StoreLister(reader).storeSummary(
                now: { shared.now(atLeast: $0) },
                refreshing: { shared.contacts.refreshed($0, asOf: $1) }
            )
            return (answer.summary, answer.position)
        }
    }

    package func retention(
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<Stamped<RetentionReport>, QueryFailure>) -> Void
    ) {
        // Wait for the applied position, so that a caller who has just set the retention period sees the new value.
        read(shared.changes.applied, deadline, completion) { (reader) throws(LedgerQueryError) in
            do throws(DatabaseError) {
                let answer = try reader.retentionReport()
                return (answer.report, answer.position)
            } catch {
                throw .database(error)
            }
        }
    }

    package func quarantinedFact(
        _ mark: FactMark,
        minPosition: Position?,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<Stamped<QuarantinedFact?>, QueryFailure>) -> Void
    ) {
        read(minPosition, deadline, completion) { (reader) throws(LedgerQueryError) in
            let answer = try StoreLister(reader).quarantinedFact(mark)
            return (answer.fact, answer.position)
        }
    }

    package func verify(
        progress: @escaping @Sendable (VerifyProgress) -> Void,
        completion: @escaping @Sendable (Result<VerifyReport, QueryFailure>) -> Void
    ) -> VerifyRun? {
        database.verify(told: progress) { result in
            completion(
                result.mapError { error in
                    error.code == .cancelled ? .cancelled : .store(error.description)
                }
            )
        }.map(VerifyRun.init)
    }

    /// Runs a query on a reader thread, once the database has stored `minPosition`.
    func read<Value: Sendable>(
        _ minPosition: Position?,
        _ deadline: NIODeadline,
        _ completion: @escaping @Sendable (Result<Stamped<Value>, QueryFailure>) -> Void,
        on pool: ReaderPool? = nil,
        _ question:
            @escaping @Sendable (DatabaseReader) throws(LedgerQueryError) -> (Value, Position)
    ) {
        guard let minPosition else {
            run(deadline, completion, on: pool, question)
            return
        }
        onLoop { [self] loop in
            loop.writeBack.whenStored(minPosition, deadline: deadline) { [self] isStored in
                guard isStored else {
                    let applied = shared.changes.applied
                    completion(.failure(.read(.sessionAhead(applied: applied))))
                    return
                }
                run(deadline, completion, on: pool, question)
            }
        }
    }

    private func run<Value: Sendable>(
        _ deadline: NIODeadline,
        _ completion: @escaping @Sendable (Result<Stamped<Value>, QueryFailure>) -> Void,
        on pool: ReaderPool?,
        _ question:
            @escaping @Sendable (DatabaseReader) throws(LedgerQueryError) -> (Value, Position)
    ) {
        onReader(
            deadline,
            of: pool,
            then: { [shared] reader in
                let begun = NIODeadline.now()
                var stamp = shared.storedStamp()
                do throws(LedgerQueryError) {
                    let (stored, position) = try question(reader)
                    let value = shared.measures.renames.presenting(stored)
                    stamp.position = position
                    completion(.success(Stamped(value: value, stamp: stamp.aged(since: begun))))
                } catch {
                    completion(.failure(QueryFailure(error)))
                }
            },
            orFail: { completion(.failure($0)) }
        )
    }

    /// Calls `body` on a reader thread, or calls `failed` if no reader is available before the deadline.
    ///
    /// The default pool is the one for history and list queries.
    func onReader(
        _ deadline: NIODeadline,
        of pool: ReaderPool? = nil,
        then body: @escaping @Sendable (DatabaseReader) -> Void,
        orFail failed: @escaping @Sendable (QueryFailure) -> Void
    ) {
        guard shared.status().isReady else { return failed(.read(.notReady)) }
        let isQueued = (pool ?? database.queryReaders).run { result in
            switch result {
            case .success where deadline < .now(): failed(.read(.overloaded))
            case .success(let reader): body(reader)
            case .failure(let error) where error.code == .cancelled: failed(.read(.notReady))
            case .failure(let error): failed(.store(error.description))
            }
        }
        if !isQueued { failed(.read(.overloaded)) }
    }
}
