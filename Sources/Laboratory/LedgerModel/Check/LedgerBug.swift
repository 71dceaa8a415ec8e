package import Ledger

/// Wrong rules that keep every invariant and are the same on every node, so that only the model can find them.
///
/// A test switches one on to show that the comparison with the model can fail. The rules stay as they are: they get a
/// command without the part that the bug overlooks, and the model gets the whole command.
package enum LedgerBug: CaseIterable, Sendable {
    /// Confirms an order at other prices than the customer saw.
    case ignoresExpectedPrices
    /// Books a delivery without its cost.
    case dropsCosts
    /// Pays a refund without recording it.
    case forgetsRefunds
    /// Keeps the rest of a purchase order incoming after its last delivery.
    case keepsPurchaseOrderOpen

    /// Returns a request as the wrong rule reads it.
    package func misreading(_ request: Request) -> Request {
        var request = request
        switch (self, request.command) {
        case (.ignoresExpectedPrices, .confirm(var order)):
            order.expectedPrices = []
            request.command = .confirm(order)
        case (.dropsCosts, .receive(var delivery)):
            delivery.costs = []
            request.command = .receive(delivery)
        case (.forgetsRefunds, .returnGoods(var goods)):
            goods.refund = nil
            request.command = .returnGoods(goods)
        case (.keepsPurchaseOrderOpen, .receivePurchase(var delivery)):
            delivery.closes = false
            request.command = .receivePurchase(delivery)
        default: break
        }
        return request
    }
}
