import HTTPCommon
import JSON
import LedgerAPI
import NodeRoutes
import Reports
import Shapes

extension StaffHandler {
    static let reports: [StaffHandler] = [
        Route(
            path: "/v1/reports/today",
            id: "reportToday",
            summary: "Today's sales by store",
            description: "Each store's row is for the current day in its own time zone.",
            parameters: common,
            content: .jsonOrCSV("TodayReport"),
            problems: [.locationNotFound]
        ).served { call throws(HTTPProblem) in try await ReportHandlers.today(call) },
        Route(
            path: "/v1/reports/sales",
            id: "reportSales",
            summary: "Sales by day, month, store or product",
            description:
                "A sale counts on the store's own day, and an order when it is shipped or handed over. Products are ranked, so the first rows are the best sellers.",
            example: "/v1/reports/sales?by=product&days=7",
            parameters: [
                .init(
                    "by",
                    "What each row sums up. The default is `day`.",
                    OpenAPI.oneOf(ReportHandlers.groupings)
                ),
                .init(
                    "rank",
                    "Ranks products by their net sales in this currency, instead of by units.",
                    ["type": "string", "pattern": "^[A-Z]{3}$"]
                ),
                group, compare,
            ] + period + ranking,
            content: .jsonOrCSV("SalesReport"),
            problems: [.itemNotFound, .locationNotFound]
        ).served { call throws(HTTPProblem) in try await ReportHandlers.sales(call) },
        Route(
            path: "/v1/reports/idle-stock",
            id: "reportIdleStock",
            summary: "Stock that doesn't sell",
            description:
                "The stock that has been on hand for `days` days without a sale, with the most units first.",
            parameters: [days] + ranking,
            content: .jsonOrCSV("IdleStockReport"),
            problems: [.itemNotFound, .locationNotFound]
        ).served { call throws(HTTPProblem) in try await ReportHandlers.idleStock(call) },
        Route(
            path: "/v1/reports/stockouts",
            id: "reportStockouts",
            summary: "Time out of stock",
            description:
                "How long each store had nothing of an item to sell, with the longest time first.",
            parameters: period + ranking,
            content: .jsonOrCSV("StockoutReport"),
            problems: [.itemNotFound, .locationNotFound]
        ).served { call throws(HTTPProblem) in try await ReportHandlers.stockouts(call) },
        Route(
            path: "/v1/reports/refused-demand",
            id: "reportRefusedDemand",
            summary: "Demand that was refused for lack of stock",
            description:
                "The sales and holds that the cluster refused, with the most missing units first.",
            parameters: period + ranking,
            content: .jsonOrCSV("RefusedDemandReport"),
            problems: [.itemNotFound, .locationNotFound]
        ).served { call throws(HTTPProblem) in try await ReportHandlers.refusedDemand(call) },
    ]

    private static let common: [RouteParameter] =
        ["location", .format, .language] + RouteParameter.consistency
    static let ranking: [RouteParameter] = ["sku", "page_size"] + common
    static let group = RouteParameter(
        "group",
        "Adds up the items of `by=product`: `product` for the variants of each product, or `attribute:NAME` for each value of an option or attribute.",
        ["type": "string", "pattern": "^(product|attribute:.+)$"]
    )
    static let compare = RouteParameter(
        "compare",
        "Adds the figures of the equally long period before this one, as `previous`.",
        OpenAPI.oneOf(["previous"])
    )
    private static let days = RouteParameter(
        "days",
        "The length of the period in days. The default is 30.",
        ["type": "integer", "minimum": 1, "maximum": .integer(ReportQuery.daysMax)]
    )
    static let period: [RouteParameter] = [
        .init("from", "The period's first day, instead of `days`.", OpenAPI.day),
        .init("to", "The period's last day. The default is today.", OpenAPI.day), days,
    ]
}
