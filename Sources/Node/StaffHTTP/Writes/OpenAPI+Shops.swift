import HTTPCommon
import JSON
import Ledger
import NodeRoutes
import Shapes

/// The schemas of the stores' write requests, and of their answers.
extension OpenAPI {
    static let shops: JSONValue =
        RequestBody<Command>.schemas([
            .sale, .receipt, .damage, .adjustment, .returnGoods, .count, .price, .stockPolicy,
            .cancelTransfer, .cancelOrder, .resolution, .batch, .pickUp, .markPaid, .paidOrder,
            .transfer, .shipment, .arrival, .item, .location, .moveOrder, .decideOrder,
            .reportMissing, .confirmation, .refundOrder, .waiveBalance, .reversal, .costCorrection,
            .takeBackInvoice, .takeBackPayment, .renameItem, .changeUnit,
        ]) + answers

    private static let answers: JSONValue = [
        "WriteAnswer": closed(
            [
                "time": ref("Time"),
                "position": [
                    "type": "integer", "format": "int64",
                    "description":
                        "The write's log position. Pass it as `min_position` of a `session` read to see the write.",
                ],
                "replayed": typed(
                    "boolean",
                    "Whether this repeats the answer to an earlier request with the same id."
                ),
                "sale": nullable("string", "For a sale: its id."),
                "lines": [
                    "type": "array", "items": ref("Stock"),
                    "description": "The stock levels after the write.",
                ],
                "returnedOf": ref("Sale"),
                "reservation": ref("Reservation"),
                "transfer": ref("Transfer"),
                "offer": ref("Offer"),
                "supplier": ref("Supplier"),
                "purchaseOrder": ref("PurchaseOrder"),
                "version": ref("Version"),
                "note": typed("string", "For the ledger's first grant: what to do next."),
            ],
            optional: [
                "note", "sale", "lines", "returnedOf", "reservation", "transfer", "offer",
                "supplier",
                "purchaseOrder", "version",
            ]
        )
    ]
}
