import Ledger
import LedgerAPI
import NIOHTTP1

extension Route {
    private static let feedProblems: [Reason] = [
        .malformed, .feedCompacted, .notReady, .overloaded,
    ]

    package static let feedRoutes = [changes, changesPoll]

    package static let changes = Route(
        .feed,
        path: "/v1/changes",
        need: .goods,
        group: .channel,
        id: "followChanges",
        label: "changes",
        summary: "Streams changes as server-sent events",
        description: """
            The event types are `availability`, `price`, `item` and `location`. Each event's data is the current \
            state of its subject, plus `position` and `prev`. `prev` is the previous event's position, so a \
            client can detect a gap. An event's `id` is a position that you can resume from on any node. Without \
            a cursor, the stream starts with the state of each requested SKU and location. A `bookmark` event \
            reports the staleness bound every second. After a `reset` event, reconnect without a cursor.
            """,
        example: "/v1/changes?sku=earl-grey&sku=oolong",
        parameters: ["sku", "location", "mode", "after"],
        content: .other("text/event-stream"),
        problems: feedProblems
    )

    package static let changesPoll = Route(
        .feed,
        path: "/v1/changes:poll",
        need: .goods,
        group: .channel,
        id: "pollChanges",
        label: "changes_poll",
        summary: "Waits for changes and returns them in one response (long poll)",
        description: "The events are those of the stream. To continue, pass `next` as `after`.",
        example: "/v1/changes:poll?sku=earl-grey",
        parameters: changes.parameters + ["wait"],
        content: .json("ChangeList"),
        problems: feedProblems
    )
}
