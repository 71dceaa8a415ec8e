import HTTPCommon
import Invoices
import JSON
import NFe
import NodeRoutes
import Shapes

extension OpenAPI {
    static let invoiceFiles: JSONValue = [
        "InvoiceFile": RequestBody.invoiceFile.schema,
        "InvoiceAnswer": RequestBody.invoiceAnswer.schema,
        "InvoiceCheck": closed([
            "invoice": ["oneOf": [ref("InvoiceReview"), ["type": "null"]]],
            "refusal": ["oneOf": [ref("InvoiceRefusal"), ["type": "null"]]],
        ]),
        "InvoiceRefusal": closed([
            "reason": oneOf(InvoiceError.Reason.allCases.map(\.rawValue)),
            "message": ["type": "string"],
        ]),
        "InvoiceReview": InvoiceReview.shape.schema, "InvoiceReviewLine": LineMatch.shape.schema,
        "InvoiceEvidence": LineMatch.Evidence.shape.schema,
        "InvoiceDelivery": Delivery.shape.schema,
        "InvoiceImport": closed([
            "order": ["type": "string"], "bookedBefore": ["type": "boolean"],
            "position": ["type": ["integer", "null"]],
        ]),
    ]
}
