/// The reason why the ledger refused a command, shared by gRPC, HTTP and the command line.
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
    /// Every level of a count has changed since counting began; the value lists the current levels.
    case countOutdated([LevelView])
    case transferNotFound(TransferID)
    case transferExists(TransferID)
    case transferClosed(TransferID, Transfer.State)
    /// A shipment exceeds the transfer's unshipped units; the list is empty if nothing is left to ship.
    case exceedsRequested([Shortage])
    /// An arrival exceeds the transfer's units in transit; the list is empty if nothing is in transit.
    case exceedsInTransit([Shortage])
    /// A batch had no effect because the command at `index` was refused for this reason.
    indirect case batchRefused(index: Int, Refusal)
    /// No agent has ever been registered for the store.
    case storeNotRegistered(LocationID)
    /// A different agent is registered for the store; an operator can allow a takeover.
    case storeTaken(LocationID, instance: Reference, epoch: UInt32)
    /// The store's chain of facts has forked, so no facts are accepted until an operator allows a takeover.
    case storeFrozen(LocationID)
    /// The agent submitted facts in an epoch that has ended or never existed.
    case epochFenced(LocationID, current: UInt32)
    /// The submitted facts don't follow the last accepted one; `expected` is the first missing sequence number.
    case sequenceGap(LocationID, expected: UInt64)
    /// The submitted chain of facts differs from the accepted one, so the ledger has frozen the store.
    case forked(LocationID, sequence: UInt64)
    /// The command refers to the allotments of an epoch other than the store's current one.
    case staleEpoch(LocationID, current: UInt32)
    /// No conflict with this key is open.
    case conflictNotFound(StoreRecordKey)
    /// The conflict can't be resolved by this decision; its cause must be corrected instead.
    case conflictStands(StoreRecordKey)
    /// No quarantined fact has this epoch, sequence number and hash.
    case factNotFound(FactMark)
    /// The request is invalid, and should have been rejected before the log; `Request.validate()` lists all violations.
    case malformed(FieldViolation)
    /// The code is already in use as a barcode or as the SKU of the item `by`.
    case barcodeTaken(Reference, by: SKU)
    /// A line changes stock by more than the location's quantity bound, and the command doesn't set `really`.
    case quantityUnusual(SKU, LocationID, bound: Int32)
    /// The reservation is still a hold, and has not been confirmed as an order.
    case reservationNotConfirmed(ReservationID)
    /// The order is already marked as paid, with this payment.
    case alreadyPaid(ReservationID, Reference)
    /// The prices that the customer saw are outdated; the list has the current price of each line that differs.
    case priceChanged(ReservationID, [LinePrice])
    /// The order is paid, partly handed over or not yet due, so its deadline can't cancel or decide it.
    case notOverdue(ReservationID)
    /// The refund exceeds the amount that was paid and not yet refunded.
    case exceedsPayment(remaining: Money)
    /// A return with this id has already been booked.
    case returnExists(Reference)
    /// Another order of the shop already has this number.
    case orderNumberTaken(Reference)
    case supplierNotFound(SupplierID)
    /// This other supplier already has the tax id.
    case supplierExists(SupplierID)
    /// No purchase order has this number, or it is for another location.
    case purchaseOrderNotFound(PurchaseOrderID)
    /// The purchase order's state doesn't allow the command.
    case purchaseOrderState(PurchaseOrderID, PurchaseOrder.State)
    /// A delivery of the item exceeds the quantity that the order and its tolerance still allow.
    case exceedsOrdered(SKU, allowed: Quantity, Measure)
    /// The invoice has already been booked, against this order.
    case invoiceExists(InvoiceKey, PurchaseOrderID)
    /// The item is not sold by the piece, and the sender has not opted in to quantities with decimal places.
    case measuredItem(SKU)
    /// The item's unit and decimal places can't change, because it has had stock levels.
    case unitFixed(SKU)
    /// Another change of the order waits for a store.
    case orderWaiting(ReservationID)
    /// The item has no price, and would be sold for nothing.
    case itemNotPriced(SKU)
    /// Another item has the SKU, or had it before it was renamed.
    case skuTaken(SKU, by: SKU)
    /// The journal row with this sequence number is no delivery to the location, or is too old to be corrected.
    case deliveryNotFound(UInt64)
    /// More units would be reversed than the delivery brought, less earlier reversals.
    case exceedsDelivered(SKU, allowed: Quantity, Measure)
    case invoiceNotFound(InvoiceKey)
    /// A ``ChangeUnit`` is refused for this cause, which may lie at one location.
    case unitKept(SKU, UnitObstacle, at: LocationID?)
}

