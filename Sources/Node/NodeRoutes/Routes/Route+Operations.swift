import Ledger
import LedgerAPI
import NIOHTTP1

/// The health probes, the metrics and the API reference.
extension Route {
    package static let operationsRoutes = [
        live, ready, caughtUp, readyForWrites, metrics, openAPI, docs, docsStyle,
    ]

    package static let live = Route(
        .probe,
        path: "/livez",
        need: .nothing,
        group: .operations,
        id: "getLiveness",
        label: "livez",
        summary: "Whether the process is alive",
        description: "Responds even when the node has reached its connection limit.",
        content: .textOrJSON("Liveness")
    )

    package static let ready = Route(
        .probe,
        path: "/readyz",
        need: .nothing,
        group: .operations,
        id: "getReadiness",
        label: "readyz",
        summary: "Whether the node can serve reads",
        description: "Succeeds once the node has loaded its state.",
        content: .textOrJSON("Health")
    )

    package static let caughtUp = Route(
        .probe,
        path: "/readyz/caught-up",
        need: .nothing,
        group: .operations,
        id: "getCaughtUpReadiness",
        label: "readyz_caught_up",
        summary: "Whether the node has caught up since it started",
        description:
            "Wait for this before you restart the next node. A later outage does not change it.",
        content: .textOrJSON("Health"),
        problems: [.notReady]
    )

    package static let readyForWrites = Route(
        .probe,
        path: "/readyz/write",
        need: .nothing,
        group: .operations,
        id: "getWriteReadiness",
        label: "readyz_write",
        summary: "Whether the node can accept writes",
        description: "Succeeds if the node knows a leader and is not refusing writes.",
        content: .textOrJSON("Health"),
        problems: [.notLeader, .writesRefused]
    )

    package static let metrics = Route(
        .probe,
        path: "/metrics",
        need: .operations,
        group: .operations,
        id: "getMetrics",
        label: "metrics",
        summary: "Counters and gauges for Prometheus",
        content: .other("text/plain")
    )

    package static let openAPI = Route(
        .reference,
        path: "/openapi.json",
        need: .nothing,
        group: .operations,
        id: "getDescription",
        label: "openapi",
        summary: "The API's OpenAPI document",
        content: .json("Description")
    )

    package static let docs = Route(
        .reference,
        path: "/docs",
        need: .nothing,
        group: .operations,
        id: "getDocumentation",
        label: "docs",
        summary: "The API reference as a web page",
        content: .other("text/html")
    )

    package static let docsStyle = Route(
        .reference,
        path: "/docs/style.css",
        need: .nothing,
        group: .operations,
        id: "getDocumentationStyle",
        label: "docs_style",
        summary: "The style sheet of the API reference",
        content: .other("text/css")
    )
}
