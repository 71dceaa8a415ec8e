import Ledger
import LedgerAPI

/// Describes the routes for carts, cluster monitoring, signing in and the web pages.
extension APIOperation {
    static let carts: [APIOperation] = [
        APIOperation(
            route: .holds,
            path: "/v1/holds",
            method: "post",
            group: .carts,
            id: "takeHold",
            summary: "Takes a hold on all lines, or on none",
            description: """
                A line without a location is placed where the ledger finds it. A location that does not sell \
                online has nothing for carts (INSUFFICIENT_STOCK with 0 `available`), as its availability says. With `replaces`, that hold of the \
                same cart is given back in the same step. The same `requestId` has the same answer, so that a \
                request without one is sent again. There are no accounts: a hold belongs to whoever knows the \
                `cart`, a random secret, of which the ledger has a digest only. Pages of other origins may not \
                ask. A node may limit what callers without a name hold (TOO_MANY_HOLDS).
                """,
            example: "/v1/holds",
            status: 201,
            content: .json("HoldAnswer"),
            body: "HoldRequest",
            problems: problems(of: .reserve) + [.tooManyHolds]
        ),
        APIOperation(
            route: .hold,
            path: "/v1/holds/{hold}",
            method: "post",
            group: .carts,
            id: "changeHold",
            summary: "Extends, confirms or gives back a hold",
            description: """
                The path ends in `:extend` (which takes `ttlMs`), `:confirm` (which takes `order` or `recipient`, and takes what \
                has expired again if it is still there) or `:release`.
                """,
            example: "/v1/holds/2c80e766-d348-43e6-847c-fe45112c746e:extend",
            content: .json("HoldAnswer"),
            body: "HoldChange",
            problems: problems(of: .extend, .confirm, .release) + [.notFound]
        ),
        APIOperation(
            route: .cluster,
            path: "/v1/cluster",
            group: .operations,
            id: "getCluster",
            summary: "The node, its leader, the members, and the node's counters",
            description: """
                Each member tells its own state; it is asked at most twice a second, however many look, and one \
                that does not answer in time is said to be silent.
                """,
            example: "/v1/cluster",
            content: .json("Cluster")
        ),
        APIOperation(
            route: .clusterHistory,
            path: "/v1/cluster/history",
            group: .operations,
            id: "getClusterHistory",
            summary: "The node's last hour, a point a second",
            description: "It is kept in memory, so it begins anew with each start.",
            example: "/v1/cluster/history",
            content: .json("ClusterHistory")
        ),
        APIOperation(
            route: .session,
            path: "/v1/session",
            method: "post",
            group: .operations,
            id: "signIn",
            summary: "Signs a browser in by a token, or out again",
            description: """
                Where nodes are started with `--access roles`, who asks is known by `Authorization: Bearer`, by a \
                certificate, or by the cookie that this sets. Scripts can't read it.
                """,
            example: "/v1/session",
            content: .json("Session"),
            body: "SessionRequest",
            problems: [
                .malformed, .unauthenticated, .crossOrigin, .unsupportedMediaType,
                .bodyTooLarge,
            ]
        ),
        APIOperation(
            route: .page,
            path: "/",
            group: .pages,
            id: "getPage",
            summary: "The storefront",
            description:
                "So are `/item/{sku}`, `/order/{reservation}` and `/cart`; `/ops` is the operations page.",
            example: "/",
            content: .other("text/html")
        ),
        APIOperation(
            route: .pageFile,
            path: "/assets/{file}",
            group: .pages,
            id: "getPageFile",
            summary: "What the pages are made of",
            example: "/assets/base.css",
            content: .other("text/css"),
            problems: [.notFound]
        ),
    ]

    /// Returns the errors that any write can have, plus the refusals of the given commands.
    static func problems(of commands: JournalRow.Kind...) -> [Reason] {
        Reason.all.filter { $0.commands.contains(where: commands.contains) } + [
            .malformed, .crossOrigin, .unsupportedMediaType, .bodyTooLarge, .notLeader, .notReady,
            .overloaded, .outcomeUnknown,
        ]
    }
}
