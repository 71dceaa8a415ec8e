import HTTPCommon
import HTTPSupport
import JSON
import Ledger
import NIOHTTP1
import NodeRoutes
import Shapes

/// The bodies of the writes that a back office needs besides those of a till.
extension RequestBody<Command> {
    static let stockPolicy = Self("StockPolicyRequest") { body in
        .setStockPolicy(
            SetStockPolicy(
                sku: body.identifier("sku"),
                location: body.identifier("location"),
                safetyStock: body.integer(ifAny: "safetyStock"),
                backorderLimit: body.integer(ifAny: "backorderLimit"),
                expectedVersion: body.expectedVersion()
            )
        )
    }

    static let cancelTransfer = Self("CancelTransferRequest") { body in
        .cancelTransfer(CancelTransfer(transfer: body.subject(), reason: body.reason()))
    }

    static let resolution = Self("ResolutionRequest") { body in
        let blank = StoreRecordKey(kind: .oversold, place: 0, sequence: 0, line: 0)
        let conflict = body.subject { StoreRecordKey($0) } ?? blank
        let choices: KeyValuePairs<String, ResolveConflict.Decision> = [
            "APPLY": .apply, "DISMISS": .dismiss,
        ]
        let decision =
            body.required("decision", body.choice(ifAny: "decision", choices)) ?? .dismiss
        let reason: Reference = body.identifier("reason")
        return .resolveConflict(
            ResolveConflict(conflict: conflict, decision: decision, reason: reason)
        )
    }

    static let batch = Self("BatchRequest") { body in
        let writes = body.objects("writes", BodyMembers.nonEmptyList)
        let counts = 1...LedgerLimits.batchCommandsMax
        body.check(counts.contains(writes.count), "writes", "must be 1 to \(counts.upperBound)")
        let commands = writes.enumerated().compactMap { index, write -> Command? in
            let earlierFailure = body.failure
            let command = write.batchedCommand()
            body.failure = earlierFailure ?? body.failure?.naming(write: index)
            return command
        }
        return .batch(Batch(commands: commands))
    }
}

extension BodyMembers {
    /// Parses one write of a batch, as the route with its `path` would parse its `body`.
    fileprivate func batchedCommand() -> Command? {
        let (path, body) = (text("path"), value("body", ["type": "object"]))
        require("body")
        guard failure == nil else { return nil }
        let target = StaffHandler.writeRoutes.target(path, method: .POST)
        let form = StaffHandler.writes.first { $0.route == target.route }?.command?.body
        guard let form, target.query.isEmpty else {
            return fail("path", "must be that of a write, such as /v1/items:upsert")
        }
        guard let body, case .object = body else { return fail("body", "must be an object") }
        do { return try form.parse(body, about: target.subject) } catch { failure = error }
        return nil
    }
}

extension HTTPProblem {
    /// Returns the problem with the index of the batch's write that caused it.
    func naming(write index: Int) -> HTTPProblem {
        var problem = self
        problem.members += ["write": .integer(Int64(index))]
        return problem
    }
}
