import Access
import GRPCWire
import Ledger
import LedgerAPI
import NIOCore

/// Trace ids, the access log and the audit trail of gRPC calls.
///
/// Every method that takes a `GRPCServerCall` must run on that call's event loop.
extension LedgerServices {
    func origin(of call: GRPCServerCall) -> RequestOrigin {
        RequestOrigin(
            address: call.peerAddress.flatMap { IPAddress($0) }.map {
                trustedProxies.client(behind: $0, forwardedFor: call.headerList("x-forwarded-for"))
            },
            trace: RequestTrace(call.header)
        )
    }

    /// Echoes a call's trace ids in its response, and writes its access log line when the call ends.
    func trace(_ call: GRPCServerCall) {
        for (name, value) in RequestTrace(call.header).headers {
            call.responseMetadata.add(value, for: name)
        }
        guard let requestLog, requestLog.isAccessLogOn else { return }
        let (path, start) = (call.path, NIODeadline.now())
        let (caller, origin) = (callerName(of: call), origin(of: call))
        call.whenEnded { status in
            requestLog.finished(
                "gRPC",
                path,
                status: "\(status.code)",
                since: start,
                by: caller,
                from: origin
            )
        }
    }

    /// Returns a thread-safe function that writes audit lines attributed to the call's sender.
    func auditor(of call: GRPCServerCall) -> @Sendable (String, [String: String]) -> Void {
        let (caller, origin) = (callerName(of: call), origin(of: call))
        return { [requestLog] in requestLog?.audit($0, $1, by: caller, from: origin) }
    }

    /// Audits the start and the end of a call that exports data from the node, such as a backup.
    ///
    /// The start has its own line, because data may have left the node even if the call never completes.
    func auditTransfer(_ what: String, in call: GRPCServerCall) {
        let audit = auditor(of: call)
        audit("\(what) started", [:])
        call.whenEnded { audit("\(what) ended", ["outcome": "\($0.code)"]) }
    }

    /// Wraps a completion so that it records the grants and revocations among `incoming`.
    func auditingGrants(
        in incoming: [IncomingRequest],
        by grant: AccessGrant?,
        from origin: RequestOrigin,
        _ completion: @escaping @Sendable (Int, CommandResult) -> Void
    ) -> @Sendable (Int, CommandResult) -> Void {
        // Only the first request is checked, because Batches and Sessions can't carry `SetAccess`.
        guard let requestLog, let first = incoming.first, !first.validateOnly,
            case .setAccess(let change) = first.request.command
        else { return completion }
        return { index, result in
            defer { completion(index, result) }
            let position: Position?
            switch result {
            case .answered(let answer) where answer.outcome == .done && !answer.replayed:
                position = answer.position
            case .failed(let problem) where problem.reason == .outcomeUnknown: position = nil
            default: return
            }
            requestLog.audit(
                change,
                actor: first.request.actor,
                position: position,
                by: grant?.name,
                from: origin
            )
        }
    }

    private func callerName(of call: GRPCServerCall) -> Ledger.Actor? {
        authorizer?.grant(on: call.channel, token: call.token)?.name
    }
}
