import TestSupport
import Testing

@testable import LedgerHTTP

@Suite(.timeLimit(.minutes(3))) struct `the tasks of connections` {
    private let tasks = ConnectionTasks()

    /// A connection that is served until it is finished, or cancelled.
    private func connection() -> AsyncStream<Void>.Continuation {
        let (stream, continuation) = AsyncStream.makeStream(of: Void.self)
        tasks.start { for await _ in stream {} }
        return continuation
    }

    @Test func `one that has ended is forgotten, and the server outlasts the last`() async throws {
        let connections = (0..<100).map { _ in connection() }
        let server = Task {
            try await tasks.outlast { for one in connections.dropFirst() { one.finish() } }
            return tasks.count
        }
        try await eventually("one is left") { tasks.count == 1 }
        connections[0].finish()
        #expect(try await server.value == 0)
    }

    @Test func `they end with a server that is cancelled, whose error is kept`() async {
        let connections = (0..<3).map { _ in connection() }
        let server = Task { try await tasks.outlast { throw CancellationError() } }
        server.cancel()
        await #expect(throws: CancellationError.self) { try await server.value }
        #expect(tasks.count == 0)
        extendLifetime(connections)
    }
}
