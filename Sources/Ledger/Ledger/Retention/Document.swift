/// What rows of the journal carry whole, whenever it changes.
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

    /// What is open never retires.
    package var isOpen: Bool {
        switch self {
        case .reservation(let reservation): reservation.isOpen
        case .sale: false
        case .transfer(let transfer): transfer.isOpen
        }
    }

    /// Whether no rule finds it any more, if it was last changed at a time.
    package func isRetired(changed time: LogTime, horizon: LogTime) -> Bool {
        !isOpen && time < horizon
    }
}

extension JournalRow.Kind {
    /// What a row does besides moving stock, which decides how the database indexes it.
    package enum Effect {
        case makesDocument
        case changesSale
        case changesTransfer
        case setsItem
        case setsLocation
        case setsOffer
        /// It changes a reservation, a store's records, settings, or only stock.
        case other
    }

    package var effect: Effect {
        switch self {
        case .reserve, .sell, .createTransfer, .reopen: .makesDocument
        case .returnGoods: .changesSale
        case .shipTransfer, .receiveTransfer, .cancelTransfer: .changesTransfer
        case .upsertItem: .setsItem
        case .upsertLocation: .setsLocation
        case .setOffer, .resolveConflict: .setsOffer
        case .receive, .adjust, .extend, .confirm, .fulfill, .release, .markPaid, .markUnavailable,
            .writeOff, .setStockPolicy, .count, .batch, .registerStore, .submitFacts,
            .grantAllotment, .recallAllotment, .revokeAllotment, .returnAllotment, .replayFact,
            .setAccess, .setRetention, .disconnectStore, .expire, .setAsideFact:
            .other
        }
    }
}

extension JournalRow {
    /// The document as the row left it.
    package var carried: Document? {
        if let reservation { return .reservation(reservation) }
        if let transfer { return .transfer(transfer) }
        return (changedSale ?? madeSale).map(Document.sale)
    }

    /// Whether what the row carries begins with it.
    package var makesDocument: Bool { kind.effect == .makesDocument && outcome?.isRefusal == false }

    /// The retired document of which this is the newest row; nil if it has not retired.
    package func retired(by horizon: LogTime) -> Document? {
        guard case .reservation(let last)? = carried, last.isOpen else {
            return carried.flatMap { $0.isRetired(changed: logTime, horizon: horizon) ? $0 : nil }
        }
        // A hold that ends without a row of its own was replaced by another.
        return last.state == .held && last.takenAt < horizon
            ? .reservation(last.releasedWhole()) : nil
    }
}

/// A sale or a closed reservation that travels with a return, in case the ledger has retired it.
///
/// Nodes differ in which old rows they still have, so the rules never look them up. The node that accepts the
/// request does.
package struct DocumentSnapshot: Equatable, Sendable {
    package var document: Document
    /// It has every change until then.
    package var asOf: LogTime

    package init(_ document: Document, asOf: LogTime) {
        self.document = document
        self.asOf = asOf
    }
}

extension Command {
    /// What it brings goods back to.
    package var returnedTo: [Document.Name] {
        switch self {
        case .returnGoods(let command): command.namedDocuments
        case .batch(let batch): batch.commands.flatMap(\.returnedTo)
        case .submitFacts(let command):
            command.facts.flatMap { fact -> [Document.Name] in
                guard case .known(let known) = fact.content else { return [] }
                return known.command.returnedTo
            }
        case .replayFact(let command): command.fact?.command.returnedTo ?? []
        case .upsertItem, .upsertLocation, .setOffer, .receive, .adjust, .sell, .count,
            .markUnavailable, .writeOff, .setStockPolicy, .reserve, .extend, .confirm, .fulfill,
            .release, .markPaid, .createTransfer, .shipTransfer, .receiveTransfer, .cancelTransfer,
            .registerStore, .disconnectStore, .grantAllotment, .recallAllotment, .revokeAllotment,
            .returnAllotment, .resolveConflict, .setAccess, .setRetention:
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
