import HTTPCommon
import HTTPSupport
import Ledger
import LedgerAPI
import NIOHTTP1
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
            body: "StockPolicyRequest",
            read: { body, _ throws(HTTPProblem) in .setStockPolicy(try SetStockPolicy(body)) }
        ),
        command(
            .cancelTransfer,
            path: "/v1/transfers/{transfer}/cancel",
            need: .books,
            label: "cancel_transfer",
            id: "cancelTransfer",
            summary: "Cancels a transfer",
            description: "Goods in transit return to their source.",
            example: "/v1/transfers/t-1/cancel",
            body: "CancelTransferRequest",
            read: { body, target throws(HTTPProblem) in
                let members = try BodyMembers(body, allowing: ["reason"])
                return .cancelTransfer(
                    CancelTransfer(
                        transfer: try target.name(),
                        reason: try members.identifier(ifAny: "reason")
                    )
                )
            }
        ),
        command(
            .release,
            path: "/v1/reservations/{reservation}/cancel",
            need: .books,
            label: "cancel_order",
            id: "cancelOrder",
            summary: "Cancels an order, or some of its units",
            description: "Without `lines`, everything that is still open is cancelled.",
            example: "/v1/reservations/2c80e766-d348-43e6-847c-fe45112c746e/cancel",
            body: "CancelOrderRequest",
            read: { body, target throws(HTTPProblem) in
                .release(try Release(body, of: target.name()))
            }
        ),
        command(
            .resolveConflict,
            path: "/v1/conflicts/{conflict}/resolve",
            need: .books,
            label: "resolve_conflict",
            id: "resolveConflict",
            summary: "Closes a conflict",
            description: """
                For admins and managers. `APPLY` books the pending units or adopts the store's price. `DISMISS` \
                changes nothing else.
                """,
            example: "/v1/conflicts/5-100000001-0-0/resolve",
            body: "ResolutionRequest",
            read: { body, target throws(HTTPProblem) in
                .resolveConflict(try ResolveConflict(body, at: target))
            }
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
        body: "BatchRequest",
        problems: writes.flatMap { $0.command.map { Reason.of($0.kind) } ?? [] },
        read: { body, _ throws(HTTPProblem) in .batch(try Batch(body)) }
    )

    fileprivate static let writeRoutes = RouteTable(writes.map(\.route))
}

extension SetStockPolicy {
    fileprivate init(_ body: BodyValue) throws(HTTPProblem) {
        let members = try BodyMembers(
            body,
            allowing: ["sku", "location", "safetyStock", "backorderLimit", "expectedVersion"]
        )
        self.init(
            sku: try members.identifier("sku"),
            location: try members.identifier("location"),
            safetyStock: try members.integer(ifAny: "safetyStock"),
            backorderLimit: try members.integer(ifAny: "backorderLimit"),
            expectedVersion: try members.expectedVersion()
        )
    }
}

extension Release {
    fileprivate init(_ body: BodyValue, of reservation: ReservationID) throws(HTTPProblem) {
        let members = try BodyMembers(body, allowing: ["lines", "reason"])
        let lines = try members.objects(ifAny: "lines", allowing: ["sku", "location", "quantity"])
        // The command reads an empty list as "everything", which a client with an empty selection doesn't mean.
        guard lines?.isEmpty != true else {
            throw members.problem("lines", "must not be empty; omit it to cancel the whole order")
        }
        self.init(
            reservation: reservation,
            lines: try (lines ?? []).map { line throws(HTTPProblem) in
                StockLine(
                    sku: try line.identifier("sku"),
                    location: try line.identifier("location"),
                    quantity: try line.integer("quantity")
                )
            },
            reason: try members.identifier(ifAny: "reason")
        )
    }
}

extension ResolveConflict {
    fileprivate init(_ body: BodyValue, at target: RequestTarget) throws(HTTPProblem) {
        let id: Reference = try target.name()
        guard let conflict = StoreRecordKey(id.text) else { throw .notFound }
        let members = try BodyMembers(body, allowing: ["decision", "reason"])
        let decisions: [String: Decision] = ["APPLY": .apply, "DISMISS": .dismiss]
        guard let decision = decisions[try members.text("decision")] else {
            throw members.problem("decision", "must be APPLY or DISMISS")
        }
        let reason: Reference = try members.identifier("reason")
        self.init(conflict: conflict, decision: decision, reason: reason)
    }
}

extension Batch {
    fileprivate init(_ body: BodyValue) throws(HTTPProblem) {
        let members = try BodyMembers(body, allowing: ["writes"])
        let writes = try members.objects(ifAny: "writes", allowing: ["path", "body"]) ?? []
        guard (1...LedgerLimits.batchCommandsMax).contains(writes.count) else {
            throw members.problem("writes", "must be 1 to \(LedgerLimits.batchCommandsMax)")
        }
        var commands: [Command] = []
        for (index, write) in writes.enumerated() {
            do throws(HTTPProblem) {
                let target = StaffHandler.writeRoutes.target(try write.text("path"), method: .POST)
                let read = StaffHandler.writes.first { $0.route == target.route }?.command?.read
                guard let read, target.query.isEmpty else {
                    throw write.problem("path", "must be that of a write, such as /v1/items:upsert")
                }
                guard let body = write.value("body"), case .object = body else {
                    throw write.problem("body", "must be an object")
                }
                commands.append(try read(body, target))
            } catch {
                throw error.naming(write: index)
            }
        }
        self.init(commands: commands)
    }
}

extension HTTPProblem {
    /// Returns the problem with the index of the batch's write that caused it.
    func naming(write index: Int) -> HTTPProblem {
        var problem = self
        problem.members.append(Member(name: "write", value: .number(UInt64(index))))
        return problem
    }
}
