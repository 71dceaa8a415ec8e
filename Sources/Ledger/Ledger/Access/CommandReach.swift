/// A location that a command affects, named directly or through a document, for use in authorization.
public enum CommandReach: Hashable, Sendable {
    /// The command affects this location's stock, prices or allotments.
    case location(LocationID)
    /// The command affects every location at which this reservation holds goods.
    case reservation(ReservationID)
    /// The command affects the source location of this transfer.
    case origin(TransferID)
    /// The command affects the destination of this transfer.
    case destination(TransferID)
}

extension Command {
    /// Whether a visitor's cart may send the command.
    ///
    /// Any command that is not listed here is forbidden.
    package var isAllowedForCarts: Bool {
        switch self {
        case .reserve, .extend, .confirm: true
        case .release(let release): !release.force
        case .moveOrder(let move): move.byCustomer
        case .batch(let batch): batch.commands.allSatisfy(\.isAllowedForCarts)
        default: false
        }
    }

    /// Whether a manager may send the command, which excludes access, settings and the work of stores' agents.
    fileprivate var isAllowedForManagers: Bool {
        switch self {
        case .setOpeningCost, .refundOrder, .waiveBalance, .takeBackPayment, .reverseDelivery,
            .correctCost,
            .takeBackInvoice, .renameItem, .changeUnit:
            true
        case .upsertItem, .upsertLocation, .setOffer, .receive, .adjust, .sell, .markUnavailable,
            .writeOff, .setStockPolicy, .returnGoods, .count, .reserve, .extend, .confirm, .fulfill,
            .release, .markPaid, .bookPaidOrder, .eraseRecipients, .createTransfer, .shipTransfer,
            .receiveTransfer, .cancelTransfer, .resolveConflict, .recallAllotment, .setSupplier,
            .createPurchaseOrder, .updatePurchaseOrder, .receivePurchase, .bookInvoice,
            .setReorderPoints, .moveOrder, .decideOrder, .reportMissing:
            true
        case .batch(let batch): batch.commands.allSatisfy(\.isAllowedForManagers)
        default: false
        }
    }
}

extension AccessGrant {
    /// Returns the resources that must still be checked before the command may run, or nil if the role forbids it.
    ///
    /// The caller must verify that each returned resource is at one of the grant's ``locations``.
    public func reachToCheck(of command: Command) -> Set<CommandReach>? {
        switch namedRole {
        case .admin: return []
        case .manager: return command.isAllowedForManagers ? [] : nil
        case .channel: return command.isAllowedForCarts ? [] : nil
        case .operator, .reader: return nil
        case .store:
            let own = Set(locations.map(CommandReach.location))
            return command.reach?.subtracting(own)
        }
    }
}
