import JSON
import NodeRoutes
import Shapes

extension OpenAPI {
    static let imports: JSONValue = [
        "Import": closed(
            [
                "id": ref("Identifier"), "name": ["type": "string"], "kind": ["type": "string"],
                "phase": oneOf(["checking", "checked", "asks", "importing", "imported", "stopped"]),
                "takenAt": count("The time of the upload, in seconds since 1970."),
                "wishes": typed("object", "The options of the last check."),
                "owner": ["type": "string"], "bytes": ["type": "integer"],
                "bytesTotal": ["type": "integer"], "lines": ["type": "integer"],
                "message": typed("string", "Why the check or the import stopped."),
                "questions": list(of: "ImportQuestion"),
                "report": typed("object", "What `estoque import --output json` prints."),
            ],
            optional: ["owner", "bytes", "bytesTotal", "lines", "message", "questions", "report"]
        ),
        "ImportQuestion": closed([
            "topic": oneOf([
                "column", "stores", "skus", "currency", "decimal", "location", "supplier", "kits",
                "disabled",
            ]),
            "field": optionalText, "columns": ["type": "array", "items": ["type": "string"]],
            "example": optionalText,
        ]),
        "ImportPreview": closed([
            "fields": [
                "type": "array",
                "items": closed(["name": ["type": "string"], "required": ["type": "boolean"]]),
            ],
            "prefix": nullable(
                "string",
                "The prefix of further columns with free names, such as `attribute:`."
            ),
            "columns": [
                "type": "array",
                "items": closed([
                    "name": ["type": "string"], "field": optionalText,
                    "unused": nullable(
                        "string",
                        "Why the column is not imported: `unknown`, `outranked`, `shown` or `notDelivery`."
                    ),
                ]),
            ],
            "rows": ["type": "array", "items": ["type": "array", "items": ["type": "string"]]],
        ]),
        "ImportRefusals": closed([
            "refusals": [
                "type": "array",
                "items": closed([
                    "line": ["type": "integer"], "reason": ["type": "string"],
                    "message": ["type": "string"],
                ]),
            ],
            "more": ["type": "boolean"],
            "kinds": [
                "type": "array",
                "items": closed([
                    "reason": ["type": "string"], "field": optionalText, "flag": optionalText,
                    "count": ["type": "integer"],
                    "lines": [
                        "type": "array", "items": ["type": "array", "items": ["type": "integer"]],
                        "description":
                            "The first runs of lines with this error, each as its first and its last line.",
                    ],
                    "messages": ["type": "array", "items": ["type": "string"]],
                    "values": ["type": "array", "items": ["type": "string"]],
                ]),
            ],
        ]),
        "ImportList": closed(["imports": list(of: "Import")]),
    ]
}
