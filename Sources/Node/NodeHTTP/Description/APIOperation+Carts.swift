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
            summary: "Places a hold on all lines, or on none",
            description: """
                For a line without a location, the ledger chooses one. A location that does not sell online has no \
                stock for carts (INSUFFICIENT_STOCK with 0 `available`). `replaces` releases another hold of the same \
                cart in the same step. The same `requestId` always gets the same answer, so it is safe to retry. \
                Shoppers have no accounts: a hold belongs to whoever knows `cart`, a random secret of which the \
                ledger stores only a digest. Cross-origin requests are rejected. A node may limit the holds of \
                anonymous callers (TOO_MANY_HOLDS).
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
            summary: "Extends, confirms or releases a hold",
            description: """
                End the path with `:extend`, `:confirm` or `:release`. `:extend` takes `ttlMs`. `:confirm` takes \
                `order` or `recipient`, and reserves an expired hold's stock again if it is still available. It records \
                the current prices with the order, and fails with PRICE_CHANGED if one differs from `expectedPrices`.
                """,
            example: "/v1/holds/2c80e766-d348-43e6-847c-fe45112c746e:extend",
            content: .json("HoldAnswer"),
            body: "HoldChange",
            problems: problems(of: .extend, .confirm, .release) + [.notFound, .tooManyHolds]
        ),
        APIOperation(
            route: .cluster,
            path: "/v1/cluster",
            group: .operations,
            id: "getCluster",
            summary:
                "The status of this node, its leader and the members, with this node's counters",
            description: """
                Each member reports its own status, and is queried at most twice a second however many clients call \
                this. A member that does not reply in time has a null `state`.
                """,
            example: "/v1/cluster",
            content: .json("Cluster")
        ),
        APIOperation(
            route: .clusterHistory,
            path: "/v1/cluster/history",
            group: .operations,
            id: "getClusterHistory",
            summary: "The node's key metrics over the last hour, one point per second",
            description: "The history is kept in memory, so a restart clears it.",
            example: "/v1/cluster/history",
            content: .json("ClusterHistory")
        ),
        APIOperation(
            route: .session,
            path: "/v1/session",
            method: "post",
            group: .operations,
            id: "signIn",
            summary: "Signs a browser in with a token, or signs it out",
            description: """
                A node that enforces roles identifies callers by `Authorization: Bearer`, by a certificate, \
                or by the cookie that this request sets. Scripts can't read the cookie.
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
                """
                `/item/{sku}`, `/order/{reservation}` and `/cart` serve the storefront too. `/ops` is the operations \
                page.
                """,
            example: "/",
            content: .other("text/html")
        ),
        APIOperation(
            route: .pageFile,
            path: "/assets/{file}",
            group: .pages,
            id: "getPageFile",
            summary: "The pages' scripts, styles and images",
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
