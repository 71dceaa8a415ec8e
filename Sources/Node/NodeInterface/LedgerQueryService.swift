package import Ledger
package import LedgerDatabase
package import LedgerQueries
package import LedgerVerify
package import NIOCore
import SQLiteSupport

/// The reason why a ``LedgerQueryService`` could not answer a query.
package enum QueryFailure: Error, Equatable, Sendable {
    /// The node can't serve the read at the moment; a retry or another node may succeed.
    case read(ReadFailure)
    /// A field of the query is invalid.
    case malformed(field: String, reason: String)
    case itemNotFound(SKU)
    case locationNotFound(LocationID)
    /// The query names a position that this node hasn't reached.
    case ahead(applied: Position)
    /// The node no longer has the requested history, changes or digest.
    case notKept(String)
    /// The node has read only a part of its journal for reports, and goes on; a retry will succeed.
    case summing(percent: Int)
    /// The database couldn't be read; the node's log output has details.
    case store(String)
    /// The caller cancelled the query, or the node is stopping.
    case cancelled
}

/// The point in the journal after which a subscriber wants changes.
package enum ChangeCursor: Equatable, Sendable {
    /// After all changes up to this log position, which means the same on every node.
    case position(Position)
    /// After the journal row with this sequence number, which means the same on every node.
    case sequence(UInt64)
}

/// Changes in the order in which they were applied.
package struct ChangeBatch: Sendable {
    package var changes: [SharedChange]
    /// The sequence number from which to continue; every change up to it has been delivered.
    package var next: UInt64
    /// The same point as `next`, expressed as a log position.
    package var position: Position
    /// The node's applied position at the time of the request.
    package var applied: Position

    package init(changes: [SharedChange], next: UInt64, position: Position, applied: Position) {
        self.changes = changes
        self.next = next
        self.position = position
        self.applied = applied
    }
}

/// A handle on a running verification.
package struct VerifyRun: Sendable {
    private let verification: BackgroundVerification

    package init(_ verification: BackgroundVerification) { self.verification = verification }

    /// Stops the verification soon, after which it completes with `.cancelled`.
    package func cancel() { verification.cancel() }
}

