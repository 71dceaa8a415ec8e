import Ledger
import LedgerAPI
import NIOHTTP1

extension Route {
    package static let channelRoutes = [
        availability, availabilityBatch, item, itemLocations, items, locations, location,
    ]

    package static let availability = Route(
        .read,
        path: "/v1/availability",
        need: .goods,
        group: .channel,
        id: "getAvailability",
        label: "availability",
        summary: "The availability of up to 100 items",
        description: """
            Counts the stock of all locations that sell online, or of the one in `location`, whose own price then \
            applies. An unknown or archived SKU gets an entry with the status UNKNOWN_ITEM, and does not fail the \
            request.
            """,
        example: "/v1/availability?sku=earl-grey&sku=oolong",
        parameters: ["sku", "location"] + .consistency,
        content: .json("AvailabilityList"),
        problems: [.locationNotFound]
    )

    package static let availabilityBatch = Route(
        .read,
        path: "/v1/availability:batchGet",
        method: .POST,
        need: .goods,
        group: .channel,
        id: "batchGetAvailability",
        label: "availability_batch",
        summary: "The availability of up to 1,000 items",
        description:
            "Use this for lists that are too long for a URL. The response is not cacheable.",
        parameters: ["location"] + .consistency,
        body: "BatchGet",
        content: .json("AvailabilityList"),
        problems: [.locationNotFound, .bodyTooLarge, .unsupportedMediaType]
    )

    package static let item = Route(
        .read,
        path: "/v1/items/{sku}",
        need: .goods,
        group: .channel,
        id: "getItem",
        label: "item",
        summary: "One item of the catalogue",
        description: "Archived items are returned too, with the state ARCHIVED.",
        example: "/v1/items/earl-grey",
        parameters: .consistency,
        content: .json("Item"),
        problems: [.itemNotFound]
    )

    package static let itemLocations = Route(
        .read,
        path: "/v1/items/{sku}/locations",
        need: .goods,
        group: .channel,
        id: "listItemLocations",
        label: "item_locations",
        summary: "Where an item can be picked up",
        description: """
            Lists the locations that sell online and have ever stocked the item, sorted by id. The quantities \
            exclude safety stock.
            """,
        example: "/v1/items/earl-grey/locations",
        parameters: .paging,
        content: .json("ItemLocations"),
        problems: [.itemNotFound]
    )

    package static let items = Route(
        .read,
        path: "/v1/items",
        need: .goods,
        group: .channel,
        id: "listItems",
        label: "items",
        summary: "Lists or searches the catalogue, by title or SKU",
        description: """
            Every word of `q` must be in the title, the product's title or the options; the last word may be a \
            prefix. Case and accents are ignored. Archived items are omitted.
            """,
        example: "/v1/items?q=earl%20gr&page_size=20",
        parameters: ["q", "sku_prefix", "match", "attribute", "sort", "facets", "product", "group"]
            + .paging,
        content: .json("ItemList"),
        problems: [.tooManyRequests, .storeFailed]
    )

    package static let locations = Route(
        .read,
        path: "/v1/locations",
        need: .goods,
        group: .channel,
        id: "listLocations",
        label: "locations",
        summary: "All stores and warehouses",
        description: "Sorted by creation, including closed locations.",
        example: "/v1/locations?page_size=100",
        parameters: .paging,
        content: .json("LocationList"),
        problems: [.tooManyRequests, .storeFailed]
    )

    package static let location = Route(
        .read,
        path: "/v1/locations/{location}",
        need: .goods,
        group: .channel,
        id: "getLocation",
        label: "location",
        summary: "One store or warehouse",
        example: "/v1/locations/lisbon",
        parameters: .consistency,
        content: .json("Location"),
        problems: [.locationNotFound]
    )
}
