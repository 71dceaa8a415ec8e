import Ledger
import LedgerAPI

/// What shops write.
extension APIOperation {
    static let shops: [APIOperation] = [
        shop(
            .sales,
            "/v1/sales",
            id: "sell",
            "Sells from the shelf, all lines or none",
            """
            With `sale`, which stands on the receipt, goods can come back later. What things were sold for isn't kept.
            """,
            body: "SaleRequest",
            .sell
        ),
        shop(
            .receipts,
            "/v1/receipts",
            id: "receiveGoods",
            "Takes in a delivery",
            "",
            body: "ReceiptRequest",
            .receive
        ),
        shop(
            .returns,
            "/v1/returns",
            id: "takeBack",
            "Takes back what was sold, or handed over for a reservation",
            "Names either the `sale` or the `reservation`. `soldAt` is where a line was sold, if elsewhere.",
            body: "ReturnRequest",
            .returnGoods
        ),
        shop(
            .counts,
            "/v1/counts",
            id: "count",
            "Corrects stock by what was counted",
            "`book` is what was shown as on hand when counting began: what was sold meanwhile stays sold.",
            body: "CountRequest",
            .count
        ),
        shop(
            .damage,
            "/v1/damage",
            id: "markDamaged",
            "Keeps goods that can't be sold apart",
            "They stay on hand until they are written off.",
            body: "StockRequest",
            .markUnavailable
        ),
        shop(
            .writeOffs,
            "/v1/write-offs",
            id: "writeOff",
            "Writes off what was kept apart",
            "",
            body: "StockRequest",
            .writeOff
        ),
        shop(
            .adjustments,
            "/v1/adjustments",
            id: "adjust",
            "Corrects stock by a difference, up or down",
            "It needs a `reason`.",
            body: "AdjustmentRequest",
            .adjust
        ),
        shop(
            .prices,
            "/v1/prices",
            id: "setPrice",
            "Sets what an item costs at a location",
            "With null the item's own price holds there again.",
            body: "PriceRequest",
            .setOffer
        ),
        shop(
            .pickUp,
            "/v1/pickups/{reservation}/fulfill",
            id: "handOver",
            "Hands over what was reserved",
            "Without `lines` everything that is open, wherever it is; `location` goes with `lines`.",
            example: "/v1/pickups/2c80e766-d348-43e6-847c-fe45112c746e/fulfill",
            body: "PickUpRequest",
            .fulfill
        ),
        shop(
            .newTransfer,
            "/v1/transfers",
            id: "createTransfer",
            "Plans to move goods to another location",
            "Nothing moves before it is shipped.",
            body: "TransferRequest",
            .createTransfer
        ),
        shop(
            .shipment,
            "/v1/transfers/{transfer}/ship",
            id: "shipTransfer",
            "Sends goods of a transfer on their way",
            "Without `lines` everything that wasn't shipped yet.",
            example: "/v1/transfers/t-1/ship",
            body: "ShipmentRequest",
            .shipTransfer
        ),
        shop(
            .arrival,
            "/v1/transfers/{transfer}/arrive",
            id: "receiveTransfer",
            "Takes in goods of a transfer",
            "Without `lines` everything on its way arrived, fit to be sold.",
            example: "/v1/transfers/t-1/arrive",
            body: "ArrivalRequest",
            .receiveTransfer
        ),
        shop(
            .itemUpsert,
            "/v1/items:upsert",
            id: "upsertItem",
            "Creates an item, or replaces all of it",
            "For admins. What is left out is empty then, but for barcodes and image, and the item ACTIVE. See `only`.",
            body: "ItemRequest",
            .upsertItem
        ),
        shop(
            .locationUpsert,
            "/v1/locations:upsert",
            id: "upsertLocation",
            "Creates a location, or replaces all of it",
            "For admins. Unless it says otherwise it is a STORE that is ACTIVE and sells online, of priority 100.",
            body: "LocationRequest",
            .upsertLocation
        ),
    ]

    private static func shop(
        _ route: Route,
        _ path: String,
        id: String,
        _ summary: String,
        _ description: String,
        example: String? = nil,
        body: String,
        _ command: JournalRow.Kind
    ) -> APIOperation {
        APIOperation(
            route: route,
            path: path,
            method: "post",
            group: .shops,
            id: id,
            summary: summary,
            description: description,
            example: example ?? path,
            content: .json("WriteAnswer"),
            body: body,
            problems: problems(of: command) + [.storeScope, .staffOnly]
                + (path.contains("{") ? [.notFound] : [])
                + (command == .returnGoods ? [.volumeMissing] : [])
        )
    }
}
