import GRPCWire
import Ledger
import LedgerAPI
import NIOCore

/// Makes unary calls to one node.
///
/// It makes a single attempt for each call, and leaves retries to its owner.
struct UnaryConnection: Sendable {
    let connection: GRPCClientConnection

    /// Submits facts; `completion` also receives the number of facts that the store may have in flight.
    func submit(
        _ request: Request,
        within time: AttemptTime,
        completion: @escaping (CommandResult, _ credit: UInt32) -> Void
    ) {
        let bytes = ByteBuffer(bytes: request.methodBytes)
        connection.startUnary(
            CommandMethod.submitFacts.path,
            bytes,
            deadline: time.deadline,
            deadlineExtension: time.deadlineExtension
        ) { reply in
            switch reply {
            case .failure(let end): completion(CommandResult(end), 0)
            case .success(let reply):
                let (result, credit) = CommandResult.withCredit(reply.message.readableBytesSpan)
                completion(result ?? .failed(.unreadableAnswer), credit)
            }
        }
    }

    /// Sends an encoded command; must be called on the connection's event loop, where `completion` runs once.
    func call(
        _ method: CommandMethod,
        _ bytes: [UInt8],
        within time: AttemptTime,
        completion: @escaping (CommandResult) -> Void
    ) {
        connection.startUnary(
            method.path,
            ByteBuffer(bytes: bytes),
            deadline: time.deadline,
            deadlineExtension: time.deadlineExtension
        ) { reply in
            completion(Self.result(reply))
        }
    }

    /// Sends several commands in one Batch call; must be called on the connection's event loop.
    ///
    /// `completion` runs once, on the loop, with each command's result in order, or with the failure of the whole call.
    func batch(
        _ requests: [Request],
        within time: AttemptTime,
        completion: @escaping (Result<[CommandResult], Problem>) -> Void
    ) {
        var bytes: [UInt8] = []
        bytes.reserveCapacity(requests.count * 160)
        for request in requests { SessionCodec.append(request, to: &bytes) }
        connection.startUnary(
            ServicePath.batch,
            ByteBuffer(bytes: bytes),
            deadline: time.deadline,
            deadlineExtension: time.deadlineExtension
        ) { reply in
            completion(Self.results(reply, count: requests.count))
        }
    }

    private static func result(_ reply: Result<GRPCReply, GRPCCallEnd>) -> CommandResult {
        switch reply {
        case .failure(let end): return CommandResult(end)
        case .success(let reply):
            guard let answer = Answer(messageBytes: reply.message.readableBytesSpan) else {
                return .failed(.unreadableAnswer)
            }
            return .answered(answer)
        }
    }

    private static func results(
        _ reply: Result<GRPCReply, GRPCCallEnd>,
        count: Int
    ) -> Result<[CommandResult], Problem> {
        switch reply {
        case .failure(let end): return .failure(Problem(end))
        case .success(let reply):
            guard let results = SessionCodec.results(from: reply.message.readableBytesSpan),
                results.count == count,
                results.enumerated().allSatisfy({ $0.element.tag == UInt64($0.offset) })
            else { return .failure(.unreadableAnswer) }
            return .success(results.map(\.result))
        }
    }
}
