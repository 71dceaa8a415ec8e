import LedgerAPI

extension APIOperation {
    private static let feedProblems: [Reason] = [
        .malformed, .feedCompacted, .notReady, .overloaded,
    ]

    static let feed: [APIOperation] = [
        APIOperation(
            route: .changes,
            path: "/v1/changes",
            group: .channel,
            id: "followChanges",
            summary: "Streams changes as server-sent events",
            description: """
                The event types are `availability`, `price`, `item` and `location`. Each event's data is the current \
                state of its subject, plus `position` and `prev`. `prev` is the previous event's position, so a \
                client can detect a gap. An event's `id` is a position that you can resume from on any node. Without \
                a cursor, the stream starts with the state of each requested SKU and location. A `bookmark` event \
                reports the staleness bound every second. After a `reset` event, reconnect without a cursor.
                """,
            example: "/v1/changes?sku=earl-grey&sku=oolong",
            content: .other("text/event-stream"),
            problems: feedProblems
        ),
        APIOperation(
            route: .changesPoll,
            path: "/v1/changes:poll",
            group: .channel,
            id: "pollChanges",
            summary: "Waits for changes and returns them in one response (long poll)",
            description: "The events are those of the stream. To continue, pass `next` as `after`.",
            example: "/v1/changes:poll?sku=earl-grey",
            content: .json("ChangeList"),
            problems: feedProblems
        ),
    ]
}
