import LedgerAPI

extension APIOperation {
    /// Every operation of the API: exactly one for each `Route` except `other`.
    static let all: [APIOperation] = channel + feed + carts + declared + staff + operations

    static let channel: [APIOperation] = [
        APIOperation(
            route: .availability,
            path: "/v1/availability",
            group: .channel,
            id: "getAvailability",
            summary: "The availability of up to 100 items",
            description: """
                Counts the stock of all locations that sell online, or of the one in `location`, whose own price then \
                applies. An unknown or archived SKU gets an entry with the status UNKNOWN_ITEM, and does not fail the \
                request.
                """,
            example: "/v1/availability?sku=earl-grey&sku=oolong",
            content: .json("AvailabilityList"),
            problems: [.locationNotFound]
        ),
        APIOperation(
            route: .availabilityBatch,
            path: "/v1/availability:batchGet",
            method: "post",
            group: .channel,
            id: "batchGetAvailability",
            summary: "The availability of up to 1,000 items",
            description:
                "Use this for lists that are too long for a URL. The response is not cacheable.",
            example: "/v1/availability:batchGet",
            content: .json("AvailabilityList"),
            body: "BatchGet",
            problems: [.locationNotFound, .bodyTooLarge, .unsupportedMediaType]
        ),
        APIOperation(
            route: .item,
            path: "/v1/items/{sku}",
            group: .channel,
            id: "getItem",
            summary: "One item of the catalogue",
            description: "Archived items are returned too, with the state ARCHIVED.",
            example: "/v1/items/earl-grey",
            content: .json("Item"),
            problems: [.itemNotFound]
        ),
        APIOperation(
            route: .itemLocations,
            path: "/v1/items/{sku}/locations",
            group: .channel,
            id: "listItemLocations",
            summary: "Where an item can be picked up",
            description: """
                Lists the locations that sell online and have ever stocked the item, sorted by id. The quantities \
                exclude safety stock.
                """,
            example: "/v1/items/earl-grey/locations",
            content: .json("ItemLocations"),
            problems: [.itemNotFound]
        ),
        APIOperation(
            route: .items,
            path: "/v1/items",
            group: .channel,
            id: "listItems",
            summary: "Lists or searches the catalogue, by title or SKU",
            description: """
                The title must contain every word of `q`; the last word may be a prefix. Case and accents are \
                ignored. Archived items are omitted.
                """,
            example: "/v1/items?q=earl%20gr&page_size=20",
            content: .json("ItemList"),
            problems: [.tooManyRequests, .storeFailed]
        ),
        APIOperation(
            route: .locations,
            path: "/v1/locations",
            group: .channel,
            id: "listLocations",
            summary: "All stores and warehouses",
            description: "Sorted by creation, including closed locations.",
            example: "/v1/locations?page_size=100",
            content: .json("LocationList"),
            problems: [.tooManyRequests, .storeFailed]
        ),
        APIOperation(
            route: .location,
            path: "/v1/locations/{location}",
            group: .channel,
            id: "getLocation",
            summary: "One store or warehouse",
            example: "/v1/locations/lisbon",
            content: .json("Location"),
            problems: [.locationNotFound]
        ),
    ]
}
