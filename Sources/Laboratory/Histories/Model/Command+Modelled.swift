import Ledger

extension Command {
    /// Whether the search's model knows what this command does.
    ///
    /// A history with any other command is verified by the other checks only. The search reports it as undecided, so
    /// that it never passes a history that it hasn't fully examined.
    var isModelled: Bool {
        switch self {
        case .upsertItem(let command): command.fields.isEmpty && command.unit.isEmpty
        case .upsertLocation(let command): command.fields.isEmpty
        case .sell(let command): command.sale == nil
        case .reserve(let command):
            command.unplaced.isEmpty && command.placement == .whole && !command.online
                && !command.mayRequest
        case .confirm(let command):
            command.recipient == nil && command.expectedPrices.isEmpty && command.lineTotals.isEmpty
                && command.shipping == nil && command.discount == nil
        case .fulfill(let command): !command.releasesRest
        case .release(let command): !command.ifOverdue
        case .receive, .adjust, .extend: true
        case .markUnavailable, .writeOff, .setStockPolicy, .returnGoods, .count, .createTransfer,
            .shipTransfer, .receiveTransfer, .cancelTransfer, .setOffer, .batch, .registerStore,
            .submitFacts, .grantAllotment, .recallAllotment, .revokeAllotment, .resolveConflict,
            .replayFact, .returnAllotment, .setAccess, .setRetention, .disconnectStore, .markPaid,
            .bookPaidOrder, .setOpeningCost, .setOrderPolicy, .setSettings, .eraseRecipients,
            .setSupplier,
            .createPurchaseOrder,
            .updatePurchaseOrder, .receivePurchase, .bookInvoice, .setReorderPoints, .moveOrder,
            .decideOrder, .reportMissing, .refundOrder, .waiveBalance, .takeBackPayment,
            .reverseDelivery,
            .correctCost, .takeBackInvoice, .renameItem, .changeUnit:
            false
        }
    }
}
