/// The ids of all open transfers and purchase orders, and perhaps of some that have closed.
public struct OpenDocuments: Sendable {
    package var transfers: Set<TransferID> = []
    package var purchaseOrders: Set<UInt32> = []

    package init() {}

    /// Adds a transfer if it is open, and removes it otherwise.
    package mutating func note(_ transfer: Transfer) {
        if transfer.isOpen { transfers.insert(transfer.id) } else { transfers.remove(transfer.id) }
    }

    /// Adds a purchase order if it is open, and removes it otherwise; any other record is ignored.
    package mutating func note(_ record: StoreRecord?) {
        guard case .purchasing(.order(let order))? = record else { return }
        if order.isOpen {
            purchaseOrders.insert(order.id.number)
        } else {
            purchaseOrders.remove(order.id.number)
        }
    }
}
