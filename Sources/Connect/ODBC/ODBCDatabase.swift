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

        let worker = IOWorker(name: "odbc", timeout: .seconds(2))
        let state = Mutex(State())

        /// The sessions that have not finished closing.
        static let open = Mutex<[ObjectIdentifier: Session]>([:])

        init() { Self.open.withLock { $0[ObjectIdentifier(self)] = self } }

        func close() { worker.later(disconnect) }

        func disconnect() {
            state.withLock { $0 = State() }
            Self.open.withLock { $0[ObjectIdentifier(self)] = nil }
        }
    }

    /// The timeout for a call that the driver doesn't end by itself, as when the database's machine loses power.
    private static let timeout = Duration.seconds(120)

    private let text: String
    private let session = Mutex<Session?>(nil)

    /// Takes an ODBC connection string, and doesn't connect yet.
    package init(_ text: String) { self.text = text }

    deinit { close() }

    /// Closes every connection of the process, and blocks until that is done, or for two seconds if one hangs.
    ///
    /// A program calls this before it exits. Firebird's driver unloads its client library when it disconnects, which
    /// crashes a process that is running that library's exit handlers at the same time.
    package static func disconnectAll() {
        for session in Session.open.withLock({ Array($0.values) }) {
            _ = session.worker.call(session.disconnect)
        }
    }

    package func query(_ sql: String, _ parameters: [Parameter]) async throws -> Table {
        try await run { connection, _ in try connection.query(sql, parameters) }
    }

    /// Runs a statement, and returns the number of rows that it affected.
    ///
    /// MariaDB and MySQL don't count a row that an `UPDATE` leaves as it was.
    package func execute(_ sql: String, _ parameters: [Parameter]) async throws -> Int {
        try await run { connection, _ in try connection.execute(sql, parameters) }
    }

    /// Returns the database's error if a statement names a table or column that it lacks.
    ///
    /// The statement isn't run.
    package func unknownName(in sql: String, _ parameters: [Parameter]) async throws -> ODBCError? {
        try await run { connection, _ in connection.unknownName(in: sql, parameters) }
    }

    package func beginSnapshot() async throws {
        // A driver may keep a transaction open after a query, and that one would keep its isolation level.
        close()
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
