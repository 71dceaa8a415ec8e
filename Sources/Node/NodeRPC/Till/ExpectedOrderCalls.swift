import GRPCWire
import Ledger
import LedgerAPI
import NodeInterface
import SwiftProtobuf

extension LedgerServices {
    /// Registers `ListPurchaseOrders` on a store's agent, which has only the orders that its store expects.
    func registerExpectedOrders(in router: inout GRPCRouter) {
        guard let till = node as? TillNode else { return }
        router.method { (request: ProtoListPurchaseOrdersRequest, call) throws(InvalidRequest) in
            guard [.unspecified, .open, .expected].contains(request.filter) else {
                throw InvalidRequest(
                    field: "filter",
                    "must select open orders at a store's agent; ask a node for the others"
                )
            }
            let previous = PurchaseOrderID(request.page.token)
            guard previous != nil || request.page.token.isEmpty else {
                throw InvalidRequest(field: "page.token", "must be a next_page_token of this agent")
            }
            let size = sizeOrDefault(request.page.size)
            till.expectedOrders(
                completion: reply(to: call) {
                    (read, response: inout ProtoListPurchaseOrdersResponse) in
                    let orders = read.value.reversed().filter { order in
                        request.selects(order) && previous.map { order.id < $0 } ?? true
                    }
                    response.orders = orders.prefix(size).map { ProtoPurchaseOrder($0) }
                    if orders.count > size {
                        response.nextPageToken = orders[size - 1].id.description
                    }
                }
            )
        }
    }
}

extension ProtoListPurchaseOrdersRequest {
    fileprivate func selects(_ found: PurchaseOrder) -> Bool {
        ["", found.id.description].contains(order)
            && ["", found.supplier.text].contains(supplierID)
            && ["", found.location.text].contains(locationID)
    }
}
