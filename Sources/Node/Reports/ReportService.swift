import Glibc
package import Ledger
package import LedgerDatabase
import LedgerQueries
package import NodeInterface
package import SQLiteSupport
import Synchronization

/// Answers reports on one low-priority thread, from a file that it fills from the journal.
///
/// Unless `isEager` is set, the first report creates the file, so a node that nobody asks does no work for reports.
///
/// Proof for `@unchecked Sendable`: `database` is used only in jobs of `readers`, which has a single thread.
package final class ReportService: @unchecked Sendable {
    private let path: String
    private let readers: ReaderPool
    /// How long one job reads the journal, which bounds the wait of the next job while the file is being built.
    private let slice: Duration
    /// How long a report waits for the rest of the journal to be read.
    private let timeout: Duration
    private let isEager: Bool
    private let onDamage: @Sendable (DatabaseError) -> Void
    private let checksums = ChecksumVFS()
    private let isCatchingUp = Atomic(false)
    private let latestSamples = Mutex<[NodeMetrics.Sample]>([])
    private var database: ReportDatabase?

    /// Creates the service for the file at `path`; `readers` must have exactly one thread.
    package init(
        path: String,
        readers: ReaderPool,
        isEager: Bool = false,
        slice: Duration = .seconds(1),
        timeout: Duration = .seconds(3),
        onDamage: @escaping @Sendable (DatabaseError) -> Void = { _ in }
    ) {
        self.path = path
        self.readers = readers
        self.isEager = isEager
        self.slice = slice
        self.timeout = timeout
        self.onDamage = onDamage
    }

    /// Reads the journal's new rows and computes a report.
    ///
    /// No report is partial: if the rows can't be read in time, this throws ``QueryFailure/summing(percent:)``, and
    /// reading continues in the background.
    package func report<Value: Sendable>(
        _ query: ReportQuery,
        _ compute: @escaping @Sendable (ReportReader) throws(DatabaseError) -> Value
    ) async throws(QueryFailure) -> Report<Value> {
        let end = ContinuousClock.now + timeout
        while true {
            do { return try await reportAfterSlice(query, compute) } catch {
                guard case .summing = error, .now < end, !Task.isCancelled else { throw error }
            }
        }
    }

    private func reportAfterSlice<Value: Sendable>(
        _ query: ReportQuery,
        _ compute: @escaping @Sendable (ReportReader) throws(DatabaseError) -> Value
    ) async throws(QueryFailure) -> Report<Value> {
        let deadline = ContinuousClock.now + slice
        let result = try await run { [self] (ledger) throws(DatabaseError) in
            try withDatabase {
                (database) throws(DatabaseError) -> Result<Report<Value>, QueryFailure> in
                let stores = try StoreDirectory(ledger)
                var item: ItemKey?
                if let sku = query.sku { item = try ledger.itemKey(sku) }
                var reader: ReportReader
                do throws(QueryFailure) {
                    reader = try ReportReader(query, item: item, stores, database, ledger)
                } catch {
                    return .failure(error)
                }
                var writer = try ReportWriter(database, ledger, stores)
                let progress = try writer.advance(until: deadline)
                guard progress.isCurrent else {
                    catchUp()
                    return .failure(.summing(percent: progress.percent))
                }
                reader.groups = try ledger.snapshot { (ledger) throws(DatabaseError) in
                    try ItemGroups(query.itemGrouping, ledger)
                }
                let value: Value
                do throws(DatabaseError) { value = try compute(reader) } catch {
                    // A report about dropped history is refused, and is no reason to rebuild the file.
                    guard error.code == .notKept else { throw error }
                    return .failure(QueryFailure(reading: error))
                }
                return .success(
                    Report(
                        value: value,
                        period: reader.period,
                        waitingFor: reader.lateStores,
                        progress: progress,
                        groups: reader.groups,
                        previous: try reader.previous(compute)
                    )
                )
            }
        }
        return try result.get()
    }

    /// Looks up the items, locations and prices of some rows of a ranking.
    package func labels(
        of keys: [LevelKey],
        in groups: ItemGroups = ItemGroups()
    ) async throws(QueryFailure) -> [RowLabel] {
        try await run { (ledger) throws(DatabaseError) in
            try ledger.snapshot { (ledger) throws(DatabaseError) in
                try keys.map { (key) throws(DatabaseError) in
                    guard let item = try ledger.item(key.item) else {
                        throw DatabaseError(.corrupt, "a report names an item that doesn't exist")
                    }
                    return RowLabel(
                        item: groups.subject(key.item, item),
                        location: try ledger.location(key.location),
                        price: try ledger.price(at: key)
                    )
                }
            }
        }
    }

    /// The stores' accuracy, as of the last time that ``catchUp()`` reached the journal's end.
    package var samples: [NodeMetrics.Sample] { latestSamples.withLock { $0 } }

    /// Reads the journal's new rows in the background, if the file exists or the service is eager.
    package func catchUp() {
        guard isEager || access(path, F_OK) == 0,
            !isCatchingUp.exchange(true, ordering: .sequentiallyConsistent)
        else { return }
        let isQueued = readers.run { [self] reader in
            isCatchingUp.store(false, ordering: .sequentiallyConsistent)
            // The next report meets the same error, and has a caller to return it to.
            let progress = try? withDatabase { (database) throws(DatabaseError) in
                let ledger = try reader.get()
                let stores = try StoreDirectory(ledger)
                var writer = try ReportWriter(database, ledger, stores)
                let progress = try writer.advance(until: .now + slice)
                let query = ReportQuery(now: try ledger.header().ledger.logTime)
                if progress.isCurrent,
                    let reader = try? ReportReader(query, item: nil, stores, database, ledger)
                {
                    let samples = try reader.accuracySamples()
                    latestSamples.withLock { $0 = samples }
                }
                return progress
            }
            if progress?.isCurrent == false { catchUp() }
        }
        if !isQueued { isCatchingUp.store(false, ordering: .sequentiallyConsistent) }
    }

    /// Runs `body` on the file, and once more on an empty file if the first is damaged or doesn't fit the journal.
    private func withDatabase<Value>(
        _ body: (ReportDatabase) throws(DatabaseError) -> Value
    ) throws(DatabaseError) -> Value {
        do throws(DatabaseError) {
            return try body(openDatabase())
        } catch {
            guard error.isDamage || error.code == .notKept else { throw error }
        }
        if let damage = checksums.damage { onDamage(damage) }
        database = nil
        ReportDatabase.remove(path: path)
        return try body(openDatabase())
    }

    private func openDatabase() throws(DatabaseError) -> ReportDatabase {
        if let database, access(path, F_OK) == 0 { return database }
        database = nil
        // A write-ahead log that has lost its database must not be applied to a new one.
        if access(path, F_OK) != 0 { ReportDatabase.remove(path: path) }
        let opened = try ReportDatabase(path: path, checksums)
        database = opened
        return opened
    }

    func run<Value: Sendable>(
        _ job: @escaping @Sendable (DatabaseReader) throws(DatabaseError) -> Value
    ) async throws(QueryFailure) -> Value {
        let result: Result<Value, QueryFailure> = await withCheckedContinuation { continuation in
            let isQueued = readers.run { reader in
                do throws(DatabaseError) {
                    continuation.resume(returning: .success(try job(reader.get())))
                } catch {
                    continuation.resume(returning: .failure(QueryFailure(reading: error)))
                }
            }
            if !isQueued { continuation.resume(returning: .failure(.read(.overloaded))) }
        }
        return try result.get()
    }
}

extension QueryFailure {
    /// Creates the failure for a reader's error, which is `.cancelled` while a snapshot replaces the database.
    package init(reading error: DatabaseError) {
        self = error.code == .cancelled ? .read(.notReady) : QueryFailure(.database(error))
    }
}
