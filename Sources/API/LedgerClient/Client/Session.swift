public import Ledger
import LedgerAPI

/// Batches the commands of concurrent callers: those sent while a message is in flight share the next one.
///
/// A command costs about a tenth of a unary call. Use it for tills that share a process, and for imports.
public final class Session: CommandSender {
    /// The name that the journal records as the sender of the commands.
    public let actor: Ledger.Actor
    private let failover: Failover

    init(actor: Ledger.Actor, failover: Failover) {
        self.actor = actor
        self.failover = failover
    }

    /// Sends a request in the session's next message, with the retries that ``CommandSender`` describes.
    public func send(
        _ request: Request,
        timeout: Duration? = nil
    ) async throws(EstoqueError) -> Answer {
        try request.checkIsCommon()
        return try await failover.send(request.id, timeout: timeout) { link, time in
            await withCheckedContinuation { continuation in
                link.session.enqueue(request, deadline: time.deadline) {
                    continuation.resume(returning: $0)
                }
            }
        }
    }

    /// Sends a command and waits for its answer.
    public func submit(
        _ command: Command,
        id: RequestID = .mint(),
        timeout: Duration? = nil
    ) async throws(EstoqueError) -> Answer {
        try await send(command, id: id, timeout: timeout)
    }
}
