import Ledger
import LedgerAPI
import NIOHTTP1

/// The reads of exact stock, documents and history.
extension Route {
    package static let documentRoutes = [
        stock, offer, movements, reservation, transfer, sale, stores, store, conflicts,
    ]

    package static let stock = Route(
        .read,
        path: "/v1/stock/{location}/{sku}",
        need: .goods,
        group: .staff,
        id: "getStock",
        label: "stock",
        summary: "The exact stock of an item at a location",
        description: """
            Returns every quantity; all are zero if the location has never stocked the item. With `as_of`, \
            returns the stock at a past position or time, and `consistency` must be omitted.
            """,
        example: "/v1/stock/lisbon/earl-grey",
        parameters: ["as_of"] + .consistency,
        content: .json("Stock"),
        problems: [
            .itemNotFound, .locationNotFound, .tooManyRequests, .storeFailed, .volumeMissing,
            .notKept,
        ]
    )

    package static let offer = Route(
        .read,
        path: "/v1/offers/{location}/{sku}",
        need: .goods,
        group: .staff,
        id: "getOffer",
        label: "offer",
        summary: "An item's own price and attributes at a location",
        description: "Returns 404 if the item has no offer at the location.",
        example: "/v1/offers/lisbon/earl-grey",
        parameters: .consistency,
        content: .json("Offer"),
        problems: [.offerNotFound]
    )

    /// The filters of ``movements`` that can't be combined with each other, or with `sku` and `location`.
    package static let subjects: [RouteParameter] = [
        "reservation", "document", "request", "sale", "transfer",
    ]

    package static let movements = Route(
        .read,
        path: "/v1/movements",
        group: .staff,
        id: "listMovements",
        label: "movements",
        summary: "The journal: what happened, when, by whom and why",
        description: """
            Filter by item, location or both, or by exactly one of reservation, document, request, sale and \
            transfer. Without a filter, all entries are listed. Refused requests are included.
            """,
        example: "/v1/movements?sku=earl-grey&order=oldest_first",
        parameters: ["sku", "location"] + subjects + ["from", "until", "order"] + .paging,
        content: .json("MovementList"),
        problems: [
            .itemNotFound, .locationNotFound, .tooManyRequests, .storeFailed, .volumeMissing,
            .notKept,
        ]
    )

    package static let reservation = Route(
        .read,
        path: "/v1/reservations/{reservation}",
        need: .holds,
        group: .staff,
        id: "getReservation",
        label: "reservation",
        summary: "A reservation with its lines",
        example: "/v1/reservations/2c80e766-d348-43e6-847c-fe45112c746e",
        parameters: .consistency,
        content: .json("Reservation"),
        problems: [.reservationNotFound]
    )

    package static let transfer = Route(
        .read,
        path: "/v1/transfers/{transfer}",
        group: .staff,
        id: "getTransfer",
        label: "transfer",
        summary: "A transfer between locations",
        example: "/v1/transfers/t-1",
        parameters: .consistency,
        content: .json("Transfer"),
        problems: [.transferNotFound, .volumeMissing]
    )

    package static let sale = Route(
        .read,
        path: "/v1/sales/{sale}",
        group: .staff,
        id: "getSale",
        label: "sale",
        summary: "A sale with its returned quantities",
        example: "/v1/sales/receipt-881",
        parameters: .consistency,
        content: .json("Sale"),
        problems: [.saleNotFound, .volumeMissing]
    )

    package static let stores = Route(
        .read,
        path: "/v1/stores",
        group: .staff,
        id: "listStores",
        label: "stores",
        summary: "The stores that have an agent, and how up to date each one is",
        description:
            "A store's agent keeps selling while it is offline, and reports its sales afterwards.",
        example: "/v1/stores?page_size=50",
        parameters: .paging,
        content: .json("StoreList"),
        problems: [.tooManyRequests, .storeFailed]
    )

    package static let store = Route(
        .read,
        path: "/v1/stores/{location}",
        group: .staff,
        id: "getStore",
        label: "store",
        summary: "The agent of one store",
        example: "/v1/stores/lisbon",
        parameters: .consistency,
        content: .json("Store"),
        problems: [.locationNotFound, .storeNotRegistered, .tooManyRequests, .storeFailed]
    )

    package static let conflicts = Route(
        .read,
        path: "/v1/conflicts",
        group: .staff,
        id: "listConflicts",
        label: "conflicts",
        summary: "The open conflicts that stores' late facts have caused",
        description: """
            Lists the conflicts of all stores, or of the one in `location`. Conflicts are resolved through gRPC \
            or the command line.
            """,
        example: "/v1/conflicts?location=lisbon",
        parameters: ["location"] + .paging,
        content: .json("ConflictList"),
        problems: [.locationNotFound, .tooManyRequests, .storeFailed]
    )
}
