import HTTPCommon
import HTTPSupport
import JSON
import Ledger
import LedgerAPI
import NodeRoutes
import Shapes

extension StaffHandler {
    static let costs: [StaffHandler] = [
        Route(
            path: "/v1/reports/stock-value",
            id: "reportStockValue",
            summary: "The value of stock, now or at a past moment",
            description:
                "Stock is valued at its moving average cost. The largest value comes first.",
            example: "/v1/reports/stock-value?by=product",
            parameters: [
                grouping(CostHandlers.valueGroupings), group,
                .init(
                    "as_of",
                    "A past log position, a time (RFC 3339), or a day, which means its end at each location.",
                    ["type": "string"]
                ),
                .init(
                    "filter",
                    "Only the stock levels that have uncosted units, with the most units first.",
                    OpenAPI.oneOf(["uncosted"])
                ),
            ] + ranking,
            content: .jsonOrCSV("StockValueReport"),
            problems: [.itemNotFound, .locationNotFound]
        ).served { call throws(HTTPProblem) in try await CostHandlers.stockValue(call) },
        Route(
            path: "/v1/reports/costs",
            id: "reportCosts",
            summary: "Cost of sales, margin and shrinkage",
            description:
                "Each change of value counts on the day on which the ledger booked it. The largest margin comes first.",
            example: "/v1/reports/costs?by=product&days=7",
            parameters: [
                grouping(CostGrouping.allCases), group, compare,
                .init(
                    "filter",
                    "Only the rows that have shrinkage, with the largest first.",
                    OpenAPI.oneOf(["shrinkage"])
                ),
            ] + period + ranking,
            content: .jsonOrCSV("CostReport"),
            problems: [.itemNotFound, .locationNotFound]
        ).served { call throws(HTTPProblem) in try await CostHandlers.costs(call) },
    ]

    private static func grouping(_ choices: [CostGrouping]) -> RouteParameter {
        RouteParameter(
            "by",
            "What each row sums up; a `level` is one product at one store. The default is `store`.",
            OpenAPI.oneOf(choices.map { "\($0)" })
        )
    }
}

extension StaffHandler {
    static let openingCosts = command(
        .setOpeningCost,
        path: "/v1/opening-costs",
        need: .books,
        label: "opening_costs",
        id: "setOpeningCost",
        summary: "Gives a cost to uncosted stock",
        description: """
            For admins and managers. The answer has the levels that changed. With `revalue`, units that have a cost \
            get the new one too.
            """,
        body: .openingCosts
    )
}

extension RequestBody<Command> {
    fileprivate static let openingCosts = Self("OpeningCostRequest") { body in
        let per = OpenAPI.typed(
            "integer",
            "The number of whole units that `cost` buys. The default is 1."
        )
        let lines = body.objects("lines", BodyMembers.nonEmptyList).map { line in
            SetOpeningCost.Line(
                sku: line.identifier("sku"),
                location: line.identifier("location"),
                cost: line.price("cost"),
                per: line.integer(ifAny: "per", per) ?? 1
            )
        }
        return .setOpeningCost(
            SetOpeningCost(lines: lines, revalues: body.flag("revalue"), document: body.document())
        )
    }
}

/// The schemas of costs.
extension OpenAPI {
    static let costs: JSONValue = [
        "OpeningCostRequest": RequestBody.openingCosts.schema,
        "StockValueReport": costReport(StockWorth.self, [:]),
        "CostReport": costReport(
            CostFigures.self,
            [
                "from": day, "to": day,
                "valueBefore": typed(
                    "integer",
                    "The value on hand and in transit before the period."
                ),
                "valueAfter": typed(
                    "integer",
                    "The value on hand and in transit at the period's end."
                ),
            ],
            compares: true
        ),
    ]

    /// Returns a report's schema, in which a row's members are optional because they depend on `by`.
    private static func costReport<Figures: ShapedCosts>(
        _: Figures.Type,
        _ members: JSONValue,
        compares: Bool = false
    ) -> JSONValue {
        var row: JSONValue = [:]
        for grouping in CostGrouping.allCases {
            let properties =
                CostRow<Figures>.shape(by: grouping).listSchema["properties"]?.members ?? []
            row = row.adding(properties.filter { row[$0.name] == nil })
        }
        row += ["unit": string, "decimals": ["type": "integer"], "group": groupName]
        let total = CostRow<Figures>.shape(by: nil).listSchema
        var common: JSONValue = [
            "by": oneOf(CostGrouping.allCases.map { "\($0)" }),
            "currency": nullable(
                "string",
                "The currency of all amounts. Null until the ledger has a cost."
            ),
            "total": total, "group": string,
        ]
        if compares {
            row += ["previous": total]
            common += ["previous": previousPeriod(total: total)]
        }
        return report(
            members + common,
            of: closed(row, optional: row.members.map { $0.name }),
            optional: ["group", "previous"]
        )
    }
}
