/// Why the ledger said no: one vocabulary for gRPC, HTTP and the command line.
public enum Refusal: Equatable, Sendable {
    case insufficientStock([Shortage])
    case itemNotFound(SKU)
    case itemArchived(SKU)
    case locationNotFound(LocationID)
    case locationClosed(LocationID)
    case reservationNotFound(ReservationID)
    case reservationExists(ReservationID)
    case reservationExpired(ReservationID)
    case reservationClosed(ReservationID, Reservation.State)
    case maxTTLReached(ReservationID, latest: LogTime)
    case holdQuotaExceeded(Owner, limit: Int)
    case exceedsOpenQuantity([Shortage])
    case versionMismatch(current: UInt64)
    case reasonRequired
    case quantityOverflow(SKU, LocationID)
    case stockRemains(SKU?, LocationID?)
    case idempotencyKeyReused(RequestID)
    case exceedsUnavailable([Shortage])
    case saleNotFound(SaleID)
    case saleExists(SaleID)
    case exceedsSoldQuantity([Shortage])
    /// Every line of a count was made against another version; the levels as they are.
    case countOutdated([LevelView])
    case transferNotFound(TransferID)
    case transferExists(TransferID)
    case transferClosed(TransferID, Transfer.State)
    /// More than is still to be shipped; no lines when nothing is.
    case exceedsRequested([Shortage])
    /// More than is on its way; no lines when nothing is.
    case exceedsInTransit([Shortage])
    /// The first command of a batch that was refused, and why; nothing of the batch was done.
    indirect case batchRefused(index: Int, Refusal)
    /// No agent was ever registered there.
    case storeNotRegistered(LocationID)
    /// Another agent holds the store; an operator can let this one take over.
    case storeTaken(LocationID, instance: Reference, epoch: UInt32)
    /// Its chain forked; nothing is taken in until an operator lets an agent take over.
    case storeFrozen(LocationID)
    /// The agent speaks in an epoch that is over; or that never was.
    case epochFenced(LocationID, current: UInt32)
    /// Facts before the first one that was sent are missing.
    case sequenceGap(LocationID, expected: UInt64)
    /// The chain that was sent is another than the one that was taken in: the store is frozen now.
    case forked(LocationID, sequence: UInt64)
    /// Rights of another epoch than the current one.
    case staleEpoch(LocationID, current: UInt32)
    /// No such conflict is open.
    case conflictNotFound(StoreRecordKey)
    /// It ends when what is wrong is put right, and not by anybody's word.
    case conflictStands(StoreRecordKey)
    /// No such fact was put aside.
    case factNotFound(FactMark)
    /// Not a command that the edge would have let into the log; `Request.validate()` names all of it.
    case malformed(FieldViolation)
    /// Another item has that code, or has it for its SKU.
    case barcodeTaken(Reference, by: SKU)
    /// A line changes stock by more than the location's bound, and doesn't say that it is meant.
    case quantityUnusual(SKU, LocationID, bound: Int32)
    /// The reservation is still a hold, and so not yet an order.
    case reservationNotConfirmed(ReservationID)
    /// The order is already marked as paid, with this payment.
    case alreadyPaid(ReservationID, Reference)
}

extension Refusal {
    /// A refusal without its details; conflicts keep its number, so a new one comes last.
    public enum Reason: Int, CaseIterable, Sendable {
        case insufficientStock
        case itemNotFound
        case itemArchived
        case locationNotFound
        case locationClosed
        case reservationNotFound
        case reservationExists
        case reservationExpired
        case reservationClosed
        case maxTTLReached
        case holdQuotaExceeded
        case exceedsOpenQuantity
        case versionMismatch
        case reasonRequired
        case quantityOverflow
        case stockRemains
        case idempotencyKeyReused
        case exceedsUnavailable
        case saleNotFound
        case saleExists
        case exceedsSoldQuantity
        case countOutdated
        case transferNotFound
        case transferExists
        case transferClosed
        case exceedsRequested
        case exceedsInTransit
        case batchRefused
        case malformed
        case storeNotRegistered
        case storeTaken
        case storeFrozen
        case epochFenced
        case sequenceGap
        case forked
        case staleEpoch
        case conflictNotFound
        case conflictStands
        case factNotFound
        case barcodeTaken
        case quantityUnusual
        case reservationNotConfirmed
        case alreadyPaid
    }

    /// Why, without the details.
    public var reason: Reason {
        switch self {
        case .insufficientStock: .insufficientStock
        case .itemNotFound: .itemNotFound
        case .itemArchived: .itemArchived
        case .locationNotFound: .locationNotFound
        case .locationClosed: .locationClosed
        case .reservationNotFound: .reservationNotFound
        case .reservationExists: .reservationExists
        case .reservationExpired: .reservationExpired
        case .reservationClosed: .reservationClosed
        case .maxTTLReached: .maxTTLReached
        case .holdQuotaExceeded: .holdQuotaExceeded
        case .exceedsOpenQuantity: .exceedsOpenQuantity
        case .versionMismatch: .versionMismatch
        case .reasonRequired: .reasonRequired
        case .quantityOverflow: .quantityOverflow
        case .stockRemains: .stockRemains
        case .idempotencyKeyReused: .idempotencyKeyReused
        case .exceedsUnavailable: .exceedsUnavailable
        case .saleNotFound: .saleNotFound
        case .saleExists: .saleExists
        case .exceedsSoldQuantity: .exceedsSoldQuantity
        case .countOutdated: .countOutdated
        case .transferNotFound: .transferNotFound
        case .transferExists: .transferExists
        case .transferClosed: .transferClosed
        case .exceedsRequested: .exceedsRequested
        case .exceedsInTransit: .exceedsInTransit
        case .batchRefused: .batchRefused
        case .malformed: .malformed
        case .storeNotRegistered: .storeNotRegistered
        case .storeTaken: .storeTaken
        case .storeFrozen: .storeFrozen
        case .epochFenced: .epochFenced
        case .sequenceGap: .sequenceGap
        case .forked: .forked
        case .staleEpoch: .staleEpoch
        case .conflictNotFound: .conflictNotFound
        case .conflictStands: .conflictStands
        case .factNotFound: .factNotFound
        case .barcodeTaken: .barcodeTaken
        case .quantityUnusual: .quantityUnusual
        case .reservationNotConfirmed: .reservationNotConfirmed
        case .alreadyPaid: .alreadyPaid
        }
    }
}

/// By these the history of a document finds its refusals.
extension Refusal {
    /// The sale that it is about.
    package var sale: SaleID? {
        switch self {
        case .saleNotFound(let id), .saleExists(let id): id
        case .batchRefused(index: _, let refusal): refusal.sale
        default: nil
        }
    }

    /// The transfer that it is about.
    package var transfer: TransferID? {
        switch self {
        case .transferNotFound(let id), .transferExists(let id), .transferClosed(let id, _): id
        case .batchRefused(index: _, let refusal): refusal.transfer
        default: nil
        }
    }

    /// The reservation that it is about.
    package var reservation: ReservationID? {
        switch self {
        case .reservationNotFound(let id), .reservationExists(let id),
            .reservationExpired(let id), .reservationClosed(let id, _),
            .maxTTLReached(let id, latest: _), .reservationNotConfirmed(let id),
            .alreadyPaid(let id, _):
            id
        case .batchRefused(index: _, let refusal): refusal.reservation
        default: nil
        }
    }
}
