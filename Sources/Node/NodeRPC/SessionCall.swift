import GRPCWire
import LedgerAPI
import NIOCore
import NodeInterface
import Replica

extension LedgerServices {
    func registerSession(in router: inout GRPCRouter) {
        router.streaming(ServicePath.session) { call in
            SessionCall(services: self, call: call).start()
        }
    }
}

/// One Session: commands in, each with its client's tag; answers out in any order.
///
/// All answers that one turn of the node brings leave in one message, unless they are long.
private final class SessionCall {
    private let services: LedgerServices
    private let call: GRPCServerCall
    private let loop: any EventLoop
    private var inFlight = 0
    /// A message is being read and submitted; its commands are counted afterwards, though they may be answered before.
    private var isTakingIn = false
    /// Encoded answers that wait for the end of the turn.
    private var answers: [UInt8] = []
    private var isSendScheduled = false
    private var hasClientEnded = false
    /// The server is shutting down: the session ends once everything in flight is answered.
    private var isDraining = false
    private var isOver = false

    init(services: LedgerServices, call: GRPCServerCall) {
        self.services = services
        self.call = call
        loop = call.channel.eventLoop
    }

    func start() {
        call.onEvent = { [self] event in
            switch event {
            case .message(let bytes):
                receive(bytes)
            case .requestsEnded:
                hasClientEnded = true
                finishIfDone()
            case .writable:
                break
            case .draining:
                isDraining = true
                finishIfDone()
            case .cancelled:
                isOver = true
            }
        }
    }

    private func receive(_ bytes: ByteBuffer) {
        let intake = SessionIntake(
            services: services,
            requester: services.requester(of: call),
            deadline: services.deadline(of: call),
            isDraining: isDraining,
            inFlight: inFlight
        )
        let bound = NIOLoopBound(self, eventLoop: loop)
        isTakingIn = true
        call.work(on: bytes) { [loop] bytes in
            intake.submit(bytes) { result, tag in
                loop.runNowOrLater(bound) { $0.take(result, tag: tag) }
            }
        } then: { [self] result in
            isTakingIn = false
            switch result {
            case .failure(let problem): end(problem)
            case .success(let taken):
                inFlight += taken.submitted
                answers += taken.refusals
                if answers.isEmpty { finishIfDone() } else { sendSoon() }
            }
        }
    }

    private func take(_ result: CommandResult, tag: UInt64) {
        inFlight -= 1
        guard !isOver else { return }
        SessionCodec.append(result, tag: tag, to: &answers)
        if isMessageFull { sendAnswers() } else { sendSoon() }
    }

    private var isMessageFull: Bool { answers.count >= services.limits.sessionMessageBytesMax }

    private func sendSoon() {
        guard !isSendScheduled else { return }
        isSendScheduled = true
        let bound = NIOLoopBound(self, eventLoop: loop)
        loop.assumeIsolated().execute {
            bound.value.isSendScheduled = false
            bound.value.sendAnswers()
        }
    }

    private func sendAnswers() {
        guard !isOver, !answers.isEmpty else { return }
        call.send(ByteBuffer(bytes: answers))
        answers.removeAll(keepingCapacity: !isMessageFull)
        finishIfDone()
    }

    private func finishIfDone() {
        guard hasClientEnded || isDraining, !isTakingIn, inFlight == 0, answers.isEmpty, !isOver
        else { return }
        isOver = true
        if hasClientEnded {
            call.finish()
        } else {
            call.fail(GRPCStatus(.notReady(retryDelay: services.limits.retryDelay)))
        }
    }

    private func end(_ problem: Problem) {
        isOver = true
        call.fail(GRPCStatus(problem))
    }
}

/// What a Session does with one message, on any thread, by how things stood when it came.
private struct SessionIntake {
    struct Taken {
        var submitted: Int
        /// The encoded answers of the other commands.
        var refusals: [UInt8]
    }

    let services: LedgerServices
    let requester: LedgerServices.Requester
    let deadline: NIODeadline
    let isDraining: Bool
    let inFlight: Int

    /// A session usually carries the sales of many callers, so only a very long message is bulk work.
    ///
    /// A session with a long backlog goes through the window at full width, because it could never catch up at less.
    private func priority(bytes: Int, commands: Int) -> Write.Priority {
        if bytes >= 256 << 10 { return .bulk }
        return inFlight + commands > 2_048 ? .hurried : .interactive
    }

    func submit(
        _ bytes: ByteBuffer,
        completion: @escaping @Sendable (CommandResult, _ tag: UInt64) -> Void
    ) -> Result<Taken, Problem> {
        let commands: [TaggedRequest]
        do throws(Problem) {
            commands = try SessionCodec.sessionRequests(from: bytes.readableBytesSpan)
        } catch {
            return .failure(error)
        }
        var valid: [IncomingRequest] = []
        var tags: [UInt64] = []
        var refusals: [UInt8] = []
        valid.reserveCapacity(commands.count)
        tags.reserveCapacity(commands.count)
        for tagged in commands {
            switch admit(tagged, behind: valid.count) {
            case .failure(let problem):
                SessionCodec.append(.failed(problem), tag: tagged.tag, to: &refusals)
            case .success(let request):
                valid.append(request)
                tags.append(tagged.tag)
            }
        }
        var requester = requester
        requester.options.priority = priority(bytes: bytes.readableBytes, commands: valid.count)
        services.submit(valid, by: requester, deadline: deadline) { [tags] in
            completion($1, tags[$0])
        }
        return .success(Taken(submitted: valid.count, refusals: refusals))
    }

    private func admit(
        _ tagged: TaggedRequest,
        behind admitted: Int
    ) -> Result<IncomingRequest, Problem> {
        guard !isDraining else {
            // Else a client that goes on sending would hold up the shutdown to its bitter end.
            return .failure(.notReady(retryDelay: services.limits.retryDelay))
        }
        guard inFlight + admitted < services.limits.commandsInFlightMax else {
            return .failure(.overloaded(retryDelay: services.limits.retryDelay))
        }
        return tagged.request.mapError(Problem.init)
    }
}

extension EventLoop {
    /// Does some work with what is bound to this loop: at once when it is the loop that calls, else as
    /// its next task.
    @inline(__always)
    fileprivate func runNowOrLater<Value>(
        _ bound: NIOLoopBound<Value>,
        _ work: @escaping @Sendable (Value) -> Void
    ) {
        if inEventLoop {
            work(bound.value)
        } else {
            execute { work(bound.value) }
        }
    }
}
