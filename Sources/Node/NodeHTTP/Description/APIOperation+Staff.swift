import LedgerAPI

extension APIOperation {
    static let staff: [APIOperation] = [
        APIOperation(
            route: .stock,
            path: "/v1/stock/{location}/{sku}",
            group: .staff,
            id: "getStock",
            summary: "The exact stock of an item at a location",
            description: """
                Returns every quantity; all are zero if the location has never stocked the item. With `as_of`, \
                returns the stock at a past position or time, and `consistency` must be omitted.
                """,
            example: "/v1/stock/lisbon/earl-grey",
            content: .json("Stock"),
            problems: [
                .itemNotFound, .locationNotFound, .tooManyRequests, .storeFailed, .volumeMissing,
                .notKept,
            ]
        ),
        APIOperation(
            route: .offer,
            path: "/v1/offers/{location}/{sku}",
            group: .staff,
            id: "getOffer",
            summary: "An item's own price and attributes at a location",
            description: "Returns 404 if the item has no offer at the location.",
            example: "/v1/offers/lisbon/earl-grey",
            content: .json("Offer"),
            problems: [.offerNotFound]
        ),
        APIOperation(
            route: .movements,
            path: "/v1/movements",
            group: .staff,
            id: "listMovements",
            summary: "The journal: what happened, when, by whom and why",
            description: """
                Filter by item, location or both, or by exactly one of reservation, document, request, sale and \
                transfer. Without a filter, all entries are listed. Refused requests are included.
                """,
            example: "/v1/movements?sku=earl-grey&order=oldest_first",
            content: .json("MovementList"),
            problems: [
                .itemNotFound, .locationNotFound, .tooManyRequests, .storeFailed, .volumeMissing,
                .notKept,
            ]
        ),
        APIOperation(
            route: .reservation,
            path: "/v1/reservations/{reservation}",
            group: .staff,
            id: "getReservation",
            summary: "A reservation with its lines",
            example: "/v1/reservations/2c80e766-d348-43e6-847c-fe45112c746e",
            content: .json("Reservation"),
            problems: [.reservationNotFound]
        ),
        APIOperation(
            route: .transfer,
            path: "/v1/transfers/{transfer}",
            group: .staff,
            id: "getTransfer",
            summary: "A transfer between locations",
            example: "/v1/transfers/t-1",
            content: .json("Transfer"),
            problems: [.transferNotFound, .volumeMissing]
        ),
        APIOperation(
            route: .sale,
            path: "/v1/sales/{sale}",
            group: .staff,
            id: "getSale",
            summary: "A sale with its returned quantities",
            example: "/v1/sales/receipt-881",
            content: .json("Sale"),
            problems: [.saleNotFound, .volumeMissing]
        ),
        APIOperation(
            route: .stores,
            path: "/v1/stores",
            group: .staff,
            id: "listStores",
            summary: "The stores that have an agent, and how up to date each one is",
            description:
                "A store's agent keeps selling while it is offline, and reports its sales afterwards.",
            example: "/v1/stores?page_size=50",
            content: .json("StoreList"),
            problems: [.tooManyRequests, .storeFailed]
        ),
        APIOperation(
            route: .store,
            path: "/v1/stores/{location}",
            group: .staff,
            id: "getStore",
            summary: "The agent of one store",
            example: "/v1/stores/lisbon",
            content: .json("Store"),
            problems: [.locationNotFound, .storeNotRegistered, .tooManyRequests, .storeFailed]
        ),
        APIOperation(
            route: .conflicts,
            path: "/v1/conflicts",
            group: .staff,
            id: "listConflicts",
            summary: "The open conflicts that stores' late facts have caused",
            description: """
                Lists the conflicts of all stores, or of the one in `location`. Conflicts are resolved through gRPC \
                or the command line.
                """,
            example: "/v1/conflicts?location=lisbon",
            content: .json("ConflictList"),
            problems: [.locationNotFound, .tooManyRequests, .storeFailed]
        ),
    ]

    static let operations: [APIOperation] = [
        APIOperation(
            route: .live,
            path: "/livez",
            group: .operations,
            id: "getLiveness",
            summary: "Whether the process is alive",
            description: "Responds even when the node has reached its connection limit.",
            example: "/livez",
            content: .textOrJSON("Liveness")
        ),
        APIOperation(
            route: .ready,
            path: "/readyz",
            group: .operations,
            id: "getReadiness",
            summary: "Whether the node can serve reads",
            description: "Succeeds once the node has loaded its state.",
            example: "/readyz",
            content: .textOrJSON("Health")
        ),
        APIOperation(
            route: .caughtUp,
            path: "/readyz/caught-up",
            group: .operations,
            id: "getCaughtUpReadiness",
            summary: "Whether the node has caught up since it started",
            description:
                "Wait for this before you restart the next node. A later outage does not change it.",
            example: "/readyz/caught-up",
            content: .textOrJSON("Health"),
            problems: [.notReady]
        ),
        APIOperation(
            route: .readyForWrites,
            path: "/readyz/write",
            group: .operations,
            id: "getWriteReadiness",
            summary: "Whether the node can accept writes",
            description: "Succeeds if the node knows a leader and is not refusing writes.",
            example: "/readyz/write",
            content: .textOrJSON("Health"),
            problems: [.notLeader, .writesRefused]
        ),
        APIOperation(
            route: .metrics,
            path: "/metrics",
            group: .operations,
            id: "getMetrics",
            summary: "Counters and gauges for Prometheus",
            example: "/metrics",
            content: .other("text/plain")
        ),
        APIOperation(
            route: .openAPI,
            path: "/openapi.json",
            group: .operations,
            id: "getDescription",
            summary: "The API's OpenAPI document",
            example: "/openapi.json",
            content: .json("Description")
        ),
        APIOperation(
            route: .docs,
            path: "/docs",
            group: .operations,
            id: "getDocumentation",
            summary: "The API reference as a web page",
            example: "/docs",
            content: .other("text/html")
        ),
        APIOperation(
            route: .docsStyle,
            path: "/docs/style.css",
            group: .operations,
            id: "getDocumentationStyle",
            summary: "The style sheet of the API reference",
            example: "/docs/style.css",
            content: .other("text/css")
        ),
    ]
}
