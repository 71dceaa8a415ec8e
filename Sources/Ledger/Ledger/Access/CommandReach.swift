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

    /// Whether a cashier may send the command to a store's agent: the work at a till, without prices or costs.
    ///
    /// A batch is not allowed, because the agent forwards it, and the cluster's answer may have costs.
    fileprivate var isAllowedForCashiers: Bool {
        switch self {
        case .sell, .returnGoods, .fulfill, .reportMissing, .count, .adjust, .markUnavailable,
            .writeOff, .receivePurchase, .createTransfer, .shipTransfer, .receiveTransfer,
            .upsertItem:
            true
        case .receive(let delivery): delivery.costs.isEmpty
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
        case .cashier:
            return role == .store && command.isAllowedForCashiers ? foreignReach(of: command) : nil
        case .store: return foreignReach(of: command)
        }
    }

    private func foreignReach(of command: Command) -> Set<CommandReach>? {
        // A store may request goods, because a new transfer moves nothing until its source ships it.
        if case .createTransfer(let transfer) = command, locations.contains(transfer.to) {
            return []
        }
        return command.reach?.subtracting(locations.map(CommandReach.location))
    }
}
