import GRPCWire
import Ledger
import LedgerAPI
import NIOCore

/// One Session stream to one node, confined to the connection's event loop.
///
/// The commands submitted during one turn of the loop are sent as one message at the end of that turn. While
/// `messagesUnansweredMax` messages are unanswered, commands accumulate instead, so a slower node gets larger messages.
/// The states are idle (no call), open, and draining, which can follow either. When a call ends, its commands fail, and
/// the next submission starts a new call.
final class SessionStream {
    /// A command that has not been sent yet.
    struct Submission {
        var request: Request
        var deadline: NIODeadline
        var completion: (CommandResult) -> Void
    }

    private let connection: GRPCClientConnection
    private let limits: SessionLimits
    private var call: GRPCClientCall?
    private var callCount = 0
    private var waiting = CircularBuffer<Submission>()
    private var sent = CommandSlots()
    private var messagesSent: UInt64 = 0
    /// The number of the newest message that counts as answered, along with all earlier ones.
    ///
    /// Invariant: `messagesAnswered <= messagesSent`.
    private var messagesAnswered: UInt64 = 0
    private var isFlushScheduled = false
    private var isDraining = false
    private var sweep: Scheduled<Void>?
    private var bytes: [UInt8] = []

    /// The interval between checks for commands whose deadline has passed.
    private static let sweepInterval = TimeAmount.milliseconds(25)
    /// No more commands are added to a message of this size, which is well under a node's limit.
    private static let messageBytesMax = 1_024 * 1_024

    init(connection: GRPCClientConnection, limits: SessionLimits) {
        self.connection = connection
        self.limits = limits
    }

    /// Sends a command with the next message; `completion` runs once, on the loop.
    func submit(_ submission: Submission) {
        guard !isDraining else {
            submission.completion(.failed(.goingAway))
            return
        }
        guard waiting.count + sent.count < limits.commandsMax else {
            submission.completion(.failed(.tooManyInFlight))
            return
        }
        waiting.append(submission)
        scheduleFlush()
        scheduleSweep()
    }

    private func scheduleFlush() {
        guard !isFlushScheduled else { return }
        isFlushScheduled = true
        connection.eventLoop.assumeIsolated().execute { [self] in
            isFlushScheduled = false
            flush()
        }
    }

    // MARK: Sending

    private func flush() {
        while !waiting.isEmpty,
            messagesSent - messagesAnswered < UInt64(limits.messagesUnansweredMax)
        {
            let call = openCall()
            // A call that ended at once has already failed the waiting commands. A call that isn't writable triggers
            // another flush when it becomes writable.
            guard !call.isFinished, call.isWritable, !waiting.isEmpty else { return }
            guard call.send(nextMessage()) else {
                call.cancel()
                return
            }
        }
    }

    private func nextMessage() -> ByteBuffer {
        messagesSent += 1
        bytes.removeAll(keepingCapacity: true)
        var commands = 0
        while commands < limits.commandsPerMessageMax, bytes.count < Self.messageBytesMax,
            let submission = waiting.popFirst()
        {
            let tag = sent.insert(
                CommandSlots.Sent(
                    message: messagesSent,
                    deadline: submission.deadline,
                    completion: submission.completion
                )
            )
            SessionCodec.append(submission.request, tag: tag, to: &bytes)
            commands += 1
        }
        return ByteBuffer(bytes: bytes)
    }

    private func openCall() -> GRPCClientCall {
        if let call { return call }
        callCount += 1
        let number = callCount
        let opened = connection.startCall(ServicePath.session) { [weak self] event in
            guard let self, number == callCount else { return }
            handle(event)
        }
        if !opened.isFinished { call = opened }
        return opened
    }

    /// Stops sending because the node has sent GOAWAY; the node still answers the commands that it has received.
    func drain() {
        isDraining = true
        call?.closeSending()
        failWaiting(.goingAway)
    }

    private func failWaiting(_ problem: Problem) {
        let unsent = waiting
        waiting.removeAll()
        for submission in unsent { submission.completion(.failed(problem)) }
    }

    // MARK: Answers

    private func handle(_ event: GRPCClientCallEvent) {
        switch event {
        case .initialMetadata: break
        case .writable: scheduleFlush()
        case .message(let message): receive(message)
        case .finished(let end):
            call = nil
            failAll(with: end)
        }
    }

    private func receive(_ message: ByteBuffer) {
        guard let results = SessionCodec.results(from: message.readableBytesSpan) else {
            // An unreadable message could be the answer to any of the commands, so fail them all.
            call?.cancel()
            return
        }
        for result in results {
            guard let command = sent.remove(result.tag) else { continue }
            messagesAnswered = max(messagesAnswered, command.message)
            command.completion(result.result)
        }
        noteQuiet()
        if !waiting.isEmpty { scheduleFlush() }
    }

    /// Counts every sent message as answered once no command is in flight, even if its commands timed out.
    private func noteQuiet() {
        if sent.isEmpty { messagesAnswered = messagesSent }
    }

    private func failAll(with end: GRPCCallEnd) {
        let lost = sent.removeAll()
        noteQuiet()
        let problem = Problem(end)
        for command in lost { command.completion(.failed(problem.orLost)) }
        failWaiting(problem.orNeverSent)
    }

    // MARK: Deadlines

    private func scheduleSweep() {
        guard sweep == nil, !(sent.isEmpty && waiting.isEmpty) else { return }
        sweep = connection.eventLoop.assumeIsolated().scheduleTask(in: Self.sweepInterval) {
            [weak self] in
            self?.expire()
        }
    }

    private func expire() {
        sweep = nil
        let now = NIODeadline.now()
        let overdue = sent.removeExpired(at: now)
        var unsent: [Submission] = []
        waiting.removeAll { submission in
            guard submission.deadline <= now else { return false }
            unsent.append(submission)
            return true
        }
        noteQuiet()
        for command in overdue { command.completion(.failed(.noAnswerInTime)) }
        for submission in unsent { submission.completion(.failed(.neverSent)) }
        if !waiting.isEmpty { scheduleFlush() }
        scheduleSweep()
    }
}

extension Problem {
    /// The stream's error as it applies to a command that was already sent, whose outcome is therefore unknown.
    fileprivate var orLost: Problem {
        guard reason == .unreachable || reason == .cancelled || code == .ok else { return self }
        var lost = self
        lost.code = .unavailable
        lost.reason = .connectionLost
        return lost
    }

    /// The stream's error as it applies to a command that wasn't sent yet, and so certainly wasn't applied.
    fileprivate var orNeverSent: Problem {
        guard reason == .connectionLost || reason == .cancelled || code == .ok else { return self }
        return .unreachable(message)
    }

    fileprivate static var goingAway: Problem { .unreachable("the connection is closing") }
}
