package import Ledger
package import LedgerDatabase
import SQLiteSupport

/// Lists what the ledger knows about stores and their agents, reading a bounded number of rows for each page.
package struct StoreLister {
    let reader: DatabaseReader

    package init(_ reader: DatabaseReader) { self.reader = reader }

    /// The total size of quarantined payloads at which a page ends.
    private static let payloadBytesMax = 1 << 20

    /// Returns a page of a table about stores, and the log position at which it was read.
    package func list(
        _ table: StoreTable,
        pageSize: Int,
        pageToken: String?
    ) throws(LedgerQueryError) -> (list: StoreList, position: Position) {
        try LedgerQueryError.checkPageSize(pageSize, max: HistoryQuery.pageSizeMax)
        let fingerprint = table.fingerprint
        let first = try pageToken.map { (text) throws(LedgerQueryError) in
            try PageToken.key(text, fingerprint)
        }
        return try reader.runQuery {
            let header = try reader.header().ledger
            let location = try table.location.map(reader.knownLocation)
            let page = try rows(table, location, from: first, limit: pageSize, header)
            let token = page.next.map { PageToken(fingerprint: fingerprint, key: $0).text }
            let list = StoreList(rows: page.rows, nextPageToken: token, logTime: header.logTime)
            return (list, header.position)
        }
    }

    /// Returns a quarantined fact, or nil if there is none, and the log position at which it was read.
    package func quarantinedFact(
        _ mark: FactMark
    ) throws(LedgerQueryError) -> (fact: QuarantinedFact?, position: Position) {
        try reader.runQuery {
            let position = try reader.header().ledger.position
            guard let location = try reader.locationKey(mark.location),
                case .quarantined(let fact)? = try reader.rows.storeRecord(
                    .quarantined(location, mark.epoch, mark.sequence)
                )
            else { return (nil, position) }
            return (fact, position)
        }
    }

    private func rows(
        _ table: StoreTable,
        _ location: LocationKey?,
        from first: StoreRecordKey?,
        limit: Int,
        _ header: LedgerHeader
    ) throws(DatabaseError) -> (rows: StoreRows, next: StoreRecordKey?) {
        switch (table, location) {
        case (.stores, _): return try stores(location, from: first, limit)
        case (.conflicts, _): return try conflicts(location, from: first, limit)
        case (.quarantined, _): return try quarantined(location, from: first, limit)
        case (.allotments, let location?): return try allotments(location, from: first, limit)
        case (.levels, let location?):
            let (rows, next) = try levels(at: location, from: first?.place, limit)
            return (.levels(rows), next.map(StoreRecordKey.init(number:)))
        case (.offers, let location?):
            let (rows, next) = try offers(at: location, from: first?.place, limit)
            return (.offers(rows), next.map(StoreRecordKey.init(number:)))
        case (.openReservations(let id), _):
            let (rows, next) = try openReservations(at: id, from: first?.place, limit)
            return (.reservations(rows), next.map(StoreRecordKey.init(number:)))
        case (.openTransfers(let id), _):
            let (rows, next) = try openTransfers(at: id, from: first?.place, limit)
            return (.transfers(rows), next.map(StoreRecordKey.init(number:)))
        case (.allotments, nil), (.levels, nil), (.offers, nil):
            preconditionFailure("these tables always have a location, which was looked up before")
        }
    }

    private func stores(
        _ location: LocationKey?,
        from first: StoreRecordKey?,
        _ limit: Int
    ) throws(DatabaseError) -> (rows: StoreRows, next: StoreRecordKey?) {
        var reports: [StoreReport] = []
        let measures = try reader.measuresByKey()
        let next = try records([.agent], location, from: first) {
            (key, record) throws(DatabaseError) in
            guard reports.count < limit else { return false }
            guard case .agent(let agent) = record else { return true }
            reports.append(
                StoreReport(
                    agent: try inWholeUnits(agent, at: key.location, measures),
                    openConflicts: try count(StoreRecordKey.Kind.conflicts, key.location),
                    quarantined: try count([.quarantined], key.location)
                )
            )
            return true
        }
        return (.stores(reports), next)
    }

    private func conflicts(
        _ location: LocationKey?,
        from first: StoreRecordKey?,
        _ limit: Int
    ) throws(DatabaseError) -> (rows: StoreRows, next: StoreRecordKey?) {
        var rows: [ConflictRow] = []
        let kinds = StoreRecordKey.Kind.conflicts
        let next = try records(kinds, location, from: first) {
            (key, record) throws(DatabaseError) in
            guard rows.count < limit else { return false }
            if case .conflict(let conflict) = record {
                rows.append(ConflictRow(key: key, conflict: conflict))
            }
            return true
        }
        return (.conflicts(rows), next)
    }

    private func quarantined(
        _ location: LocationKey?,
        from first: StoreRecordKey?,
        _ limit: Int
    ) throws(DatabaseError) -> (rows: StoreRows, next: StoreRecordKey?) {
        var rows: [QuarantinedFact] = []
        var bytes = 0
        let next = try records([.quarantined], location, from: first) {
            (_, record) throws(DatabaseError) in
            guard rows.count < limit, bytes < Self.payloadBytesMax else { return false }
            guard case .quarantined(let aside) = record else { return true }
            if case .unknown(let unread) = aside.fact.content { bytes += unread.payload.count }
            rows.append(aside)
            return true
        }
        return (.quarantined(rows), next)
    }

    private func allotments(
        _ location: LocationKey,
        from first: StoreRecordKey?,
        _ limit: Int
    ) throws(DatabaseError) -> (rows: StoreRows, next: StoreRecordKey?) {
        var rows: [AllotmentView] = []
        let next = try records([.allotment], location, from: first) {
            (key, record) throws(DatabaseError) in
            guard rows.count < limit else { return false }
            guard case .allotment(let allotment) = record else { return true }
            guard let sku = try reader.firstSKU(LevelKey(rawValue: key.place).item) else {
                throw DatabaseError(.corrupt, "the store record \(key) refers to an unknown item")
            }
            rows.append(AllotmentView(sku: sku, allotment: allotment))
            return true
        }
        return (.allotments(rows), next)
    }

    // MARK: - Records by key

    /// Passes records of the given kinds to `show`, for one store or all, starting at the key `first`.
    ///
    /// Returns the key of the first record for which `show` returns false, or nil if it accepted all.
    func records(
        _ kinds: [StoreRecordKey.Kind],
        _ location: LocationKey?,
        from first: StoreRecordKey?,
        _ show: (StoreRecordKey, StoreRecord) throws(DatabaseError) -> Bool
    ) throws(DatabaseError) -> StoreRecordKey? {
        let statement = try reader.prepare(
            """
            SELECT \(StoreRecordColumns.names) FROM store_record
            WHERE kind = ?1 AND (place, sequence, line) >= (?2, ?3, ?4) AND place <= ?5
            ORDER BY place, sequence, line
            """
        )
        let range = StoreRecordKey.keyRange(location)
        for kind in kinds where first.map({ kind.rawValue >= $0.kind.rawValue }) ?? true {
            let isFirst = first?.kind == kind
            let start = isFirst ? first?.place ?? 0 : 0
            statement.bind(1, Int64(kind.rawValue))
            statement.bind(2, max(range.lowerBound, min(start, range.upperBound)))
            let isPast = start < range.lowerBound || !isFirst
            statement.bind(3, isPast ? 0 : min(first?.sequence ?? 0, UInt64(Int64.max)))
            statement.bind(4, isPast ? 0 : Int64(first?.line ?? 0))
            statement.bind(5, range.upperBound)
            defer { statement.reset() }
            while try statement.step() {
                let key = try StoreRecordColumns.key(statement)
                let record = try StoreRecordColumns.record(statement, 4, key)
                guard try show(key, record) else { return key }
            }
        }
        return nil
    }

    /// Returns the first `limit` agents in key order, with their allotted totals in whole units.
    func agents(limit: Int) throws(DatabaseError) -> [StoreAgent] {
        var agents: [StoreAgent] = []
        let measures = try reader.measuresByKey()
        _ = try records([.agent], nil, from: nil) { (key, record) throws(DatabaseError) in
            guard case .agent(let agent) = record else { return true }
            agents.append(try inWholeUnits(agent, at: key.location, measures))
            return agents.count < limit
        }
        return agents
    }

    /// Converts an agent's allotted total, which the ledger stores as a sum of steps, to whole units.
    private func inWholeUnits(
        _ agent: StoreAgent,
        at location: LocationKey,
        _ measures: [ItemKey: Measure]
    ) throws(DatabaseError) -> StoreAgent {
        var agent = agent
        for (item, measure) in measures where measure.decimals > 0 && agent.allottedUnits != 0 {
            let key = StoreRecordKey.allotment(LevelKey(location: location, item: item))
            guard case .allotment(let allotment)? = try reader.rows.storeRecord(key) else {
                continue
            }
            agent.allottedUnits -= allotment.allotted - measure.unitsBegun(by: allotment.allotted)
        }
        return agent
    }

    /// Counts the records of the given kinds for one store or all, stopping at `limit`.
    func count(
        _ kinds: [StoreRecordKey.Kind],
        _ location: LocationKey?,
        limit: Int = StoreReport.countMax
    ) throws(DatabaseError) -> Int {
        let statement = try reader.prepare(
            """
            SELECT count(*) FROM (SELECT 1 FROM store_record
            WHERE kind = ?1 AND place BETWEEN ?2 AND ?3 LIMIT ?4)
            """
        )
        let range = StoreRecordKey.keyRange(location)
        var sum = 0
        for kind in kinds where sum < limit {
            statement.bind(values: kind.rawValue, range.lowerBound, range.upperBound, limit - sum)
            sum += try statement.first { Int($0.integer(0)) } ?? 0
        }
        return sum
    }
}

