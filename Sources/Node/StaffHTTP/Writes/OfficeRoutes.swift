import HTTPCommon
import Ledger
import LedgerAPI
import NodeRoutes

/// The writes that a back office needs besides those of a till.
extension StaffHandler {
    static let office: [StaffHandler] = [
        command(
            .setStockPolicy,
            path: "/v1/stock-policies",
            need: .books,
            label: "stock_policy",
            id: "setStockPolicy",
            summary: "Sets an item's safety stock and backorder limit at a location",
            description: "A member that is omitted keeps its value.",
            body: .stockPolicy
        ),
        command(
            .cancelTransfer,
            path: "/v1/transfers/{transfer}/cancel",
            need: .books,
            id: "cancelTransfer",
            summary: "Cancels a transfer",
            description: "Goods in transit return to their source.",
            example: "/v1/transfers/t-1/cancel",
            body: .cancelTransfer
        ),
        command(
            .release,
            path: "/v1/reservations/{reservation}/cancel",
            need: .books,
            id: "cancelOrder",
            summary: "Cancels an order, or some of its units",
            description: """
                Without `lines`, everything that is still open is cancelled. At an offline store, the cancellation \
                waits for that store, as `routing.wait` shows.
                """,
            example: "/v1/reservations/2c80e766-d348-43e6-847c-fe45112c746e/cancel",
            body: .cancelOrder
        ),
        command(
            .moveOrder,
            path: "/v1/reservations/{reservation}/move",
            need: .books,
            id: "moveOrder",
            summary: "Moves an order, or some of its units, to another location",
            description: """
                For admins and managers. The order keeps its number, prices and payment. If a store with an agent has \
                the units, the move waits for that store, as `routing.wait` shows.
                """,
            example: "/v1/reservations/2c80e766-d348-43e6-847c-fe45112c746e/move",
            body: .moveOrder
        ),
        command(
            .decideOrder,
            path: "/v1/reservations/{reservation}/decide",
            need: .books,
            id: "decideOrder",
            summary: "Ends an order's wait without the store",
            description: """
                For admins and managers. A request is served from its backing or declined. A move or a cancellation \
                takes effect, and a conflict opens if a till hands the goods over all the same.
                """,
            example: "/v1/reservations/2c80e766-d348-43e6-847c-fe45112c746e/decide",
            body: .decideOrder
        ),
        command(
            .reportMissing,
            path: "/v1/reservations/{reservation}/report-missing",
            need: .books,
            id: "reportMissing",
            summary: "Records that goods of an order were not found",
            description: """
                The item's units there that are promised to nobody go off sale until they are counted. A delivery \
                moves on by itself, and any other order is at risk.
                """,
            example: "/v1/reservations/2c80e766-d348-43e6-847c-fe45112c746e/report-missing",
            body: .reportMissing
        ),
        command(
            .resolveConflict,
            path: "/v1/conflicts/{conflict}/resolve",
            need: .books,
            id: "resolveConflict",
            summary: "Closes a conflict",
            description: """
                For admins and managers. `APPLY` books the pending units or adopts the store's price. `DISMISS` \
                changes nothing else.
                """,
            example: "/v1/conflicts/5-100000001-0-0/resolve",
            body: .resolution
        ),
    ]

    static let batch: StaffHandler = command(
        .batch,
        path: "/v1/batches",
        need: .books,
        label: "batch",
        id: "writeBatch",
        summary: "Applies up to 100 writes, all of them or none",
        description: "Each write has the `path` and the `body` of another route of this group.",
        body: .batch,
        problems: writes.flatMap { $0.command.map { Reason.of($0.kind) } ?? [] }
    )

    static let writeRoutes = RouteTable(writes.map(\.route))
}
