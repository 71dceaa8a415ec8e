extension StockLine: NamesOneItem {}
extension ItemLine: NamesOneItem {}
extension CountLine: NamesOneItem {}
extension ReturnLine: NamesOneItem {}
extension ArrivalLine: NamesOneItem {}
extension OrderLine: NamesOneItem {}
extension LinePrice: NamesOneItem {}
extension LineTotal: NamesOneItem {}
extension PurchaseLine: NamesOneItem {}
extension DeliveryLine: NamesOneItem {}
extension InvoiceLine: NamesOneItem {}
extension SupplierItem: NamesOneItem {}
extension SupplierItemEdit: NamesOneItem {}
extension ReorderPoint: NamesOneItem {}
extension SetOpeningCost.Line: NamesOneItem {}

extension Command: NamesItems {
    /// Replaces every SKU that refers to an item, except in facts, which are translated one by one as they are booked.
    package mutating func replaceSKUs(_ name: (SKU) -> SKU) {
        func replacing<Payload: CommandPayload, each Part: NamesItems>(
            _ payload: Payload,
            _ parts: repeat WritableKeyPath<Payload, each Part>
        ) -> Command {
            var payload = payload
            for part in repeat each parts { payload[keyPath: part].replaceSKUs(name) }
            return payload.command
        }
        self =
            switch self {
            case .upsertItem(let edit): replacing(edit, \.values.sku)
            case .renameItem(let rename): replacing(rename, \.sku)
            case .changeUnit(let change): replacing(change, \.sku)
            case .setOffer(let offer): replacing(offer, \.sku)
            case .setStockPolicy(let policy): replacing(policy, \.sku)
            case .receive(let command): replacing(command, \.lines)
            case .adjust(let command): replacing(command, \.lines)
            case .sell(let command): replacing(command, \.lines)
            case .count(let count): replacing(count, \.lines, \.keepsUnavailable)
            case .markUnavailable(let command): replacing(command, \.lines)
            case .writeOff(let command): replacing(command, \.lines)
            case .returnGoods(let command): replacing(command, \.lines)
            case .reserve(let hold): replacing(hold, \.lines, \.unplaced)
            case .confirm(let order): replacing(order, \.expectedPrices, \.lineTotals)
            case .bookPaidOrder(let order): replacing(order, \.lines, \.lineTotals)
            case .fulfill(let command): replacing(command, \.lines)
            case .release(let command): replacing(command, \.lines)
            case .moveOrder(let command): replacing(command, \.lines)
            case .reportMissing(let command): replacing(command, \.lines)
            case .createTransfer(let command): replacing(command, \.lines)
            case .shipTransfer(let command): replacing(command, \.lines)
            case .receiveTransfer(let command): replacing(command, \.lines)
            case .grantAllotment(let command): replacing(command, \.lines)
            case .recallAllotment(let command): replacing(command, \.lines)
            case .returnAllotment(let command): replacing(command, \.lines)
            case .revokeAllotment(let command): replacing(command, \.skus)
            case .setSupplier(let edit): replacing(edit, \.items, \.edits, \.removing)
            case .setReorderPoints(let command): replacing(command, \.points)
            case .createPurchaseOrder(let command): replacing(command, \.lines)
            case .updatePurchaseOrder(let command): replacing(command, \.lines)
            case .receivePurchase(let command): replacing(command, \.lines)
            case .bookInvoice(let command): replacing(command, \.lines)
            case .setOpeningCost(let command): replacing(command, \.lines)
            case .reverseDelivery(let command): replacing(command, \.lines)
            case .correctCost(let command): replacing(command, \.lines)
            case .batch(let batch): replacing(batch, \.commands)
            case .submitFacts, .replayFact, .upsertLocation, .extend, .markPaid, .refundOrder,
                .waiveBalance, .takeBackPayment, .decideOrder, .cancelTransfer, .takeBackInvoice,
                .registerStore,
                .disconnectStore, .resolveConflict, .setAccess, .setRetention, .setSettings,
                .setOrderPolicy, .eraseRecipients:
                self
            }
    }
}

extension Request: NamesItems {
    package mutating func replaceSKUs(_ name: (SKU) -> SKU) {
        command.replaceSKUs(name)
        for index in copies.indices { copies[index].document.replaceSKUs(name) }
    }
}
