import GRPCWire
public import Ledger
import LedgerAPI
public import NIOCore
public import NIOPosix

/// A cluster client that fails over between nodes and never causes a command to be applied twice.
///
/// Every command has a request id, which the client generates unless the caller supplies one. The client retries with
/// the same id until it gets an answer or times out. If a call fails with ``EstoqueError/isOutcomeUnknown``, the caller
/// can safely repeat it with that id.
/// Cancelling the caller's task stops further retries, but the attempt in flight runs until
/// ``ClientOptions/attemptTimeout``, because its command may be applied whether or not the caller waits.
public final class EstoqueClient: CommandSender {
    /// The name that the journal records as the sender of the commands.
    public let actor: Ledger.Actor
    private let nodes: NodeDirectory
    let failover: Failover
    /// A sender that batches the commands of concurrent callers into few messages.
    public let session: Session

    /// Creates a client, which connects on first use.
    /// - Parameters:
    ///   - nodes: At least one of the cluster's nodes. The client can find a leader that isn't listed.
    ///   - actor: The name that the journal records as the sender of the commands.
    ///   - options: Timeouts, limits and credentials.
    ///   - group: The event loops that run the connections.
    public init(
        nodes: [NodeAddress],
        actor: Ledger.Actor,
        options: ClientOptions = ClientOptions(),
        group: any EventLoopGroup = MultiThreadedEventLoopGroup.singleton
    ) {
        self.actor = actor
        self.nodes = NodeDirectory(nodes, group: group, options: options)
        failover = Failover(nodes: self.nodes, options: options)
        session = Session(actor: actor, failover: failover)
    }

    /// Closes every connection, which fails the calls in flight.
    public func close() async { await nodes.close() }

    /// Sends a request as a unary call, with the retries that ``CommandSender`` describes.
    public func send(
        _ request: Request,
        timeout: Duration? = nil
    ) async throws(EstoqueError) -> Answer {
        try request.checkIsCommand()
        return try await send(
            CommandMethod(request.command),
            request.methodBytes,
            request.id,
            timeout
        )
    }

    /// Makes a dry run of a request, which changes nothing and doesn't use up the request id.
    /// - Returns: The answer that the request would get, marked as `validated`; never a refusal.
    /// - Throws: The refusal that the request would get, or the failure that prevented an answer.
    public func validate(
        _ request: Request,
        timeout: Duration? = nil
    ) async throws(EstoqueError) -> Answer {
        try request.checkIsCommand()
        return try await send(
            CommandMethod(request.command),
            request.validationBytes,
            request.id,
            timeout
        )
    }

    /// Sends an encoded command as a unary call, and retries until it is answered or times out.
    func send(
        _ method: CommandMethod,
        _ bytes: [UInt8],
        _ id: RequestID,
        _ timeout: Duration?
    ) async throws(EstoqueError) -> Answer {
        try await failover.send(id, timeout: timeout) { link, time in
            await withCheckedContinuation { continuation in
                link.connection.onLoop { _ in
                    link.unary.call(method, bytes, within: time) {
                        continuation.resume(returning: $0)
                    }
                }
            }
        }
    }

    /// Sends several independent requests in one call, which is not atomic.
    /// - Returns: The result of each request, in order. Requests that a change of leader interrupted aren't retried;
    ///   send them again with the same ids.
    /// - Throws: The failure of the call as a whole.
    public func batch(
        _ requests: [Request],
        timeout: Duration? = nil
    ) async throws(EstoqueError) -> [Result<Answer, EstoqueError>] {
        for request in requests { try request.checkIsCommon() }
        let results: [CommandResult]
        do throws(Failover.Failure) {
            results = try await failover.run(timeout: timeout) { link, time in
                await withCheckedContinuation { continuation in
                    link.connection.onLoop { _ in
                        link.unary.batch(requests, within: time) { results in
                            continuation.resume(returning: Failover.Attempt(results))
                        }
                    }
                }
            }
        } catch {
            throw EstoqueError(error.problem, isOutcomeUnknown: error.isOutcomeUnknown)
        }
        return zip(requests, results).map { request, result in
            Result { () throws(EstoqueError) in try result.answer(to: request.id) }
        }
    }
}

extension Failover {
    /// Runs attempts to send a command until one is answered, and throws if the answer is a refusal.
    func send(
        _ id: RequestID,
        timeout: Duration?,
        _ attempt: (NodeLink, AttemptTime) async -> CommandResult
    ) async throws(EstoqueError) -> Answer {
        let answer: Answer
        do throws(Failure) {
            answer = try await run(timeout: timeout) { link, time in
                switch await attempt(link, time) {
                case .answered(let answer): .done(answer)
                case .failed(let problem): .failed(problem)
                }
            }
        } catch {
            throw EstoqueError(
                error.problem,
                isOutcomeUnknown: error.isOutcomeUnknown,
                requestID: id
            )
        }
        return try CommandResult.answered(answer).answer(to: id)
    }
}

extension Failover.Attempt {
    init(_ result: Result<Value, Problem>) {
        switch result {
        case .success(let value): self = .done(value)
        case .failure(let problem): self = .failed(problem)
        }
    }
}

extension CommandResult {
    /// Returns the answer, or throws an `EstoqueError` for a refusal or a failure.
    fileprivate func answer(to id: RequestID) throws(EstoqueError) -> Answer {
        switch self {
        case .failed(let problem):
            throw EstoqueError(
                problem,
                isOutcomeUnknown: problem.leavesOutcomeUnknown,
                requestID: id
            )
        case .answered(let answer):
            guard let refusal = answer.refusal else { return answer }
            throw EstoqueError(answer.problem(of: refusal), refused: answer, requestID: id)
        }
    }
}
