import GRPCWire
import LedgerAPI
import NIOCore

/// Sends reservations over a Session stream.
///
/// Requests share a message if they arrive in the same event loop tick, or while the limit of unanswered messages is
/// reached.
final class SessionPath: LoadPath {
    var connection: GRPCClientConnection?
    private let generator: LoadGenerator
    private var call: GRPCClientCall?
    private var callCount = 0
    private var waiting: [Int] = []
    /// For each client, the number of the message that carries its command in flight.
    private var sentIn: [Int: UInt64] = [:]
    private var messagesSent: UInt64 = 0
    /// The number of the latest message for which an answer has arrived.
    private var messagesAnswered: UInt64 = 0
    private var isFlushScheduled = false

    /// The maximum number of unanswered messages in flight.
    private static let messagesUnansweredMax: UInt64 = 4
    /// The maximum number of commands in one message.
    private static let commandsMax = 1_024

    init(_ generator: LoadGenerator) { self.generator = generator }

    func send(_ caller: Int) {
        guard connection != nil else {
            generator.settle(caller, Self.notConnected)
            return
        }
        waiting.append(caller)
        scheduleFlush()
    }

    private func scheduleFlush() {
        guard !isFlushScheduled else { return }
        isFlushScheduled = true
        generator.eventLoop.assumeIsolated().execute { [self] in
            isFlushScheduled = false
            flush()
        }
    }

    private func flush() {
        while !waiting.isEmpty, messagesSent - messagesAnswered < Self.messagesUnansweredMax {
            guard let call = openCall() else { return }
            guard call.isWritable else { return }
            messagesSent += 1
            var message = ByteBuffer()
            let callers = waiting.prefix(Self.commandsMax)
            waiting.removeFirst(callers.count)
            message.reserveCapacity(callers.count * generator.commandBytes)
            for caller in callers {
                sentIn[caller] = messagesSent
                generator.append(caller, to: &message)
            }
            guard call.send(message) else {
                call.cancel()
                return
            }
        }
    }

    private func openCall() -> GRPCClientCall? {
        if let call { return call }
        guard let connection else {
            fail(.open("not connected"))
            return nil
        }
        callCount += 1
        let number = callCount
        let opened = connection.startCall(ServicePath.session) { [weak self] event in
            guard let self, number == callCount else { return }
            handle(event)
        }
        call = opened.isFinished ? nil : opened
        return call
    }

    private func handle(_ event: GRPCClientCallEvent) {
        switch event {
        case .initialMetadata: break
        case .writable: scheduleFlush()
        case .message(let message): receive(message)
        case .finished(let end):
            call = nil
            fail(.open("\(end)"))
        }
    }

    private func receive(_ message: ByteBuffer) {
        let isRead = AnswerScan.entries(message.readableBytesSpan) { tag, end in
            guard let caller = ReserveTemplate.index(ofTag: tag),
                let message = sentIn.removeValue(forKey: caller)
            else { return }
            messagesAnswered = max(messagesAnswered, message)
            generator.settle(caller, end)
        }
        if !isRead { call?.cancel() }
        if !waiting.isEmpty { scheduleFlush() }
    }

    /// Reports `end` to every client that is waiting or in flight, because the stream has ended.
    private func fail(_ end: CommandOutcome) {
        messagesAnswered = messagesSent
        let lost = waiting + sentIn.keys.sorted()
        (waiting, sentIn) = ([], [:])
        for caller in lost { generator.settle(caller, end) }
    }
}
