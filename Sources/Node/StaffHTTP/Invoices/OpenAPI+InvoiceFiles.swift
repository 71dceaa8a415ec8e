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
        "InvoiceReview": closed([
            "key": ["type": "string"], "number": ["type": "string"], "issued": ["type": "string"],
            "total": ["type": "integer"], "currency": ["type": "string"],
            "supplier": ref("Identifier"),
            "supplierName": ["type": "string"], "supplierTaxId": ["type": "string"],
            "newSupplier": ["type": "boolean"], "location": optionalText, "order": optionalText,
            "openOrders": ["type": "array", "items": ["type": "string"]], "bookedTo": optionalText,
            "ready": ["type": "boolean"],
            "warnings": [
                "type": "array", "items": oneOf(InvoiceReview.Warning.allCases.map(\.rawValue)),
            ],
            "lines": list(of: "InvoiceReviewLine"),
        ]),
        "InvoiceReviewLine": closed(
            [
                "line": ["type": "integer"], "code": ["type": "string"],
                "description": ["type": "string"],
                "gtin": optionalText, "count": ["type": "string"], "countUnit": ["type": "string"],
                "cost": ["type": "integer"], "skipped": ["type": "boolean"], "sku": optionalText,
                "title": optionalText, "matchedBy": optionalText,
                "quantity": ["type": ["integer", "null"]],
                "unit": ["type": "string"], "decimals": ["type": "integer"],
            ],
            optional: ["unit", "decimals"]
        ),
        "InvoiceImport": closed([
            "order": ["type": "string"], "bookedBefore": ["type": "boolean"],
            "position": ["type": ["integer", "null"]],
        ]),
    ]
}
