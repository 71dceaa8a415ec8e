import HTTPCommon
import Ledger

extension CommandRoute {
    static let all: [CommandRoute] = [
        CommandRoute(
            kind: .sell,
            path: "/v1/sales",
            label: "sales",
            id: "sell",
            summary: "Sells from the shelf, all lines or none",
            description: """
                With `sale`, which stands on the receipt, goods can come back later. What things were sold for isn't kept.
                """,
            body: "SaleRequest",
            read: shop { _ in .sale }
        ),
        CommandRoute(
            kind: .receive,
            path: "/v1/receipts",
            label: "receipts",
            id: "receiveGoods",
            summary: "Takes in a delivery",
            body: "ReceiptRequest",
            read: shop { _ in .receipt }
        ),
        CommandRoute(
            kind: .returnGoods,
            path: "/v1/returns",
            label: "returns",
            id: "takeBack",
            summary: "Takes back what was sold, or handed over for a reservation",
            description:
                "Names either the `sale` or the `reservation`. `soldAt` is where a line was sold, if elsewhere.",
            body: "ReturnRequest",
            read: shop { _ in .returnGoods }
        ),
        CommandRoute(
            kind: .count,
            path: "/v1/counts",
            label: "counts",
            id: "count",
            summary: "Corrects stock by what was counted",
            description:
                "`book` is what was shown as on hand when counting began: what was sold meanwhile stays sold.",
            body: "CountRequest",
            read: shop { _ in .count }
        ),
        CommandRoute(
            kind: .markUnavailable,
            path: "/v1/damage",
            label: "damage",
            id: "markDamaged",
            summary: "Keeps goods that can't be sold apart",
            description: "They stay on hand until they are written off.",
            body: "StockRequest",
            read: shop { _ in .damage }
        ),
        CommandRoute(
            kind: .writeOff,
            path: "/v1/write-offs",
            label: "write_offs",
            id: "writeOff",
            summary: "Writes off what was kept apart",
            body: "StockRequest",
            read: shop { _ in .writeOff }
        ),
        CommandRoute(
            kind: .adjust,
            path: "/v1/adjustments",
            label: "adjustments",
            id: "adjust",
            summary: "Corrects stock by a difference, up or down",
            description: "It needs a `reason`.",
            body: "AdjustmentRequest",
            read: shop { _ in .adjustment }
        ),
        CommandRoute(
            kind: .setOffer,
            path: "/v1/prices",
            label: "prices",
            id: "setPrice",
            summary: "Sets what an item costs at a location",
            description: "With null the item's own price holds there again.",
            body: "PriceRequest",
            read: shop { _ in .price }
        ),
        CommandRoute(
            kind: .fulfill,
            path: "/v1/pickups/{reservation}/fulfill",
            label: "pickup",
            id: "handOver",
            summary: "Hands over what was reserved",
            description:
                "Without `lines` everything that is open, wherever it is; `location` goes with `lines`.",
            example: "/v1/pickups/2c80e766-d348-43e6-847c-fe45112c746e/fulfill",
            body: "PickUpRequest",
            read: shop { target throws(HTTPProblem) in .pickUp(try target.name()) }
        ),
        CommandRoute(
            kind: .markPaid,
            path: "/v1/reservations/{reservation}/mark-paid",
            label: "mark_paid",
            id: "markPaid",
            summary: "Records that an order has been paid",
            description:
                "The reservation must be confirmed or fulfilled. `payment` is the payment's id in your system.",
            example: "/v1/reservations/2c80e766-d348-43e6-847c-fe45112c746e/mark-paid",
            body: "MarkPaidRequest",
            read: { body, target throws(HTTPProblem) in
                let reservation: ReservationID = try target.name()
                let payment: Reference = try BodyMembers(body, allowing: ["payment"]).identifier(
                    "payment"
                )
                return .markPaid(MarkPaid(reservation: reservation, payment: payment))
            }
        ),
        CommandRoute(
            kind: .createTransfer,
            path: "/v1/transfers",
            label: "new_transfer",
            id: "createTransfer",
            summary: "Plans to move goods to another location",
            description: "Nothing moves before it is shipped.",
            body: "TransferRequest",
            read: shop { _ in .transfer }
        ),
        CommandRoute(
            kind: .shipTransfer,
            path: "/v1/transfers/{transfer}/ship",
            label: "shipment",
            id: "shipTransfer",
            summary: "Sends goods of a transfer on their way",
            description: "Without `lines` everything that wasn't shipped yet.",
            example: "/v1/transfers/t-1/ship",
            body: "ShipmentRequest",
            read: shop { target throws(HTTPProblem) in .ship(try target.name()) }
        ),
        CommandRoute(
            kind: .receiveTransfer,
            path: "/v1/transfers/{transfer}/arrive",
            label: "arrival",
            id: "receiveTransfer",
            summary: "Takes in goods of a transfer",
            description: "Without `lines` everything on its way arrived, fit to be sold.",
            example: "/v1/transfers/t-1/arrive",
            body: "ArrivalRequest",
            read: shop { target throws(HTTPProblem) in .arrive(try target.name()) }
        ),
        CommandRoute(
            kind: .upsertItem,
            path: "/v1/items:upsert",
            label: "item_upsert",
            id: "upsertItem",
            summary: "Creates an item, or replaces all of it",
            description:
                "For admins. What is left out is empty then, but for barcodes and image, and the item ACTIVE. See `only`.",
            body: "ItemRequest",
            read: { body, _ throws(HTTPProblem) in try Item.command(of: body) }
        ),
        CommandRoute(
            kind: .upsertLocation,
            path: "/v1/locations:upsert",
            label: "location_upsert",
            id: "upsertLocation",
            summary: "Creates a location, or replaces all of it",
            description:
                "For admins. Unless it says otherwise it is a STORE that is ACTIVE and sells online, of priority 100.",
            body: "LocationRequest",
            read: { body, _ throws(HTTPProblem) in try Location.command(of: body) }
        ),
    ]
}
