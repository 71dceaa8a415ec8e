import HTTPCommon
import Ledger
import LedgerAPI
import NodeRoutes

/// The writes of purchasing.
extension StaffHandler {
    static let purchasingCommands: [StaffHandler] = [
        command(
            .setSupplier,
            path: "/v1/suppliers:upsert",
            need: .books,
            id: "upsertSupplier",
            summary: "Creates or edits a supplier and its items",
            description: "A member that is omitted keeps its value.",
            body: .supplier
        ),
        command(
            .createPurchaseOrder,
            path: "/v1/purchase-orders",
            need: .books,
            id: "createPurchaseOrder",
            summary: "Creates a purchase order",
            description:
                "It is a draft unless `place` is true. A line without a `cost` takes the supplier's.",
            body: .purchaseOrder
        ),
        command(
            .updatePurchaseOrder,
            path: "/v1/purchase-orders/{purchase}/update",
            need: .books,
            id: "updatePurchaseOrder",
            summary: "Edits, places, closes, cancels or reopens a purchase order",
            description: """
                `lines` replace those of an open order. `REOPEN` expects the quantities of `lines`, or else the cancelled units \
                and replacements of the damaged or returned ones.
                """,
            example: "/v1/purchase-orders/PO1/update",
            body: .purchaseUpdate
        ),
        command(
            .receivePurchase,
            path: "/v1/purchase-orders/{purchase}/receive",
            need: .books,
            id: "receivePurchase",
            summary: "Records a delivery against a purchase order",
            description:
                "Without `lines`, everything that is open arrived. `closes` cancels what is still missing.",
            example: "/v1/purchase-orders/PO1/receive",
            body: .delivery
        ),
        command(
            .bookInvoice,
            path: "/v1/invoices",
            need: .books,
            id: "bookInvoice",
            summary: "Books a supplier's invoice whose lines are matched to items",
            description: "Without `order`, it creates a placed order. It puts nothing on hand.",
            body: .invoice
        ),
        command(
            .setReorderPoints,
            path: "/v1/reorder-points",
            need: .books,
            id: "setReorderPoints",
            summary: "Sets the minimums and maximums of up to 1,000 stock levels",
            description: "A `maximum` of 0 removes both.",
            body: .reorderPoints
        ),
    ]
}