/// The queries that a node answers from its database: history, whole tables, and the stream of changes.
///
/// Every method may be called from any thread, and none runs on the node's event loop. A result may lag by one
/// database transaction, as its stamp says; only changes are current to the last applied entry. Completions run on
/// any thread and must not block.
///
/// Orders have their recipient's text unless it was erased, so a service must hide what its caller may not see.
package protocol LedgerQueryService: AnyObject, Sendable {
    /// Reads a page of history that includes everything up to `minPosition`.
    func history(
        _ query: HistoryQuery,
        minPosition: Position?,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<Stamped<HistoryPage>, QueryFailure>) -> Void
    )

    /// Reads an item's stock level at a past moment, at one location or at all of them.
    func levels(
        _ sku: SKU,
        at location: LocationID?,
        asOf moment: AsOf,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<Stamped<LevelsAsOf>, QueryFailure>) -> Void
    )

    /// Reads a page of the items that match words in their title or a prefix of their SKU.
    func searchItems(
        _ query: ItemSearch,
        minPosition: Position?,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<Stamped<ItemPage>, QueryFailure>) -> Void
    )

    /// Reads a page of one of the ledger's tables.
    func list(
        _ table: LedgerTable,
        pageSize: Int,
        pageToken: String?,
        minPosition: Position?,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<Stamped<LedgerTablePage>, QueryFailure>) -> Void
    )

    /// Reads a page of one of the tables about stores and their agents.
    func list(
        _ table: StoreTable,
        pageSize: Int,
        pageToken: String?,
        minPosition: Position?,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<Stamped<StoreList>, QueryFailure>) -> Void
    )

    /// Reads a summary of all stores.
    func storeSummary(
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<Stamped<StoreSummary>, QueryFailure>) -> Void
    )

    /// Reads the retention period and the state of this node's volumes.
    func retention(
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<Stamped<RetentionReport>, QueryFailure>) -> Void
    )

    /// Reads a chunk of a volume's file; the result is empty at the end, and nil if this node lacks the volume.
    func readVolume(
        _ volume: Volume,
        at offset: Int,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<[UInt8]?, QueryFailure>) -> Void
    )

    /// Reads a quarantined fact; the value is nil if there is no such fact.
    func quarantinedFact(
        _ mark: FactMark,
        minPosition: Position?,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<Stamped<QuarantinedFact?>, QueryFailure>) -> Void
    )

    /// Finds a sale or order by its sale id, reservation id, order number or receipt number; nil if there is none.
    func findSale(
        _ number: String,
        consistency: Consistency,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<Stamped<FoundSale?>, QueryFailure>) -> Void
    )

    /// Finds an order by its reservation id or its number; nil if there is none.
    func findOrder(
        _ number: String,
        consistency: Consistency,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<Stamped<Reservation?>, QueryFailure>) -> Void
    )

    /// Reads a customer's orders with their recipients, oldest first, including all acknowledged writes.
    func orders(
        of customer: CustomerKey,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<Stamped<[Reservation]>, QueryFailure>) -> Void
    )

    /// Reads which of a customer's orders still have a recipient, including all acknowledged writes.
    func orderIDs(
        of customer: CustomerKey,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<Stamped<[ReservationID]>, QueryFailure>) -> Void
    )

    /// Long-polls for the applied changes after a cursor: about `limit` rows (1 to 5,000), or fewer if they are large.
    ///
    /// With a `location`, only the changes that its agent needs are returned. The rows of one entry are never split
    /// between batches. If nothing changes before `timeout`, the batch is empty.
    func changes(
        after cursor: ChangeCursor,
        of location: LocationID?,
        limit: Int,
        timeout: TimeAmount,
        completion: @escaping @Sendable (Result<ChangeBatch, QueryFailure>) -> Void
    )

    /// Checks every invariant of this node's ledger as of one position, while the node keeps serving.
    ///
    /// This takes minutes on a large ledger. If a verification is already running, or the database is unavailable, the
    /// method returns nil and never calls `completion`.
    func verify(
        progress: @escaping @Sendable (VerifyProgress) -> Void,
        completion: @escaping @Sendable (Result<VerifyReport, QueryFailure>) -> Void
    ) -> VerifyRun?

    /// Starts streaming a backup, a snapshot of this node's database that satisfies `consistency`.
    ///
    /// Chunks are sent only on request, through `BackupRun.next`. The description and failures arrive unrequested, such
    /// as `.read(.overloaded)` while another backup runs. The backup counts as running until the returned object is
    /// released.
    func backup(
        _ consistency: Consistency,
        deadline: NIODeadline,
        report: @escaping @Sendable (BackupEvent) -> Void
    ) -> any BackupRun
}

extension LedgerQueryService {
    /// The default misses an order whose number is also the id of a sale.
    package func findOrder(
        _ number: String,
        consistency: Consistency,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<Stamped<Reservation?>, QueryFailure>) -> Void
    ) {
        findSale(number, consistency: consistency, deadline: deadline) { result in
            completion(result.map { Stamped(value: $0.value?.order, stamp: $0.stamp) })
        }
    }

    package func findSale(
        _ number: String,
        _ consistency: Consistency,
        _ deadline: NIODeadline
    ) async -> Result<Stamped<FoundSale?>, QueryFailure> {
        await withCheckedContinuation { continuation in
            findSale(number, consistency: consistency, deadline: deadline) {
                continuation.resume(returning: $0)
            }
        }
    }
}

extension QueryFailure {
    package init(_ error: LedgerQueryError) {
        switch error {
        case .malformed(let field, let reason): self = .malformed(field: field, reason: reason)
        case .itemNotFound(let sku): self = .itemNotFound(sku)
        case .locationNotFound(let id): self = .locationNotFound(id)
        case .ahead(let stored): self = .ahead(applied: stored)
        case .database(let error) where error.code == .volumeMissing:
            self = .read(.volumeMissing(error.message))
        case .database(let error) where error.code == .notKept: self = .notKept(error.message)
        case .database(let error) where error.code == .tooLarge:
            self = .malformed(field: "location", reason: error.message)
        case .database(let error): self = .store(error.description)
        }
    }
}