extension StoreRecordKey.Kind {
    /// The kinds of record that hold conflicts.
    static let conflicts: [Self] = [
        .oversold, .negativeOnHand, .factConflict, .editConflict, .fork,
    ]
}

extension StoreRecordKey {
    /// Wraps a number as a key, for the page token of a table whose rows are not store records.
    init(number: UInt64) { self.init(kind: .agent, place: number, sequence: 0, line: 0) }

    /// Returns the range of `place` values for one store's records, or for all stores if `location` is nil.
    static func keyRange(_ location: LocationKey?) -> ClosedRange<UInt64> {
        guard let location else { return 0...UInt64(Int64.max) }
        let first = UInt64(location.rawValue) << 32
        return first...first | 0xFFFF_FFFF
    }
}

extension PageToken {
    /// Creates a token whose cursor is a store record's key.
    init(fingerprint: UInt64, key: StoreRecordKey) {
        var cursor = [key.kind.rawValue]
        for number in [key.place, key.sequence, UInt64(key.line)] {
            withUnsafeBytes(of: number.littleEndian) { cursor += $0 }
        }
        self.init(fingerprint: fingerprint, cursor: cursor)
    }

    /// Returns the store record key in a query's token.
    static func key(
        _ text: String,
        _ fingerprint: UInt64
    ) throws(LedgerQueryError) -> StoreRecordKey {
        let cursor = try cursor(text, fingerprint)
        guard cursor.count == 25, let kind = StoreRecordKey.Kind(rawValue: cursor[0]),
            let line = UInt16(exactly: number(in: cursor[17...]))
        else { throw foreignToken }
        let (place, sequence) = (number(in: cursor[1..<9]), number(in: cursor[9..<17]))
        return StoreRecordKey(kind: kind, place: place, sequence: sequence, line: line)
    }
}
