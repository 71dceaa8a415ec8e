import HTTPCommon
import HTTPSupport
import JSON
import Ledger
import LedgerAPI
import LedgerQueries
import NodeRoutes
import Shapes

extension StaffHandler {
    /// The route that lists what a reversal or a correction of cost can name.
    static let deliveries: StaffHandler = Route(
        path: "/v1/deliveries",
        id: "listDeliveries",
        summary: "Recent deliveries and opening costs, with the units that are still booked",
        description:
            "Give `sku` or `entry`. The rows come in one page, newest first. All deliveries of a purchase order are one row, and those that were wholly reversed are left out.",
        example: "/v1/deliveries?sku=earl-grey",
        parameters: [
            "sku",
            RouteParameter(
                "entry",
                "The sequence number of a delivery without an order, or of an opening cost.",
                OpenAPI.fromOne
            ),
            "location", "page_size", .format, .language,
        ] + RouteParameter.consistency,
        content: .jsonOrCSV(ListTable.deliveries.pageSchemaName),
        problems: [.locationNotFound, .itemNotFound]
    ).served { call throws(HTTPProblem) in
        try await call.list(try call.query.deliveryList(), as: .deliveries)
    }
}

extension ReadQuery {
    fileprivate func deliveryList() throws(HTTPProblem) -> DeliveryList {
        guard let text = others["entry"] else {
            guard let sku = skus.first else {
                throw .invalid("sku", "is required unless entry is given")
            }
            return DeliveryList(.item(sku))
        }
        guard skus.isEmpty else { throw .invalid("sku", "can't be combined with entry") }
        guard let entry = UInt64(text), entry > 0 else {
            throw .invalid("entry", "must be a whole number above 0")
        }
        return DeliveryList(.entry(entry))
    }
}

extension ListTable<DeliveryList.Row> {
    static let deliveries = Self("deliveries", of: "ListedDelivery", shape)

    private static let kinds: [JournalRow.Kind] = [.receive, .receivePurchase, .setOpeningCost]

    private static let shape = Shape<Row>(measure: \.item.measure) {
        Property("kind", .word(kinds.map(\.word))) { $0.kind.word }
        Property("entry", .optional(.integer)) { $0.source.entry }
        Property("order", .optional(.orderNumber)) { $0.source.order }
        Property("time", .time) { $0.time }
        Property("document", .optional(.text)) { $0.document?.text }
        Property("sku", .identifier) { $0.item.sku }
        Property("title", .text) { $0.item.title }
        Property("location", .identifier) { $0.location }
        Property("quantity", .quantity) { $0.quantity }
        Property("cost", .price) { $0.cost }
            .about("The total cost of `quantity`, or null if it is unknown.")
        Property.measureColumns
    }
}

extension CostSource {
    fileprivate var entry: UInt64? { if case .entry(let sequence) = self { sequence } else { nil } }
    fileprivate var order: PurchaseOrderID? { if case .order(let id) = self { id } else { nil } }
}
