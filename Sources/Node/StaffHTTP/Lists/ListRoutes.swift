import HTTPCommon
import HTTPSupport
import JSON
import Ledger
import LedgerAPI
import LedgerQueries
import NIOHTTP1
import NodeRoutes
import Shapes

/// The routes that list the catalogue, stock, documents and stores for staff.
extension StaffHandler {
    static let lists = stockLists + [deliveries] + documentLists + storeLists

    private static let stockLists: [StaffHandler] = [
        list(
            "/v1/products",
            id: "listProducts",
            summary: "Items with their total stock",
            description:
                "The stock is added up over the caller's locations. With `sku`, only that item is listed.",
            parameters: [
                "sku", search, "attribute", "sort", "product",
                choice(
                    "group",
                    "With `product`, the variants of a product follow each other, and count once towards `page_size`.",
                    ["product"]
                ),
                choice(
                    "state",
                    "Which items to list. The default is `active`.",
                    ["active", "archived", "all"]
                ),
                RouteParameter(
                    "level_at",
                    "A location whose stock each item lists in `levels`. Repeat it for several.",
                    OpenAPI.list(of: "Identifier") + [
                        "maxItems": .integer(Int64(ProductList.itemizedMax))
                    ]
                ),
                "location",
            ],
            as: .products
        ) { query throws(HTTPProblem) in try query.productList() },
        list(
            "/v1/offers",
            id: "listOffers",
            summary: "The prices and attributes that locations override",
            parameters: ["sku", "location"],
            as: .offers
        ) { OfferList(sku: $0.skus.first) },
        list(
            "/v1/levels",
            id: "listLevels",
            summary: "Stock levels, now or at a past moment",
            description:
                "Use `sku` for one item at all locations, and `location` for all items at one location.",
            parameters: [
                "sku", search, "as_of",
                choice(
                    "filter",
                    "Which levels to list. `low` means that some stock is sellable, but at most the level's minimum, or without one, 5 whole units or the safety stock. `at_minimum` means at or below a stored minimum.",
                    LevelFilter.allCases.map(\.rawValue)
                ),
                "location",
            ],
            as: .levels
        ) { query throws(HTTPProblem) in try query.levelList() },
        Route(
            path: "/v1/level-history",
            id: "getLevelHistory",
            summary: "An item's total stock at evenly spaced times",
            description:
                "The points come in one page, oldest first. An item at many locations gets fewer points.",
            example: "/v1/level-history?sku=earl-grey",
            parameters: [
                RouteParameter("sku", "An item's SKU.", OpenAPI.ref("SKU"), isRequired: true),
                "location",
                RouteParameter(
                    "from",
                    "The first point's time. The default is 30 days before the last.",
                    time
                ),
                RouteParameter("until", "The last point's time. The default is now.", time),
                RouteParameter(
                    "points",
                    "The number of points. The default is 60.",
                    [
                        "type": "integer",
                        "minimum": .integer(Int64(LevelHistory.pointCounts.lowerBound)),
                        "maximum": .integer(Int64(LevelHistory.pointCounts.upperBound)),
                    ]
                ),
                .format, .language,
            ] + RouteParameter.consistency,
            content: .jsonOrCSV(ListTable.points.pageSchemaName),
            problems: [.itemNotFound, .locationNotFound]
        ).served { call throws(HTTPProblem) in
            try await call.list(try call.query.levelHistory(), as: .points)
        },
        list(
            "/v1/stock-movements",
            id: "listStockMovements",
            summary: "Stock movements, newest first, with one row for each level",
            description:
                "The quantities are changes, except for `onHandAfter` and `sellableAfter`.",
            parameters: [
                "sku", "from", "until",
                choice(
                    "kind",
                    "Only movements of this kind.",
                    JournalRow.Kind.allCases.map(\.word)
                ),
                choice("bucket", "Only movements that change the units on hand.", ["on_hand"]),
                "location",
            ],
            as: .movements
        ) { query throws(HTTPProblem) in try query.movementList() },
    ]

    private static let documentLists: [StaffHandler] = [
        list(
            "/v1/orders",
            id: "listOrders",
            summary: "Orders with their recipients",
            description:
                "Open orders come oldest first, and closed ones newest first. Only the lines at the selected locations are listed.",
            parameters: [
                choice(
                    "state",
                    "Which documents to list. The default is `open`.",
                    ["open", "closed"]
                ),
                choice(
                    "filter",
                    "Only open orders that are at risk, that wait for a store, or whose goods must be sent to the store at which they are collected. `due` and `owed` list the orders, also closed ones, with money to settle.",
                    OrderList.Filter.allCases.map(\.rawValue)
                ),
                RouteParameter(
                    "number",
                    "An order's number in any spelling, or its reservation's id.",
                    OpenAPI.ref("Identifier")
                ),
                "location",
            ],
            as: .orders
        ) { query throws(HTTPProblem) in try query.orderList() },
        Route(
            path: "/v1/orders:search",
            method: .POST,
            id: "searchOrders",
            summary: "Orders with a number, a name or a contact",
            description:
                "Orders with that number come first, then open orders, and then closed ones. The text is in the body, so that no log records it.",
            parameters: ["location", "page_size", "page_token"] + RouteParameter.consistency,
            body: RequestBody.orderSearch.name,
            content: .json(ListTable.orders.pageSchemaName),
            problems: [.locationNotFound, .crossOrigin, .unsupportedMediaType, .bodyTooLarge]
        ).served { call throws(HTTPProblem) in
            let search = try RequestBody.orderSearch.parse(try await call.body())
            return try await call.list(search, as: .orders)
        },
        list(
            "/v1/transfers",
            id: "listTransfers",
            summary: "Transfers from or to the selected locations, newest first",
            description: "A transfer is overdue if it is open and has not changed for three days.",
            parameters: [
                choice(
                    "state",
                    "Which documents to list. The default is `open`.",
                    TransferList.State.allCases.map(\.rawValue)
                ),
                "transfer",
                "location",
            ],
            as: .transfers
        ) { query throws(HTTPProblem) in try query.transferList() },
    ]

