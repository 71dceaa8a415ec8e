import HTTPCommon
import Ledger
import LedgerAPI
import NodeRoutes

extension StaffHandler {
    static let shops: [StaffHandler] = [
        command(
            .sell,
            path: "/v1/sales",
            label: "sales",
            id: "sell",
            summary: "Records a sale, for all lines or for none",
            description: """
                Set `sale` to the id on the receipt, so that goods can be returned later. Sale prices are not \
                recorded.
                """,
            body: .sale
        ),
        command(
            .receive,
            path: "/v1/receipts",
            label: "receipts",
            id: "receiveGoods",
            summary: "Records a delivery of goods",
            body: .receipt
        ),
        command(
            .returnGoods,
            path: "/v1/returns",
            label: "returns",
            id: "takeBack",
            summary: "Records a return of goods from a sale or a reservation",
            description:
                """
                Give either `sale` or `reservation`. Set `soldAt` if a line was sold at another location. A `refund` is \
                refused if it exceeds what is left of the payment. `voids` needs a `reservation`, and allows no `refund`.
                """,
            body: .returnGoods,
            problems: [.volumeMissing]
        ),
        command(
            .count,
            path: "/v1/counts",
            label: "counts",
            id: "count",
            summary: "Records a stock count",
            description:
                """
                `book` is the stock on hand that was shown when counting began. The stock changes by the difference, \
                so sales during the count are preserved.
                """,
            body: .count
        ),
        command(
            .markUnavailable,
            path: "/v1/damage",
            label: "damage",
            id: "markDamaged",
            summary: "Marks goods as damaged, so that they can't be sold",
            description: "The goods stay on hand until they are written off.",
            body: .damage
        ),
        command(
            .writeOff,
            path: "/v1/write-offs",
            label: "write_offs",
            id: "writeOff",
            summary: "Writes off goods that are marked as damaged",
            body: .writeOff
        ),
        command(
            .adjust,
            path: "/v1/adjustments",
            label: "adjustments",
            id: "adjust",
            summary: "Corrects stock by a difference, up or down",
            description:
                "`reason` is required. Units that an adjustment removes count as shrinkage, so undo a wrong delivery with `/v1/deliveries:reverse`.",
            body: .adjustment
        ),
        command(
            .setOffer,
            path: "/v1/prices",
            label: "prices",
            id: "setPrice",
            summary: "Sets an item's price at a location",
            description: "A null `price` restores the item's catalogue price there.",
            body: .price
        ),
        command(
            .fulfill,
            path: "/v1/pickups/{reservation}/fulfill",
            label: "pickup",
            id: "handOver",
            summary: "Hands over reserved goods",
            description:
                """
                Without `lines`, everything that is still open is handed over, at any location. Give `location` only \
                together with `lines`. With `releasesRest`, the units that are not handed over are cancelled.
                """,
            example: "/v1/pickups/2c80e766-d348-43e6-847c-fe45112c746e/fulfill",
            body: .pickUp
        ),
        command(
            .confirm,
            path: "/v1/reservations/{reservation}/confirm",
            need: .books,
            id: "confirmOrder",
            summary: "Turns any hold into an order, at the current prices",
            description: "`shipping` is added to the total, and `discount` is taken off the goods.",
            example: "/v1/reservations/2c80e766-d348-43e6-847c-fe45112c746e/confirm",
            body: .confirmation
        ),
        command(
            .markPaid,
            path: "/v1/reservations/{reservation}/mark-paid",
            id: "markPaid",
            summary: "Records a payment for an order",
            description: """
                The order must be confirmed, fulfilled, or a request with a backing. `payment` is the payment's id in your \
                system. Without `amount`, all that is due was paid.
                """,
            example: "/v1/reservations/2c80e766-d348-43e6-847c-fe45112c746e/mark-paid",
            body: .markPaid
        ),
        command(
            .bookPaidOrder,
            path: "/v1/orders",
            label: "paid_order",
            id: "bookPaidOrder",
            summary: "Books an order of another shop or a marketplace, or a later revision of it",
            description: """
                The order is never refused for lack of stock: missing units open a conflict, and the answer lists them \
                in `booking.uncovered`. Without `payment`, the order is unpaid. After each change, send the whole order with \
                a higher `revision`; one that isn't higher changes nothing. Without `revision`, the same `source` and \
                `number` get RESERVATION_EXISTS.
                """,
            body: .paidOrder
        ),
        command(
            .setOrderPolicy,
            path: "/v1/order-policy:set",
            id: "setOrderPolicy",
            summary: "Sets when unpaid orders expire, and when recipients are erased",
            description: "For admins. Existing orders keep their `payBy`.",
            body: .orderPolicy
        ),
        setSettings,
        command(
            .createTransfer,
            path: "/v1/transfers",
            label: "new_transfer",
            id: "createTransfer",
            summary: "Creates a transfer of goods to another location",
            description: "No stock moves until the transfer is shipped.",
            body: .transfer
        ),
        command(
            .shipTransfer,
            path: "/v1/transfers/{transfer}/ship",
            label: "shipment",
            id: "shipTransfer",
            summary: "Ships the goods of a transfer",
            description: "Without `lines`, everything that has not been shipped yet is shipped.",
            example: "/v1/transfers/t-1/ship",
            body: .shipment
        ),
        command(
            .receiveTransfer,
            path: "/v1/transfers/{transfer}/arrive",
            label: "arrival",
            id: "receiveTransfer",
            summary: "Receives the goods of a transfer",
            description:
                "Without `lines`, everything in transit is received in saleable condition.",
            example: "/v1/transfers/t-1/arrive",
            body: .arrival
        ),
        command(
            .upsertItem,
            path: "/v1/items:upsert",
            label: "item_upsert",
            id: "upsertItem",
            summary: "Creates or replaces an item",
            description:
                """
                For admins and managers. Omitted members are cleared, except the barcodes and the image, and the state defaults to \
                ACTIVE. To update only some members, use `only`.
                """,
            body: .item
        ),
        command(
            .upsertLocation,
            path: "/v1/locations:upsert",
            label: "location_upsert",
            id: "upsertLocation",
            summary: "Creates or replaces a location",
            description:
                "For admins and managers. By default, a location is an ACTIVE STORE that sells online, with priority 100.",
            body: .location
        ),
    ]
}
