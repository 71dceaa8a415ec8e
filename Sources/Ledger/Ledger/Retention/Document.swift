/// A reservation, sale or transfer; each journal row that changes a document contains the whole document.
package enum Document: Equatable, Sendable {
    case reservation(Reservation)
    case sale(Sale)
    case transfer(Transfer)

    package enum Name: Hashable, Sendable {
        case reservation(ReservationID)
        case sale(SaleID)
        case transfer(TransferID)
    }

    package var name: Name {
        switch self {
        case .reservation(let reservation): .reservation(reservation.id)
        case .sale(let sale): .sale(sale.id)
        case .transfer(let transfer): .transfer(transfer.id)
        }
    }

    package var version: UInt64 {
        switch self {
        case .reservation(let reservation): reservation.version
        case .sale(let sale): sale.version
        case .transfer(let transfer): transfer.version
        }
    }

    /// Whether the document is still in progress or has money to settle, which keeps it from being retired.
    package var isOpen: Bool {
        switch self {
        case .reservation(let reservation): reservation.isOpen || reservation.isUnsettled
        case .sale: false
        case .transfer(let transfer): transfer.isOpen
        }
    }

    /// Whether the document is retired: it is closed, and its last change, at `time`, is before the horizon.
    package func isRetired(changed time: LogTime, horizon: LogTime) -> Bool {
        !isOpen && time < horizon
    }
}

extension JournalRow.Kind {
    /// The effect of a journal row besides moving stock, which decides how the database indexes the row.
    package enum Effect {
        case makesDocument
        case changesSale
        case changesTransfer
        case setsItem
        case setsLocation
        case setsOffer
        /// The row changes a reservation, a store's records, settings, or only stock.
        case other
    }

    /// Whether an accepted command of this kind creates a reservation.
    package var makesReservation: Bool { self == .reserve || self == .bookPaidOrder }

    package var effect: Effect {
        switch self {
        case .reserve, .bookPaidOrder, .sell, .createTransfer, .reopen: .makesDocument
        case .setOpeningCost, .refundOrder, .waiveBalance, .takeBackPayment, .reviseOrder,
            .reverseDelivery, .correctCost,
            .takeBackInvoice:
            .other
        case .returnGoods: .changesSale
        case .shipTransfer, .receiveTransfer, .cancelTransfer: .changesTransfer
        case .upsertItem, .renameItem, .changeUnit: .setsItem
        case .upsertLocation: .setsLocation
        case .setOffer, .resolveConflict: .setsOffer
        case .receive, .adjust, .extend, .confirm, .fulfill, .release, .markPaid, .markUnavailable,
            .writeOff, .setStockPolicy, .count, .batch, .registerStore, .submitFacts,
            .grantAllotment, .recallAllotment, .revokeAllotment, .returnAllotment, .replayFact,
            .setAccess, .setRetention, .disconnectStore, .expire, .setAsideFact, .setOrderPolicy,
            .setSettings, .moveOrder, .decideOrder, .reportMissing,
            .eraseRecipients, .setSupplier, .createPurchaseOrder, .updatePurchaseOrder,
            .receivePurchase, .bookInvoice, .setReorderPoints:
            .other
        }
    }
}

extension JournalRow {
    /// The reservation, sale or transfer that the row contains, in its state after the row.
    package var carried: Document? {
        if let reservation { return .reservation(reservation) }
        if let transfer { return .transfer(transfer) }
        return (changedSale ?? madeSale).map(Document.sale)
    }

    /// Whether the row creates or reopens the document that it contains.
    package var makesDocument: Bool { kind.effect == .makesDocument && outcome?.isRefusal == false }

    /// Returns the row's document if it is retired, assuming that this is the document's newest row.
    package func retired(by horizon: LogTime) -> Document? {
        guard case .reservation(let last)? = carried, last.isOpen else {
            return carried.flatMap { $0.isRetired(changed: logTime, horizon: horizon) ? $0 : nil }
        }
        // A hold that is this old and has no closing row was replaced by another hold, which released it.
        return last.state == .held && last.takenAt < horizon
            ? .reservation(last.releasedWhole()) : nil
    }
}

/// A copy of a sale or a closed reservation that is attached to a return, in case the original is retired.
///
/// Nodes differ in which old rows they still have, so the rules never look up retired documents. The node that receives
/// the request does that instead.
package struct DocumentSnapshot: Equatable, Sendable {
    package var document: Document
    /// The time up to which the copy includes every change of the document.
    package var asOf: LogTime

    package init(_ document: Document, asOf: LogTime) {
        self.document = document
        self.asOf = asOf
    }
}

extension Command {
    /// The sales and reservations that the command must find even if they are retired.
    ///
    /// They are the documents to which it returns goods, and the orders that must not be booked or paid twice.
    package var returnedTo: [Document.Name] {
        switch self {
        case .returnGoods(let command): command.namedDocuments
        case .markPaid(let command): command.namedDocuments
        case .refundOrder, .waiveBalance, .takeBackPayment: namedDocuments
        case .setOpeningCost, .reverseDelivery, .correctCost, .takeBackInvoice, .renameItem,
            .changeUnit:
            []
        case .bookPaidOrder(let command):
            ReservationID(command.reservation.text).map { [.reservation($0)] } ?? []
        case .batch(let batch): batch.commands.flatMap(\.returnedTo)
        case .submitFacts(let command):
            command.facts.flatMap { fact -> [Document.Name] in
                guard case .known(let known) = fact.content else { return [] }
                return known.command.returnedTo
            }
        case .replayFact(let command): command.fact?.command.returnedTo ?? []
        case .upsertItem, .upsertLocation, .setOffer, .receive, .adjust, .sell, .count,
            .markUnavailable, .writeOff, .setStockPolicy, .reserve, .extend, .confirm, .fulfill,
            .release, .createTransfer, .shipTransfer, .receiveTransfer, .cancelTransfer,
            .registerStore, .disconnectStore, .grantAllotment, .recallAllotment, .revokeAllotment,
            .returnAllotment, .resolveConflict, .setAccess, .setRetention, .setOrderPolicy,
            .setSettings, .moveOrder, .decideOrder, .reportMissing,
            .eraseRecipients, .setSupplier, .createPurchaseOrder, .updatePurchaseOrder,
            .receivePurchase, .bookInvoice, .setReorderPoints:
            []
        }
    }
}

extension LedgerRows {
    package mutating func document(_ name: Document.Name) throws(Failure) -> Document? {
        switch name {
        case .reservation(let id): try reservation(id).map(Document.reservation)
        case .sale(let id): try sale(id).map(Document.sale)
        case .transfer(let id): try transfer(id).map(Document.transfer)
        }
    }
}
