import ConnectSupport
import Foundation
import Ledger
import ProcessSupport
import SQLiteSupport
import ShopCore

/// The file of one shop: its progress, a record of each order, and the operator's requests.
///
/// It holds no personal data, so erasing a customer needn't reach it.
actor ShopDatabase {
    enum Request: String {
        case compare, release, skip
    }

    private let executor = QueueExecutor(label: "shop.sqlite")
    private let connection: Connection

    nonisolated var unownedExecutor: UnownedSerialExecutor { executor.asUnownedSerialExecutor() }

    private static let version: Int64 = 1
    private static let schema = """
        CREATE TABLE progress (one INTEGER PRIMARY KEY CHECK (one = 1), json TEXT NOT NULL) STRICT;
        CREATE TABLE record (
            number TEXT PRIMARY KEY, reservation TEXT NOT NULL, is_active INTEGER NOT NULL,
            json TEXT NOT NULL
        ) STRICT, WITHOUT ROWID;
        CREATE INDEX record_reservation ON record (reservation);
        CREATE INDEX active_record ON record (number) WHERE is_active;
        CREATE TABLE request (kind TEXT NOT NULL, number TEXT NOT NULL) STRICT;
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

    func progress() throws -> ShopProgress {
        let stored: [ShopProgress] = try values(connection.prepare("SELECT json FROM progress"))
        return stored.first ?? ShopProgress()
    }

    func activeRecords() throws -> [OrderRecord] {
        try values(connection.prepare("SELECT json FROM record WHERE is_active ORDER BY number"))
    }

    func records(of numbers: [String]) throws -> [OrderRecord] {
        let statement = try connection.prepare("SELECT json FROM record WHERE number = ?")
        return try numbers.flatMap { try values(statement.bind(values: $0)) as [OrderRecord] }
    }

    func records(reservations ids: [ReservationID]) throws -> [OrderRecord] {
        let statement = try connection.prepare("SELECT json FROM record WHERE reservation = ?")
        return try ids.flatMap { try values(statement.bind(values: $0.text)) as [OrderRecord] }
    }

    func save(_ progress: ShopProgress, _ records: [OrderRecord]) throws {
        let (progress, texts) = (try Self.json(progress), try records.map(Self.json))
        let connection = connection
        try connection.transaction { () throws(DatabaseError) in
            try connection.prepare("REPLACE INTO progress VALUES (1, ?)").bind(values: progress)
                .run()
            let statement = try connection.prepare("REPLACE INTO record VALUES (?, ?, ?, ?)")
            for (record, text) in zip(records, texts) {
                try statement.bind(
                    values: record.number,
                    record.reservation,
                    record.isActive ? 1 : 0,
                    text
                ).run()
            }
        }
    }

    func add(_ request: Request, order number: String = "") throws {
        try connection.prepare("INSERT INTO request VALUES (?, ?)")
            .bind(values: request.rawValue, number).run()
    }

    /// Removes and returns the requests.
    func takeRequests() throws -> [ShopSync.Event] {
        guard try connection.integer("SELECT count(*) FROM request") > 0 else { return [] }
        let rows = try connection.prepare("DELETE FROM request RETURNING kind, number")
            .all { ($0.text(0), $0.text(1)) }
        return rows.compactMap { kind, number in
            switch Request(rawValue: kind) {
            case .compare: .compare
            case .release: .release
            case .skip: .skip(number)
            case nil: nil
            }
        }
    }

    private func values<Value: Decodable>(_ statement: Statement) throws -> [Value] {
        try statement.all { $0.text(0) }.map {
            try JSONDecoder().decode(Value.self, from: Data($0.utf8))
        }
    }

    private static func json(_ value: some Encodable) throws -> String {
        String(decoding: try JSONEncoder().encode(value), as: UTF8.self)
    }
}
