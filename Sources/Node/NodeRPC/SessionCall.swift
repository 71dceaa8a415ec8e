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

/// One streaming Session call, which receives tagged commands and sends their answers in any order.
///
/// The answers from one turn of the node are sent in one message, unless they exceed its size limit.
private final class SessionCall {
    private let services: LedgerServices
    private let call: GRPCServerCall
    private let loop: any EventLoop
    private var inFlight = 0
    /// Whether a message is being decoded; its commands are added to `inFlight` afterwards, possibly after their
    /// answers.
    private var isTakingIn = false
    /// The encoded answers that will be sent at the end of the turn.
    private var answers: [UInt8] = []
    private var isSendScheduled = false
    private var hasClientEnded = false
    /// Whether the server is shutting down, in which case the session ends once all commands in flight are answered.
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

/// Decodes and submits one Session message on any thread, using the session's state from when the message arrived.
private struct SessionIntake {
    struct Taken {
        var submitted: Int
        /// The encoded errors for the commands that weren't submitted.
        var refusals: [UInt8]
    }

    let services: LedgerServices
    let requester: LedgerServices.Requester
    let deadline: NIODeadline
    let isDraining: Bool
    let inFlight: Int

    /// Returns a message's scheduling priority; only a very long one is bulk work, because sessions mostly carry sales.
    ///
    /// A session with a long backlog gets the scheduler's full window, because it could never catch up with less.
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
            // Refuse new commands, or a client that keeps sending would delay the shutdown until it times out.
            return .failure(.notReady(retryDelay: services.limits.retryDelay))
        }
        guard inFlight + admitted < services.limits.commandsInFlightMax else {
            return .failure(.overloaded(retryDelay: services.limits.retryDelay))
        }
        return tagged.request.mapError(Problem.init)
    }
}

extension EventLoop {
    /// Runs `work` with a loop-bound value: at once if called on this event loop, and otherwise as a queued task.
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
