package import AgentCore
package import Ledger
package import SQLiteSupport

/// The agent's rows in a SQLite file, for use by one thread at a time.
package struct SQLiteAgentRows: AgentRows {
    package typealias Failure = DatabaseError

    let connection: Connection
    private let path: String
    private let statements: Statements
    private let watermark: FactWatermark?
    private let codes = CodeIndex()
    let recipients: RecipientTable

    init(_ connection: Connection, _ path: String) throws(DatabaseError) {
        self.connection = connection
        self.path = path
        statements = try Statements(connection)
        recipients = try RecipientTable(connection)
        watermark = FactWatermark(beside: path)
    }

    /// Opens the rows of a file without validating them.
    package init(unchecked path: String) throws(DatabaseError) {
        try self.init(Connection(path: path, mode: .write, busyMilliseconds: 0), path)
    }

    /// Returns the head record, which holds the agent's identity and progress.
    package func head() throws(DatabaseError) -> AgentHead {
        guard case .head(let head)? = try record(.head) else {
            throw DatabaseError(.corrupt, "\(path) has no head record that names its store")
        }
        return head
    }

    package func record(_ key: AgentKey) throws(DatabaseError) -> AgentRecord? {
        let statement = statements.record
        defer { statement.reset() }
        statement.bind(1, Int64(key.kind.rawValue))
        statement.bind(2, key.name)
        guard try statement.step() else { return nil }
        return try joiningRecipient(Self.record(key.kind, statement.bytes(0)))
    }

    static func record(
        _ kind: AgentKey.Kind,
        _ bytes: [UInt8]
    ) throws(DatabaseError) -> AgentRecord {
        do throws(AgentCodecError) {
            return try AgentRecord(kind, bytes)
        } catch {
            throw DatabaseError(.corrupt, error.what)
        }
    }

    package func records(
        _ kind: AgentKey.Kind,
        after name: String?,
        limit: Int
    ) throws(DatabaseError) -> [AgentEntry] {
        let statement = statements.records
        defer { statement.reset() }
        statement.bind(1, Int64(kind.rawValue))
        // No name is empty, so the empty string sorts before all names.
        statement.bind(2, name ?? "")
        statement.bind(3, Int64(limit))
        var entries: [AgentEntry] = []
        while try statement.step() {
            let record = try joiningRecipient(Self.record(kind, statement.bytes(1)))
            entries.append(AgentEntry(name: statement.text(0), record: record))
        }
        return entries
    }

    package func item(withCode code: ItemCode) throws(DatabaseError) -> Item? {
        for name in codes.names(of: code) {
            if case .item(let item)? = try record(AgentKey(.item, name)), item.has(code) {
                return item
            }
        }
        return nil
    }

    package func variants(of product: String, limit: Int) throws(DatabaseError) -> [Item] {
        var items: [Item] = []
        for name in codes.names(of: AgentSearch.code(ofProduct: product)) where items.count < limit
        {
            guard case .item(let item)? = try record(AgentKey(.item, name)) else { continue }
            if item.product == product, item.state == .active { items.append(item) }
        }
        return items
    }

    /// Fills the barcode index from the items that are already in the file.
    package func readCodes() throws(DatabaseError) {
        let statement = try connection.prepare(
            "SELECT name, label FROM record WHERE kind IN (?, ?) AND instr(label, char(10))"
        )
        statement.bind(1, Int64(AgentKey.Kind.item.rawValue))
        statement.bind(2, Int64(AgentKey.Kind.nextItem.rawValue))
        while try statement.step() { codes.note(label: statement.text(1), of: statement.text(0)) }
    }

    package func items(
        matching text: String,
        after name: String?,
        among count: Int,
        limit: Int
    ) throws(DatabaseError) -> AgentSearch.Found {
        let words = AgentSearch.words(text)
        let isInTitle = words.indices.map {
            " AND substr(label, 1, instr(label || char(10), char(10)) - 1) GLOB ?\($0 + 4)"
        }
        let statement = try connection.prepare(
            """
            SELECT name, CASE WHEN substr(name, 1, length(?3)) = ?3 OR (1\(isInTitle.joined()))
            THEN value END FROM record WHERE kind = ?1 AND name > ?2 ORDER BY name
            """
        )
        statement.bind(1, Int64(AgentKey.Kind.item.rawValue))
        statement.bind(2, name ?? "")
        statement.bind(3, text)
        for (index, word) in words.enumerated() {
            statement.bind(Int32(index) + 4, Self.pattern(containing: word))
        }
        var items: [Item] = []
        for _ in 0..<count {
            guard try statement.step() else { return AgentSearch.Found(items: items, last: nil) }
            guard !statement.isNull(1),
                case .item(let item) = try Self.record(.item, statement.bytes(1))
            else { continue }
            items.append(item)
            if items.count >= limit { return AgentSearch.Found(items: items, last: nil) }
        }
        return AgentSearch.Found(items: items, last: statement.text(0))
    }

    /// Returns the GLOB pattern of the texts that contain a word with any accents.
    private static func pattern(containing word: String) -> String {
        let letters = word.map(AgentSearch.spellings).map { spellings in
            spellings.count > 1 || ["*", "?", "["].contains(spellings)
                ? "[\(spellings)]" : spellings
        }
        return "*\(letters.joined())*"
    }

    package func fact(_ sequence: UInt64) throws(DatabaseError) -> OutboxRow? {
        let statement = statements.fact
        defer { statement.reset() }
        statement.bind(1, sequence)
        return try statement.step() ? try OutboxRow(statement) : nil
    }

    package func facts(after sequence: UInt64, limit: Int) throws(DatabaseError) -> [OutboxRow] {
        let statement = statements.facts
        defer { statement.reset() }
        statement.bind(1, sequence)
        statement.bind(2, Int64(limit))
        var rows: [OutboxRow] = []
        while try statement.step() { rows.append(try OutboxRow(statement)) }
        return rows
    }

    /// Returns the fact that a till's request created.
    package func fact(answering request: RequestID) throws(DatabaseError) -> OutboxRow? {
        try fact(statements.factOfRequest, request.text)
    }

    /// Returns the fact that records a sale.
    package func fact(selling sale: SaleID) throws(DatabaseError) -> OutboxRow? {
        try fact(statements.factOfSale, sale.text)
    }

    private func fact(_ statement: Statement, _ name: String) throws(DatabaseError) -> OutboxRow? {
        defer { statement.reset() }
        statement.bind(1, name)
        return try statement.step() ? try OutboxRow(statement) : nil
    }

    /// Returns the first and last sequence in the outbox, and its number of rows.
    func span() throws(DatabaseError) -> (first: UInt64, last: UInt64, count: UInt64) {
        let statement = try connection.prepare(
            "SELECT ifnull(min(sequence), 0), ifnull(max(sequence), 0), count(*) FROM outbox"
        )
        guard try statement.step() else {
            throw DatabaseError(.corrupt, "the query for the outbox's size returned no row")
        }
        return (statement.unsigned(0), statement.unsigned(1), statement.unsigned(2))
    }

    /// Applies the writes in one transaction, and returns once it is durable.
    ///
    /// On a full disk it checkpoints and tries once more, because the write-ahead log can then reuse its own space.
    package func commit(_ writes: AgentWrites) throws(DatabaseError) {
        do throws(DatabaseError) {
            try write(writes)
        } catch {
            guard error.code == .full, (try? connection.execute(Self.emptyLog)) != nil else {
                throw error
            }
            try write(writes)
        }
        if case .head(let head)?? = writes.records[.head] { watermark?.note(head) }
        recipients.clearLog()
    }

    /// Returns the sequence of the last fact that the watermark records for this database.
    func writtenThrough(_ head: AgentHead) -> UInt64 { watermark?.sequence(of: head) ?? 0 }

    private static let emptyLog = "PRAGMA wal_checkpoint(RESTART)"

    /// Returns the file's directory if `failure` means that the disk is full.
    package func fullDisk(behind failure: DatabaseError) -> String? {
        guard failure.code == .full else { return nil }
        return path.lastIndex(of: "/").map { String(path[..<$0]) } ?? "."
    }

    private func write(_ writes: AgentWrites) throws(DatabaseError) {
        try connection.transaction { () throws(DatabaseError) in
            for kind in writes.cleared.sorted(by: { $0.rawValue < $1.rawValue }) {
                try clear(kind)
            }
            for (key, record) in writes.records.sorted(by: { $0.key < $1.key }) {
                if let record {
                    try put(record, key)
                } else {
                    statements.delete.bind(1, Int64(key.kind.rawValue))
                    statements.delete.bind(2, key.name)
                    try statements.delete.run()
                }
            }
            for row in writes.facts { try put(row) }
            if let through = writes.forgottenThrough {
                statements.forget.bind(1, through)
                try statements.forget.run()
            }
            if writes.promotesMirror { try promote() }
            try eraseRecipients(deletedBy: writes)
        }
    }

    func put(_ record: AgentRecord, _ key: AgentKey) throws(DatabaseError) {
        let statement = statements.put
        statement.bind(1, Int64(key.kind.rawValue))
        statement.bind(2, key.name)
        var label = ""
        if case .item(let item) = record { label = AgentSearch.label(item) }
        codes.note(label: label, of: key.name)
        statement.bind(3, label)
        statement.bind(4, try settingRecipientAside(record).encoded())
        try statement.run()
    }

    private func put(_ row: OutboxRow) throws(DatabaseError) {
        let statement = statements.putFact
        statement.bind(1, row.sequence)
        statement.bind(2, row.epoch)
        statement.bind(3, row.previous.bytes)
        statement.bind(4, row.hash.bytes)
        statement.bind(5, row.fact.kind)
        statement.bind(6, row.fact.version)
        statement.bind(7, row.fact.bytes)
        statement.bind(8, row.claimedTime.microseconds)
        for column in 9...11 as ClosedRange<Int32> { statement.bindNull(column) }
        if let till = row.till {
            statement.bind(9, till.request.text)
            if case .done(let receipt) = till.answer, let sale = receipt.sale {
                statement.bind(10, sale.text)
            }
            statement.bind(11, till.encoded())
        }
        try statement.run()
    }

    private func clear(_ kind: AgentKey.Kind) throws(DatabaseError) {
        statements.clear.bind(1, Int64(kind.rawValue))
        try statements.clear.run()
    }

    private func promote() throws(DatabaseError) {
        for kind in AgentKey.Kind.next {
            guard let promoted = kind.promoted else { continue }
            statements.promote.bind(1, Int64(promoted.rawValue))
            statements.promote.bind(2, Int64(kind.rawValue))
            try statements.promote.run()
        }
    }
}

extension OutboxRow {
    /// Decodes the statement's current row.
    fileprivate init(_ statement: Statement) throws(DatabaseError) {
        guard let previous = FactHash(bytes: statement.bytes(2)),
            let hash = FactHash(bytes: statement.bytes(3)),
            let epoch = UInt32(exactly: statement.integer(1)),
            let kind = UInt32(exactly: statement.integer(4)),
            let version = UInt32(exactly: statement.integer(5))
        else { throw DatabaseError(.corrupt, "an invalid fact in the outbox") }
        var till: AnsweredTill?
        if !statement.isNull(8) {
            do throws(AgentCodecError) {
                till = try AnsweredTill(statement.bytes(8))
            } catch {
                throw DatabaseError(.corrupt, error.what)
            }
        }
        self.init(
            sequence: statement.unsigned(0),
            epoch: epoch,
            previous: previous,
            hash: hash,
            fact: EncodedFact(kind: kind, version: version, bytes: statement.bytes(6)),
            claimedTime: LogTime(microseconds: statement.unsigned(7)),
            till: till
        )
    }
}
