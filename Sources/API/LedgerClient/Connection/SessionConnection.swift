package import GRPCWire
package import Ledger
package import LedgerAPI
package import NIOCore
import Synchronization

/// A thread-safe Session with one node, whose stream opens when the first command is submitted.
///
/// It makes a single attempt for each command, and leaves retries to its owner.
package final class SessionConnection: Sendable {
    /// The event loop that runs the stream and the completions.
    package let eventLoop: any EventLoop
    private let stream: NIOLoopBound<SessionStream>
    private let inbox = Mutex(Inbox())

    private struct Inbox {
        var commands: [Handed] = []
        /// Whether a task that drains the inbox is already scheduled on the event loop.
        var isAwaited = false
    }

    /// A command that another thread has queued for the event loop.
    private struct Handed: Sendable {
        var request: Request
        var deadline: NIODeadline
        var completion: @Sendable (CommandResult) -> Void
    }

    /// Creates a session; must be called on the connection's event loop.
    package init(on connection: GRPCClientConnection, limits: SessionLimits = SessionLimits()) {
        eventLoop = connection.eventLoop
        stream = NIOLoopBound(
            SessionStream(connection: connection, limits: limits),
            eventLoop: connection.eventLoop
        )
    }

    /// Submits a command; must be called on `eventLoop`.
    ///
    /// `completion` runs once, on the loop. Any commands that it submits go into the next message.
    package func submit(
        _ request: Request,
        deadline: NIODeadline,
        completion: @escaping (CommandResult) -> Void
    ) {
        stream.value.submit(
            SessionStream.Submission(
                request: request,
                deadline: deadline,
                completion: completion
            )
        )
    }

    /// Submits a command from any thread; `completion` runs once, on the loop.
    package func enqueue(
        _ request: Request,
        deadline: NIODeadline,
        completion: @escaping @Sendable (CommandResult) -> Void
    ) {
        let command = Handed(request: request, deadline: deadline, completion: completion)
        let isFirst = inbox.withLock { inbox in
            inbox.commands.append(command)
            defer { inbox.isAwaited = true }
            return !inbox.isAwaited
        }
        if isFirst { eventLoop.execute { [self] in takeIn() } }
    }

    private func takeIn() {
        let commands = inbox.withLock { inbox in
            inbox.isAwaited = false
            let commands = inbox.commands
            inbox.commands = []
            return commands
        }
        for command in commands {
            submit(command.request, deadline: command.deadline, completion: command.completion)
        }
    }

    /// Stops sending new commands; must be called on `eventLoop`.
    func drain() { stream.value.drain() }
}
