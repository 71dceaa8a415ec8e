import GRPCWire
import LedgerAPI
import NIOCore
import NodeInterface
import Replica
import Synchronization

/// The Batch method, which runs several independent commands and answers them in one response.
extension LedgerServices {
    func registerBatch(in router: inout GRPCRouter) {
        router.unary(ServicePath.batch) { bytes, call in
            var requester = requester(of: call)
            if call.header(APILimits.hurryMetadataName) != nil {
                requester.options.priority = .hurried
            }
            let (deadline, handle) = (deadline(of: call), call.handle)
            call.work(on: bytes) { [requester] bytes in
                do throws(Problem) {
                    let commands = try SessionCodec.batchRequests(from: bytes.readableBytesSpan)
                    guard !commands.isEmpty else {
                        throw Problem(
                            InvalidRequest(field: "commands", "must contain at least one command")
                        )
                    }
                    let batch = BatchCall(
                        handle,
                        count: commands.count,
                        bytesMax: limits.batchAnswerBytesMax
                    )
                    submit(commands, of: batch, by: requester, deadline: deadline)
                } catch {
                    handle.fail(GRPCStatus(error))
                }
            }
        }
    }

    private func submit(
        _ commands: [TaggedRequest],
        of batch: BatchCall,
        by requester: Requester,
        deadline: NIODeadline
    ) {
        var requests: [IncomingRequest] = []
        var indices: [Int] = []
        requests.reserveCapacity(commands.count)
        indices.reserveCapacity(commands.count)
        for (index, command) in commands.enumerated() {
            switch command.request {
            case .failure(let invalid):
                batch.take(.failed(Problem(invalid)), at: index)
            case .success(let request):
                requests.append(request)
                indices.append(index)
            }
        }
        submit(requests, by: requester, deadline: deadline) { [indices] place, result in
            batch.take(result, at: indices[place])
        }
    }
}

/// Collects the answers to one Batch in command order, and responds once the last has arrived.
///
/// Each answer is encoded on the thread that delivers it, so that the event loop never encodes thousands at once.
private final class BatchCall: Sendable {
    private struct Answers {
        /// The encoded answers that arrived before the answers to earlier commands.
        var early: [[UInt8]?]
        /// The number of answers already appended to `bytes`.
        var written = 0
        var bytes: [UInt8] = []
        /// The bytes that may still be spent on answers; negative once an answer hasn't fit.
        var bytesLeft: Int
    }

    private let call: GRPCServerCallHandle
    private let answers: Mutex<Answers>

    init(_ call: GRPCServerCallHandle, count: Int, bytesMax: Int) {
        self.call = call
        var answers = Answers(early: Array(repeating: nil, count: count), bytesLeft: bytesMax)
        answers.bytes.reserveCapacity(count * 160 + 1_024)
        self.answers = Mutex(answers)
    }

    func take(_ result: CommandResult, at index: Int) {
        let response = answers.withLock { answers -> [UInt8]? in
            guard index == answers.written else {
                var bytes: [UInt8] = []
                Self.append(result, at: index, to: &bytes, left: &answers.bytesLeft)
                answers.early[index] = bytes
                return nil
            }
            Self.append(result, at: index, to: &answers.bytes, left: &answers.bytesLeft)
            answers.written += 1
            while answers.written < answers.early.count,
                let next = answers.early[answers.written].take()
            {
                answers.bytes += next
                answers.written += 1
            }
            return answers.written == answers.early.count ? answers.bytes : nil
        }
        if let response { call.respond(ByteBuffer(bytes: response)) }
    }

    /// Appends an answer, or an error if the size limit is reached; a Batch about large holds could yield gigabytes.
    private static func append(
        _ result: CommandResult,
        at index: Int,
        to bytes: inout [UInt8],
        left: inout Int
    ) {
        let (tag, start) = (UInt64(index), bytes.count)
        guard case .answered = result else {
            return SessionCodec.append(result, tag: tag, to: &bytes)
        }
        if left >= 0 {
            SessionCodec.append(result, tag: tag, to: &bytes)
            left -= bytes.count - start
        }
        guard left < 0 else { return }
        bytes.removeLast(bytes.count - start)
        SessionCodec.append(.failed(.answerLeftOut), tag: tag, to: &bytes)
    }
}