    private static let storeLists: [StaffHandler] = [
        list(
            "/v1/location-status",
            id: "listLocationStatus",
            summary: "Locations with their connection and backlog",
            parameters: [
                choice(
                    "filter",
                    "Only stores that have not been seen for a minute, or only those whose source isn't healthy.",
                    LocationList.Filter.allCases.map(\.rawValue)
                ),
                "location",
            ],
            as: .locations
        ) { query throws(HTTPProblem) in
            LocationList(only: try query.choice("filter"))
        },
        list(
            "/v1/open-conflicts",
            id: "listOpenConflicts",
            summary: "Open conflicts, with the names of their items and locations",
            parameters: ["location"],
            as: .conflicts
        ) { _ in ConflictList() },
        Route(
            path: "/v1/attention",
            id: "getAttention",
            summary: "What needs attention",
            description:
                "Each part counts the first page of its list, up to 100 rows, and shows the first five.",
            parameters: ["location"] + RouteParameter.consistency,
            content: .json("Attention"),
            problems: [.locationNotFound]
        ).served { call throws(HTTPProblem) in try await call.attention() },
    ]

    private static let search = RouteParameter(
        "q",
        "Words of a title, the beginning of a SKU, or a barcode.",
        ["type": "string", "maxLength": .integer(Int64(ItemSearch.textBytesMax))]
    )

    private static let time: JSONValue = ["type": "string", "format": "date-time"]

    private static func choice(
        _ name: String,
        _ meaning: String,
        _ words: [String]
    ) -> RouteParameter {
        RouteParameter(name, meaning, OpenAPI.oneOf(words))
    }

    /// Declares a paged list, which also has the parameters that all lists share.
    static func list<Query: ListQuery>(
        _ path: String,
        id: String,
        summary: String,
        description: String = "",
        parameters: [RouteParameter],
        as table: ListTable<Query.Row>,
        _ parse: @escaping @Sendable (ReadQuery) throws(HTTPProblem) -> Query
    ) -> StaffHandler {
        let names = parameters.map(\.name)
        return Route(
            path: path,
            id: id,
            summary: summary,
            description: description,
            parameters: parameters + ["page_size", "page_token", .format, .language]
                + RouteParameter.consistency,
            content: .jsonOrCSV(table.pageSchemaName),
            problems: (names.contains("location") ? [.locationNotFound] : [])
                + (names.contains("sku") ? [.itemNotFound] : [])
        ).served { call throws(HTTPProblem) in try await call.list(try parse(call.query), as: table)
        }
    }
}

extension OpenAPI {
    /// The schemas of the lists for staff.
    static let lists = [
        ListTable.products.schemas, ListTable.offers.schemas, ListTable.levels.schemas,
        ListTable.points.schemas, ListTable.deliveries.schemas,
        ListTable.movements.schemas, ListTable.orders.schemas, ListTable.transfers.schemas,
        ListTable.locations.schemas, ListTable.conflicts.schemas, ListTable.documents.schemas,
    ].reduce(["Attention": attention], +)

    private static let attention = closed([
        "conflicts": part(ListTable.conflicts.schemaName),
        "silentStores": part(ListTable.locations.schemaName),
        "unhealthySources": part(ListTable.locations.schemaName),
        "ordersAtRisk": part(ListTable.orders.schemaName),
        "pickUpsToSend": part(ListTable.orders.schemaName),
        "moneyDue": part(ListTable.orders.schemaName),
        "moneyOwed": part(ListTable.orders.schemaName),
        "orders": part(ListTable.orders.schemaName),
        "overdueTransfers": part(ListTable.transfers.schemaName),
        "transfersToShip": part(ListTable.transfers.schemaName),
        "latePurchases": part(ListTable.purchaseOrders.schemaName),
        "atMinimum": part(ListTable.levels.schemaName),
        "soldOut": part(ListTable.levels.schemaName), "time": ref("Time"),
    ])

    private static func part(_ row: String) -> JSONValue {
        closed([
            "count": ["type": "integer", "minimum": 0],
            "more": typed(
                "boolean",
                "Whether the list has a next page, so that the count may be too low."
            ),
            "first": list(of: row),
        ])
    }
}
