import HummingbirdCore
import Logging
import NIOCore
import Synchronization

/// The tasks that serve connections, each of which ends in constant time.
///
/// Hummingbird would keep them in one task group, whose children are a list that is walked whenever one of them ends:
/// each visitor who leaves would cost a step for each one who stays.
final class ConnectionTasks: Sendable {
    private struct State {
        var last: UInt64 = 0
        var running: [UInt64: Task<Void, Never>] = [:]
    }

    private let state = Mutex(State())

    var count: Int { state.withLock { $0.running.count } }

    func start(_ serve: @escaping @Sendable () async -> Void) {
        state.withLock { state in
            state.last += 1
            let number = state.last
            state.running[number] = Task {
                await serve()
                self.state.withLock { $0.running[number] = nil }
            }
        }
    }

    /// Runs what starts them, and then does as a group does: waits for them all, and passes a cancellation on.
    func outlast(_ server: () async throws -> Void) async throws {
        var outcome = Result<Void, any Error>.success(())
        do { try await server() } catch { outcome = .failure(error) }
        let tasks = state.withLock { Array($0.running.values) }
        await withTaskCancellationHandler {
            for task in tasks { await task.value }
        } onCancel: {
            for task in tasks { task.cancel() }
        }
        try outcome.get()
    }

    /// Hands each connection over to the tasks, and is done with it.
    struct Handover<Base: ServerChildChannel>: ServerChildChannel {
        let base: Base
        let tasks: ConnectionTasks

        func setup(channel: any Channel, logger: Logger) -> EventLoopFuture<Base.Value> {
            base.setup(channel: channel, logger: logger)
        }

        func handle(value: Base.Value, logger: Logger) async {
            tasks.start { await base.handle(value: value, logger: logger) }
        }
    }
}
