import JSON
import NodeRoutes
import Shapes

/// The schemas of the reports.
extension OpenAPI {
    static let reports: JSONValue = [
        "TodayReport": report(
            ["total": ref("SalesFigures"), "waitingFor": list(of: "LateStore")],
            of: ref("SalesRow")
        ),
        "SalesReport": report(
            [
                "from": day, "to": day, "by": oneOf(ReportHandlers.groupings),
                "total": ref("SalesFigures"), "waitingFor": list(of: "LateStore"),
                "group": string, "previous": previousPeriod(total: ref("SalesFigures")),
            ],
            of: ref("SalesRow"),
            optional: ["group", "previous"]
        ),
        "IdleStockReport": report(
            ["days": number, "units": units],
            of: measured(
                levelRow([
                    "onHand": number, "lastSale": optionalTime,
                    "idleDays": count(
                        "The days since the last sale, or since the shelf was last empty."
                    ),
                    "value": ["oneOf": [ref("Price"), ["type": "null"]]],
                ])
            )
        ),
        "StockoutReport": report(
            ["from": day, "to": day, "waitingFor": list(of: "LateStore")],
            of: levelRow(["secondsOut": number, "times": number, "stillOut": ["type": "boolean"]])
        ),
        "RefusedDemandReport": report(
            [
                "from": day, "to": day, "total": demand([:]),
                "days": ["type": "array", "items": demand(["day": day])],
            ],
            of: demand(levelNames)
        ),
        "SalesFigures": sales([:]),
        "SalesRow": sales(
            salesNames + [
                "incomplete": typed(
                    "boolean",
                    "Whether a store has yet to report sales that belong in this row."
                ),
                "previous": sales([:], optional: ["sales"]),
            ],
            optional: salesNames.members.map { $0.name } + ["sales", "previous"]
        ),
        "Takings": closed([
            "currency": string,
            "gross": typed(
                "integer",
                "The value of the sold units before discounts, in minor units."
            ),
            "discounts": number, "refunds": number,
            "net": typed(
                "integer",
                "The gross amount less discounts and refunds, which may be negative."
            ),
        ]),
        "LateStore": closed(["location": string, "name": string, "knownThrough": optionalTime]),
    ]

    private static let number: JSONValue = ["type": "integer", "format": "int64"]
    static let optionalTime: JSONValue = [
        "type": ["string", "null"], "format": "date-time",
    ]
    static let units = typed("integer", "Each line of a measured item counts as one unit.")
    private static let quantity = typed(
        "integer",
        "For one measured item, the quantity in its smallest steps."
    )
    private static let levelNames: JSONValue = [
        "sku": string, "title": string, "location": optionalText, "name": optionalText,
    ]
    private static let salesNames: JSONValue = [
        "day": day, "month": string, "location": string, "name": string, "sku": string,
        "title": string, "group": groupName,
    ]
    static let groupName = typed(
        "string",
        "The product or the value that the row's items share. Empty if they have none."
    )
    private static let figures: JSONValue = [
        "sales": count("The number of receipts and of orders that were shipped or handed over."),
        "units": units, "returnedUnits": units, "quantity": quantity, "returnedQuantity": quantity,
        "unpricedUnits": count(
            "The units that were sold without a recorded price, which `money` lacks."
        ),
        "money": list(of: "Takings"),
    ]

    static func levelRow(_ members: JSONValue) -> JSONValue { closed(levelNames + members) }

    private static func sales(_ members: JSONValue, optional: [String] = []) -> JSONValue {
        measured(closed(members + figures, optional: optional + ["quantity", "returnedQuantity"]))
    }

    private static func demand(_ names: JSONValue) -> JSONValue {
        let sums: JSONValue = [
            "requests": number, "missingUnits": units, "missingQuantity": quantity,
        ]
        return measured(closed(names + sums, optional: ["missingQuantity"]))
    }

    static func previousPeriod(total: JSONValue) -> JSONValue {
        closed([
            "from": day, "to": day, "total": total,
            "recordedFrom": nullable(
                "string",
                "The first day for which the selected locations have such figures."
            ),
            "partial": typed(
                "boolean",
                "Whether the period begins before `recordedFrom`, so that a change would mislead."
            ),
            "incomplete": typed(
                "boolean",
                "Whether a store has yet to report sales of this period."
            ),
            "currentIsOpen": typed("boolean", "Whether the report's own period hasn't ended yet."),
        ])
    }

    static func report(
        _ members: JSONValue,
        of row: JSONValue,
        optional: [String] = []
    ) -> JSONValue {
        let common: JSONValue = [
            "rowCount": count(
                "The number of rows in the whole report, all of which the CSV file has."
            ),
            "rows": ["type": "array", "items": row], "position": number,
            "progress": count(
                "Always 100. Until the node has read its whole journal, it answers NOT_READY, with the percentage as `progress`."
            ),
            "historyStart": optionalTime + [
                "description": "The start of the history, if the node has dropped older rows."
            ],
        ]
        return closed(members + common, optional: optional)
    }
}
