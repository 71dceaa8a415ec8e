package import Ledger
package import LedgerDatabase
package import LedgerQueries
package import LedgerVerify
package import NIOCore
import SQLiteSupport

/// The reason why a ``LedgerQueryService`` could not answer a query.
package enum QueryFailure: Error, Equatable, Sendable {
    /// Not now, or not here.
    case read(ReadFailure)
    /// The question can't be understood.
    case malformed(field: String, reason: String)
    case itemNotFound(SKU)
    case locationNotFound(LocationID)
    /// Asked about a position that this node has not reached.
    case ahead(applied: Position)
    /// Asked about a time whose rows were dropped, or for changes or a digest that the node doesn't have any more.
    case notKept(String)
    /// The database could not be read: the node's log says more.
    case store(String)
    /// Whoever asked, or the node's end, has put an end to it.
    case cancelled
}

/// From where changes are wanted.
package enum ChangeCursor: Equatable, Sendable {
    /// Behind everything up to a position, the same on every node.
    case position(Position)
    /// Behind a row of the journal, the same on every node too.
    case sequence(UInt64)
}

/// Changes in the order in which they were applied.
package struct ChangeBatch: Sendable {
    package var changes: [SharedChange]
    /// The cursor to go on with: everything up to it has been told.
    package var next: UInt64
    /// The same cursor as a position.
    package var position: Position
    /// What was applied on the node when it was asked.
    package var applied: Position

    package init(changes: [SharedChange], next: UInt64, position: Position, applied: Position) {
        self.changes = changes
        self.next = next
        self.position = position
        self.applied = applied
    }
}

/// A verification under way.
package struct VerifyRun: Sendable {
    private let verification: BackgroundVerification

    package init(_ verification: BackgroundVerification) { self.verification = verification }

    /// Ends it soon; it completes with `.cancelled`.
    package func cancel() { verification.cancel() }
}

/// The queries that a node answers from its database: history, whole tables, and the stream of changes.
///
/// Every method may be called from any thread, and none runs on the node's event loop. A result may lag by one
/// database transaction, as its stamp says; only changes are current to the last applied entry. Completions run on
/// any thread and must not block.
package protocol LedgerQueryService: AnyObject, Sendable {
    /// A page of history that includes everything up to `minPosition`.
    func history(
        _ query: HistoryQuery,
        minPosition: Position?,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<Stamped<HistoryPage>, QueryFailure>) -> Void
    )

    /// An item's level at a location, or all its levels, as they were.
    func levels(
        _ sku: SKU,
        at location: LocationID?,
        asOf moment: AsOf,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<Stamped<LevelsAsOf>, QueryFailure>) -> Void
    )

    /// A page of items by words of their titles and the beginnings of their SKUs.
    func searchItems(
        _ query: ItemSearch,
        minPosition: Position?,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<Stamped<ItemPage>, QueryFailure>) -> Void
    )

    /// A page of a whole table.
    func list(
        _ table: LedgerTable,
        pageSize: Int,
        pageToken: String?,
        minPosition: Position?,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<Stamped<LedgerTablePage>, QueryFailure>) -> Void
    )

    /// A page of what is known of stores and their agents.
    func list(
        _ table: StoreTable,
        pageSize: Int,
        pageToken: String?,
        minPosition: Position?,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<Stamped<StoreList>, QueryFailure>) -> Void
    )

    /// What is known of all stores together.
    func storeSummary(
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<Stamped<StoreSummary>, QueryFailure>) -> Void
    )

    /// How long rows stay in the database, and how it stands with this node's volumes.
    func retention(
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<Stamped<RetentionReport>, QueryFailure>) -> Void
    )

    /// Reads a volume's file from an offset: empty at its end, and nil if this node lacks the volume.
    func readVolume(
        _ volume: Volume,
        at offset: Int,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<[UInt8]?, QueryFailure>) -> Void
    )

    /// A fact that is put aside; nil when there is none.
    func quarantinedFact(
        _ mark: FactMark,
        minPosition: Position?,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result<Stamped<QuarantinedFact?>, QueryFailure>) -> Void
    )

    /// Applied changes behind a cursor, in order, about `limit` (1 to 5,000) rows of them, or fewer long ones.
    ///
    /// With a location only those that its agent has to know of. All rows of an entry come together. While there
    /// is none the answer waits for the first, and comes without any when `timeout` is over.
    func changes(
        after cursor: ChangeCursor,
        of location: LocationID?,
        limit: Int,
        timeout: TimeAmount,
        completion: @escaping @Sendable (Result<ChangeBatch, QueryFailure>) -> Void
    )

    /// Checks every invariant of this node's ledger, as of one position, while the node goes on.
    ///
    /// It takes minutes on a big ledger. Nil, and no call, when one is under way already, or when the
    /// node has no database now.
    func verify(
        progress: @escaping @Sendable (VerifyProgress) -> Void,
        completion: @escaping @Sendable (Result<VerifyReport, QueryFailure>) -> Void
    ) -> VerifyRun?

    /// Takes a backup out of this node: a copy of its database that includes everything acknowledged before.
    ///
    /// Nothing comes that wasn't asked for by the run's `next`, but the description and a failure, such as
    /// `.read(.overloaded)` while another backup is under way. It lasts as long as the run is referred to.
    func backup(
        _ consistency: Consistency,
        deadline: NIODeadline,
        report: @escaping @Sendable (BackupEvent) -> Void
    ) -> any BackupRun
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
        case .database(let error): self = .store(error.description)
        }
    }
}
