import HTTPCommon
import Ledger
import LedgerAPI
import NodeRoutes

/// The writes that undo a mistake or settle an order's money.
extension StaffHandler {
    static let corrections: [StaffHandler] = [
        command(
            .reverseDelivery,
            path: "/v1/deliveries:reverse",
            need: .books,
            id: "reverseDelivery",
            summary:
                "Takes units of a delivery out of stock again, at the cost with which they came",
            description: """
                Give `order` or `entry`. Without `lines`, all units are taken out. That is no shrinkage. A return to the \
                supplier may name neither, and then leaves at the average cost.
                """,
            body: .reversal
        ),
        command(
            .correctCost,
            path: "/v1/deliveries:correct-cost",
            need: .books,
            id: "correctCost",
            summary: "Corrects the cost of a purchase order's goods, a delivery or an opening cost",
            description: """
                For admins and managers. Give `order` or `entry`. A line gives the `cost` of any `quantity`, which then \
                applies to all units that came, also to those that were sold.
                """,
            body: .costCorrection
        ),
        command(
            .takeBackInvoice,
            path: "/v1/invoices:take-back",
            need: .books,
            id: "takeBackInvoice",
            summary: "Takes back an invoice, with the codes, packs and costs that it taught",
            description: "For admins and managers. Its key can then be booked again.",
            body: .takeBackInvoice
        ),
        command(
            .renameItem,
            path: "/v1/items:rename",
            need: .books,
            id: "renameItem",
            summary: "Gives an item another SKU",
            description:
                "For admins and managers. The old SKU stays as an alias. A batch can't contain this write.",
            body: .renameItem
        ),
        command(
            .changeUnit,
            path: "/v1/items:change-unit",
            need: .books,
            id: "changeUnit",
            summary: "Changes the unit of an item that has only opening stock",
            description: """
                For admins and managers. Quantities keep their number of whole units, so 12 pieces become 12 kg. A batch \
                can't contain this write.
                """,
            body: .changeUnit
        ),
        command(
            .refundOrder,
            path: "/v1/reservations/{reservation}/refund",
            need: .books,
            id: "refundOrder",
            summary: "Records money that went back to an order's customer without goods",
            description: """
                Without `amount`, all that is owed went back. What exceeds that is goodwill, which lowers the total. \
                `refundId` is the refund's id in your system.
                """,
            example: "/v1/reservations/2c80e766-d348-43e6-847c-fe45112c746e/refund",
            body: .refundOrder
        ),
        command(
            .waiveBalance,
            path: "/v1/reservations/{reservation}/waive",
            need: .books,
            id: "waiveBalance",
            summary: "Settles what is due or owed on an order without money",
            example: "/v1/reservations/2c80e766-d348-43e6-847c-fe45112c746e/waive",
            body: .waiveBalance
        ),
        command(
            .takeBackPayment,
            path: "/v1/reservations/{reservation}/take-back",
            need: .books,
            id: "takeBackPayment",
            summary: "Takes back a payment, a refund or a waiver that was recorded by mistake",
            description:
                "Give the id of a `payment` or of a `refund`, or set `waiver`. The order then lists the entry in `takenBack`.",
            example: "/v1/reservations/2c80e766-d348-43e6-847c-fe45112c746e/take-back",
            body: .takeBackPayment
        ),
    ]
}
