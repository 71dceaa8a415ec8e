import CLIOutput
import ConnectSupport
package import Ledger
import ProcessSupport
import SQLiteSupport

/// An event that an endpoint has not accepted.
package struct FailedEvent: Equatable, Sendable {
    package var id: String
    package var type: String
    /// The time of the first attempt.
    package var since: LogTime
    package var attempts: Int64
    /// The reason why the last attempt failed.
    package var cause: String
    /// Whether the connector has given the event up and gone on to the next one.
    package var isSetAside: Bool
    var body: String
}

extension FailedEvent {
    init(_ event: WebhookEvent, at time: LogTime) {
        self.init(
            id: event.id,
            type: event.type.rawValue,
            since: time,
            attempts: 0,
            cause: "",
            isSetAside: false,
            body: event.body
        )
    }
}

/// The file `webhooks.sqlite`: each endpoint's progress and failures, and the conflict events.
///
/// It holds no personal data, so erasing a customer needn't reach it.
actor WebhookDatabase {
    private let executor = QueueExecutor(label: "webhooks.sqlite")
    private let connection: Connection

    nonisolated var unownedExecutor: UnownedSerialExecutor { executor.asUnownedSerialExecutor() }

    private static let version: Int64 = 1
    private static let schema = """
        CREATE TABLE progress (
            endpoint TEXT PRIMARY KEY, cluster TEXT NOT NULL, ledger TEXT NOT NULL,
            position INTEGER NOT NULL, conflict_number INTEGER NOT NULL
        ) STRICT;
        CREATE TABLE failure (
            endpoint TEXT NOT NULL, id TEXT NOT NULL, type TEXT NOT NULL, since INTEGER NOT NULL,
            attempts INTEGER NOT NULL, cause TEXT NOT NULL, is_set_aside INTEGER NOT NULL,
            body TEXT NOT NULL, UNIQUE (endpoint, id)
        ) STRICT;
        CREATE INDEX failure_state ON failure (endpoint, is_set_aside);
        CREATE TABLE open_conflict (
            id TEXT NOT NULL, opened INTEGER NOT NULL, location TEXT NOT NULL, details TEXT NOT NULL,
            PRIMARY KEY (id, opened)
        ) STRICT;
        CREATE TABLE conflict_event (
            id TEXT NOT NULL, opened INTEGER NOT NULL, location TEXT NOT NULL, details TEXT NOT NULL,
            is_closing INTEGER NOT NULL, time INTEGER NOT NULL,
            number INTEGER PRIMARY KEY AUTOINCREMENT
        ) STRICT;
        PRAGMA user_version = \(version);
        """

    init(path: String) throws {
        let connection = try Connection(path: path, mode: .write, busyMilliseconds: 10_000)
        try connection.execute("PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL")
        let version = try connection.transaction { () throws(DatabaseError) in
            if try connection.integer("PRAGMA user_version") == 0 {
                try connection.execute(Self.schema)
            }
            return try connection.integer("PRAGMA user_version")
        }
        guard version == Self.version else {
            throw CommandFailure("\(path) was written by a newer estoque-connect: run that one")
        }
        self.connection = connection
    }

    // MARK: - Progress

    func progress(of endpoint: String) throws -> Progress {
        let sql =
            "SELECT cluster, ledger, position, conflict_number FROM progress WHERE endpoint = ?"
        return try rows(sql, [.text(endpoint)]) {
            let position = Position($0.unsigned(2))
            return Progress(
                journal: JournalCursor(cluster: $0.text(0), ledger: $0.text(1), position: position),
                conflictNumber: $0.integer(3)
            )
        }.first ?? Progress()
    }

    func save(_ progress: Progress, of endpoint: String) throws {
        guard let journal = progress.journal else { return }
        try run(
            "INSERT OR REPLACE INTO progress VALUES (?, ?, ?, ?, ?)",
            .text(endpoint),
            .text(journal.cluster),
            .text(journal.ledger),
            .unsigned(journal.position.rawValue),
            .integer(progress.conflictNumber)
        )
    }

    // MARK: - Failures

    /// Returns an endpoint's failed events, oldest first.
    func failures(of endpoint: String) throws -> [FailedEvent] {
        let sql = """
            SELECT id, type, since, attempts, cause, is_set_aside, body FROM failure
            WHERE endpoint = ? ORDER BY rowid
            """
        return try rows(sql, [.text(endpoint)]) {
            FailedEvent(
                id: $0.text(0),
                type: $0.text(1),
                since: LogTime(microseconds: $0.unsigned(2)),
                attempts: $0.integer(3),
                cause: $0.text(4),
                isSetAside: $0.integer(5) != 0,
                body: $0.text(6)
            )
        }
    }

    func setAsideCount(of endpoint: String) throws -> Int64 {
        let sql = "SELECT count(*) FROM failure WHERE endpoint = ? AND is_set_aside = 1"
        return try rows(sql, [.text(endpoint)]) { $0.integer(0) }[0]
    }

    /// Forgets the event that was being retried, and stores `event`, which may be set aside.
    func replaceRetriedEvent(of endpoint: String, with event: FailedEvent?) throws {
        try connection.transaction { () throws(DatabaseError) in
            try run("DELETE FROM failure WHERE endpoint = ? AND is_set_aside = 0", .text(endpoint))
            guard let event else { return }
            try run(
                "INSERT OR REPLACE INTO failure VALUES (?, ?, ?, ?, ?, ?, ?, ?)",
                .text(endpoint),
                .text(event.id),
                .text(event.type),
                .unsigned(event.since.microseconds),
                .integer(event.attempts),
                .text(event.cause),
                .integer(event.isSetAside ? 1 : 0),
                .text(event.body)
            )
        }
    }

    func removeFailure(_ id: String, of endpoint: String) throws {
        try run("DELETE FROM failure WHERE endpoint = ? AND id = ?", .text(endpoint), .text(id))
    }

    // MARK: - Conflicts

    /// Stores an event for each conflict that has closed or opened since the last call.
    func recordConflicts(_ open: [ConflictNotice]) throws {
        let known = try rows("SELECT id, opened, location, details FROM open_conflict", [], notice)
        let name = { (notice: ConflictNotice) in "\(notice.id) \(notice.openedTime.microseconds)" }
        let (before, after) = (Set(known.map(name)), Set(open.map(name)))
        guard before != after else { return }
        try connection.transaction { () throws(DatabaseError) in
            for notice in known where !after.contains(name(notice)) {
                try addEvent(notice, isClosing: true, at: .now)
                let sql = "DELETE FROM open_conflict WHERE id = ? AND opened = ?"
                try run(sql, Array(values(of: notice).prefix(2)))
            }
            for notice in open where !before.contains(name(notice)) {
                try addEvent(notice, isClosing: false, at: notice.openedTime)
                try run("INSERT INTO open_conflict VALUES (?, ?, ?, ?)", values(of: notice))
            }
        }
    }

    func conflictEvents(after number: Int64) throws -> [WebhookEvent] {
        let sql = "SELECT * FROM conflict_event WHERE number > ? ORDER BY number LIMIT 1000"
        return try rows(sql, [.integer(number)]) {
            notice($0).event(
                $0.integer(4) == 0 ? .conflictOpened : .conflictClosed,
                at: LogTime(microseconds: $0.unsigned(5)),
                number: $0.integer(6)
            )
        }
    }

    func dropConflictEvents(deliveredTo endpoints: [String]) throws {
        let oldest = try endpoints.map { try progress(of: $0).conflictNumber }.min() ?? 0
        try run("DELETE FROM conflict_event WHERE number <= ?", .integer(oldest))
    }

    private func addEvent(
        _ notice: ConflictNotice,
        isClosing: Bool,
        at time: LogTime
    ) throws(DatabaseError) {
        try run(
            "INSERT INTO conflict_event VALUES (?, ?, ?, ?, ?, ?, NULL)",
            values(of: notice) + [.integer(isClosing ? 1 : 0), .unsigned(time.microseconds)]
        )
    }

    private func values(of notice: ConflictNotice) -> [Value] {
        [
            .text(notice.id), .unsigned(notice.openedTime.microseconds),
            .text(notice.location.text), .text(notice.details),
        ]
    }

    private func notice(_ row: Statement) -> ConflictNotice {
        ConflictNotice(
            id: row.text(0),
            openedTime: LogTime(microseconds: row.unsigned(1)),
            location: LocationID(unchecked: row.text(2)),
            details: row.text(3)
        )
    }

    // MARK: - Statements

    private enum Value {
        case text(String)
        case integer(Int64)
        case unsigned(UInt64)
    }

    private func run(_ sql: String, _ values: Value...) throws(DatabaseError) {
        try run(sql, values)
    }

    private func run(_ sql: String, _ values: [Value]) throws(DatabaseError) {
        _ = try rows(sql, values) { _ in }
    }

    private func rows<Row>(
        _ sql: String,
        _ values: [Value],
        _ read: (Statement) -> Row
    ) throws(DatabaseError) -> [Row] {
        let statement = try connection.prepare(sql)
        defer { statement.reset() }
        for (index, value) in zip(Int32(1)..., values) {
            switch value {
            case .text(let text): statement.bind(index, text)
            case .integer(let number): statement.bind(index, number)
            case .unsigned(let number): statement.bind(index, number)
            }
        }
        var rows: [Row] = []
        while try statement.step() { rows.append(read(statement)) }
        return rows
    }
}
