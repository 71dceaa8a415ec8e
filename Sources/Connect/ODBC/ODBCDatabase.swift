import Synchronization
import Threads

/// A database that is reached through unixODBC on a thread of its own, for use by one task at a time.
package final class ODBCDatabase: SQLDatabase {
    /// One connection and its thread, which are abandoned together, because a driver's call can't be interrupted.
    private final class Session: Sendable {
        struct State {
            var connection: ODBCConnection?
            var isInSnapshot = false
        }

        let worker = IOWorker(name: "odbc", timeout: ODBCDatabase.timeout)
        let state = Mutex(State())

        func close() { worker.later { self.state.withLock { $0 = State() } } }
    }

    /// The timeout for a call that the driver doesn't end by itself, as when the database's machine loses power.
    private static let timeout = Duration.seconds(120)

    private let text: String
    private let session = Mutex<Session?>(nil)

    /// Takes an ODBC connection string, and doesn't connect yet.
    package init(_ text: String) { self.text = text }

    deinit { close() }

    package func query(_ sql: String, _ parameters: [Parameter]) async throws -> Table {
        try await run { connection, _ in try connection.query(sql, parameters) }
    }

    package func beginSnapshot() async throws {
        try await run { connection, isInSnapshot in
            isInSnapshot = true
            try connection.beginSnapshot()
        }
    }

    package func finish() async {
        guard let session = session.withLock({ $0 }) else { return }
        session.worker.later {
            session.state.withLock { state in
                // An open SQLite connection would go on reading a file that a restore has replaced.
                if state.isInSnapshot || state.connection?.system == "SQLite" { state = .init() }
            }
        }
    }

    private func close() { session.withLock { $0.take() }?.close() }

    private func run<Value: Sendable>(
        _ body: @escaping @Sendable (ODBCConnection, _ isInSnapshot: inout Bool) throws -> Value
    ) async throws -> Value {
        let session = self.session.withLock { current in
            let session = current ?? Session()
            current = session
            return session
        }
        let (results, result) = AsyncThrowingStream.makeStream(of: Value.self)
        session.worker.later { [text] in
            session.state.withLock { state in
                _ = result.yield(
                    with: Result {
                        let connection = try state.connection ?? ODBCConnection(text)
                        state.connection = connection
                        return try body(connection, &state.isInSnapshot)
                    }
                )
            }
        }
        let timer = Task {
            try await Task.sleep(for: Self.timeout)
            result.finish(throwing: ODBCError("the database did not answer within two minutes"))
        }
        defer { timer.cancel() }
        do {
            for try await value in results { return value }
            throw CancellationError()
        } catch {
            close()
            throw error
        }
    }
}
