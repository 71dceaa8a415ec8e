package import Ledger
package import LedgerAPI
import NIOHTTP1

/// The routes for carts, cluster monitoring, signing in and the web pages.
extension Route {
    package static let cartRoutes = [holds, hold, cluster, clusterHistory, session, page, pageFile]

    package static let holds = Route(
        .visitor,
        path: "/v1/holds",
        method: .POST,
        need: .carts,
        group: .carts,
        id: "takeHold",
        label: "holds",
        summary: "Places a hold on all lines, or on none",
        description: """
            For a line without a location, the ledger chooses one. A location that does not sell online has no \
            stock for carts (INSUFFICIENT_STOCK with 0 `available`). `replaces` releases another hold of the same \
            cart in the same step. The same `requestId` always gets the same answer, so it is safe to retry. \
            Shoppers have no accounts: a hold belongs to whoever knows `cart`, a random secret of which the \
            ledger stores only a digest. Cross-origin requests are rejected. A node may limit the holds of \
            anonymous callers (TOO_MANY_HOLDS).
            """,
        body: "HoldRequest",
        status: 201,
        content: .json("HoldAnswer"),
        problems: Reason.of(.reserve) + [.tooManyHolds]
    )

    package static let hold = Route(
        .visitor,
        path: "/v1/holds/{hold}",
        method: .POST,
        need: .carts,
        group: .carts,
        id: "changeHold",
        label: "hold",
        summary: "Changes a cart's hold or order",
        description: """
            End the path with `:extend`, `:confirm`, `:move` or `:release`. `:extend` takes `ttlMs`. `:confirm` takes \
            `order` or `recipient`, and reserves an expired hold's stock again if it is still available. It records \
            the current prices with the order, and fails with PRICE_CHANGED if one differs from `expectedPrices`. \
            A caller with a token may add `lineTotals`, `shipping` and `discount`. \
            A hold with `waiting` units may become a request, whose state is REQUESTED. `:move` takes a request or an \
            order at risk to `location`. `:release` ends a hold, or cancels what an order has not handed over. A \
            change that waits for a store is shown in `routing.wait`.
            """,
        example: "/v1/holds/2c80e766-d348-43e6-847c-fe45112c746e:extend",
        body: "HoldChange",
        content: .json("HoldAnswer"),
        problems: Reason.of(.extend, .confirm, .moveOrder, .release) + [.notFound, .tooManyHolds]
    )

    package static let cluster = Route(
        .status,
        path: "/v1/cluster",
        need: .operations,
        group: .operations,
        id: "getCluster",
        label: "cluster",
        summary:
            "The status of this node, its leader and the members, with this node's counters",
        description: """
            Each member reports its own status, and is queried at most twice a second however many clients call \
            this. A member that does not reply in time has a null `state`.
            """,
        content: .json("Cluster")
    )

    package static let clusterHistory = Route(
        .status,
        path: "/v1/cluster/history",
        need: .operations,
        group: .operations,
        id: "getClusterHistory",
        label: "cluster_history",
        summary: "The node's key metrics over the last hour, one point per second",
        description: "The history is kept in memory, so a restart clears it.",
        content: .json("ClusterHistory")
    )

    package static let session = Route(
        .visitor,
        path: "/v1/session",
        method: .POST,
        need: .nothing,
        group: .operations,
        id: "signIn",
        label: "session",
        summary: "Signs a browser in with a token, or signs it out",
        description: """
            A node that enforces roles identifies callers by `Authorization: Bearer`, by a certificate, \
            or by the cookie that this request sets. Scripts can't read the cookie.
            """,
        body: "SessionRequest",
        content: .json("Session"),
        problems: [
            .malformed, .unauthenticated, .crossOrigin, .unsupportedMediaType,
            .bodyTooLarge,
        ]
    )

    // Pages need no permission, because they are static and fetch their data separately.
    package static let page = Route(
        .page,
        path: "/",
        need: .nothing,
        group: .pages,
        id: "getPage",
        label: "page",
        summary: "The storefront",
        description:
            """
            `/item/{sku}`, `/order/{reservation}` and `/cart` serve the storefront too. `/ops` is the operations \
            page.
            """,
        content: .other("text/html")
    )

    package static let pageFile = Route(
        .page,
        path: "/assets/{file}",
        need: .nothing,
        group: .pages,
        id: "getPageFile",
        label: "page_file",
        summary: "The pages' scripts, styles and images",
        example: "/assets/base.css",
        content: .other("text/css"),
        problems: [.notFound]
    )

    /// Stands for every path that has no route.
    package static let other = Route(
        .page,
        path: "",
        need: .nothing,
        id: "other",
        summary: "",
        content: .other("")
    )
}

extension Reason {
    /// The errors that any query by staff can have.
    package static let ofQueries: [Reason] = [
        .malformed, .staffOnly, .noQuorum, .notReady, .overloaded, .storeFailed, .volumeMissing,
        .notKept,
    ]

    /// Returns the errors that any write can have, plus the refusals of the given commands.
    package static func of(_ commands: JournalRow.Kind...) -> [Reason] {
        Reason.all.filter { $0.commands.contains(where: commands.contains) } + [
            .malformed, .crossOrigin, .unsupportedMediaType, .bodyTooLarge, .notLeader, .notReady,
            .overloaded, .outcomeUnknown,
        ]
    }
}