extension Refusal {
    /// The kind of a refusal, without its details.
    ///
    /// Conflicts store the raw value, so a new case must be added last.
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
        case priceChanged
        case notOverdue
        case exceedsPayment
        case returnExists
        case supplierNotFound
        case supplierExists
        case purchaseOrderNotFound
        case purchaseOrderState
        case exceedsOrdered
        case invoiceExists
        case measuredItem
        case unitFixed
        case orderNumberTaken
        case orderWaiting
        case itemNotPriced
        case skuTaken
        case deliveryNotFound
        case exceedsDelivered
        case invoiceNotFound
    }

    /// The kind of the refusal, without its details.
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
        case .priceChanged: .priceChanged
        case .notOverdue: .notOverdue
        case .exceedsPayment: .exceedsPayment
        case .returnExists: .returnExists
        case .orderNumberTaken: .orderNumberTaken
        case .supplierNotFound: .supplierNotFound
        case .supplierExists: .supplierExists
        case .purchaseOrderNotFound: .purchaseOrderNotFound
        case .purchaseOrderState: .purchaseOrderState
        case .exceedsOrdered: .exceedsOrdered
        case .invoiceExists: .invoiceExists
        case .measuredItem: .measuredItem
        case .unitFixed, .unitKept: .unitFixed
        case .orderWaiting: .orderWaiting
        case .itemNotPriced: .itemNotPriced
        case .skuTaken: .skuTaken
        case .deliveryNotFound: .deliveryNotFound
        case .exceedsDelivered: .exceedsDelivered
        case .invoiceNotFound: .invoiceNotFound
        }
    }
}

/// Finds the document that a refusal concerns, so that the refusal appears in that document's history.
extension Refusal {
    /// The id of the sale that the refusal concerns, if any.
    package var sale: SaleID? {
        switch self {
        case .saleNotFound(let id), .saleExists(let id): id
        case .batchRefused(index: _, let refusal): refusal.sale
        default: nil
        }
    }

    /// The id of the transfer that the refusal concerns, if any.
    package var transfer: TransferID? {
        switch self {
        case .transferNotFound(let id), .transferExists(let id), .transferClosed(let id, _): id
        case .batchRefused(index: _, let refusal): refusal.transfer
        default: nil
        }
    }

    /// The id of the reservation that the refusal concerns, if any.
    package var reservation: ReservationID? {
        switch self {
        case .reservationNotFound(let id), .reservationExists(let id),
            .reservationExpired(let id), .reservationClosed(let id, _),
            .maxTTLReached(let id, latest: _), .reservationNotConfirmed(let id),
            .alreadyPaid(let id, _), .priceChanged(let id, _), .notOverdue(let id),
            .orderWaiting(let id):
            id
        case .batchRefused(index: _, let refusal): refusal.reservation
        default: nil
        }
    }
}

extension Refusal {
    /// Returns the refusal with each shortage's measure set, so that its message can show decimal places and units.
    package func measured(by measure: (SKU) -> Measure) -> Refusal {
        func set(_ lines: [Shortage]) -> [Shortage] {
            lines.map { line in
                var line = line
                line.measure = measure(line.sku)
                return line
            }
        }
        return switch self {
        case .insufficientStock(let lines): .insufficientStock(set(lines))
        case .exceedsOpenQuantity(let lines): .exceedsOpenQuantity(set(lines))
        case .exceedsUnavailable(let lines): .exceedsUnavailable(set(lines))
        case .exceedsSoldQuantity(let lines): .exceedsSoldQuantity(set(lines))
        case .exceedsRequested(let lines): .exceedsRequested(set(lines))
        case .exceedsInTransit(let lines): .exceedsInTransit(set(lines))
        case .batchRefused(let index, let refusal):
            .batchRefused(index: index, refusal.measured(by: measure))
        default: self
        }
    }
}
