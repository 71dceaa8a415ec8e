import Counting
import Ledger
import LedgerAPI
import LedgerDatabase
import SQLiteSupport

/// Folds the journal into each level's ``LevelEvidence``, and records the counts that came from a list.
///
/// ```
/// evidence     each level's evidence
/// store_clock  the number of lines that each location has sold
/// listed       the counts from lists, by the list's day; a recount adds its difference to the first count's
/// ```
struct EvidenceWriter {
    static let tables = """
        CREATE TABLE evidence (key INTEGER PRIMARY KEY, on_hand REAL, usable REAL, counted INTEGER,
            first INTEGER, moved INTEGER, proven INTEGER, sold REAL, received REAL, was_short INTEGER,
            doubt TEXT, sales REAL, sales_units REAL, waited REAL, quiet INTEGER, store_sales INTEGER);
        CREATE TABLE store_clock (location INTEGER PRIMARY KEY, sales INTEGER);
        CREATE TABLE listed (day INTEGER, location INTEGER, item INTEGER, reason TEXT, book INTEGER,
            difference INTEGER, PRIMARY KEY (day, location, item)) WITHOUT ROWID;
        """

    private let ledger: DatabaseReader
    private let getEvidence: Statement
    private let setEvidence: Statement
    private let getClock: Statement
    private let setClock: Statement
    private let addListed: Statement
    /// The rows that have changed since the last flush.
    private var levels: [LevelKey: LevelEvidence] = [:]
    private var clocks: [LocationKey: Int64] = [:]

    init(_ connection: Connection, _ ledger: DatabaseReader) throws(DatabaseError) {
        self.ledger = ledger
        getEvidence = try connection.prepare("SELECT * FROM evidence WHERE key = ?1")
        setEvidence = try connection.prepare(
            "REPLACE INTO evidence VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)"
        )
        getClock = try connection.prepare("SELECT sales FROM store_clock WHERE location = ?1")
        setClock = try connection.prepare("REPLACE INTO store_clock VALUES (?1, ?2)")
        addListed = try connection.prepare(
            """
            INSERT INTO listed VALUES (?1, ?2, ?3, ?4, ?5, ?6)
            ON CONFLICT DO UPDATE SET difference = difference + ?6
            """
        )
    }

    mutating func add(
        _ row: JournalRow,
        isSale: Bool,
        _ measures: [ItemKey: Measure]
    ) throws(DatabaseError) {
        if case .counted(let applied, _)? = row.outcome, row.document != .copiedBalance {
            return try add(count: applied, of: row, measures)
        }
        for movement in row.movements where movement.onHand != 0 || movement.unavailable != 0 {
            let (key, isSold) = (movement.key, isSale && movement.onHand < 0)
            var (evidence, now) = try load(key, at: row.eventTime, selling: isSold)
            let measure = measures[key.item]
            evidence.stock = .init(movement.before, measure)
            if row.kind == .changeUnit { evidence.stock = .init(movement.after, measure) }
            evidence.move(to: .init(movement.after, measure), isSale: isSold, at: now)
            if row.kind == .reportMissing, movement.unavailable > 0 { evidence.suspect(.notFound) }
            levels[key] = evidence
        }
    }

    /// Adds a level whose history was dropped.
    mutating func begin(
        _ key: LevelKey,
        _ level: StockLevel,
        _ measure: Measure?,
        at start: LogTime
    ) throws(DatabaseError) {
        var evidence = LevelEvidence(first: start.seconds)
        evidence.stock = .init(level, measure)
        try setEvidence.bind(evidence, of: key).run()
    }

    mutating func flush() throws(DatabaseError) {
        for key in levels.keys.sorted() {
            if let evidence = levels[key] { try setEvidence.bind(evidence, of: key).run() }
        }
        for (location, sales) in clocks {
            try setClock.bind(values: location.rawValue, sales).run()
        }
        levels.removeAll(keepingCapacity: true)
        clocks.removeAll(keepingCapacity: true)
    }

    /// Adds a count by its answer, which also has the lines that moved nothing.
    private mutating func add(
        count lines: [LevelView],
        of row: JournalRow,
        _ measures: [ItemKey: Measure]
    ) throws(DatabaseError) {
        let list = CountListDocument(row.document)
        let movements = Dictionary(row.movements.map { ($0.key, $0) }) { first, _ in first }
        for line in lines {
            guard let key = try ledger.levelKey(line.sku, at: line.location) else { continue }
            let before = movements[key]?.before ?? line.level
            var (evidence, now) = try load(key, at: row.eventTime, selling: false)
            evidence.stock = .init(before, measures[key.item])
            evidence.count(finding: .init(line.level, measures[key.item]), at: now)
            levels[key] = evidence
            guard let list else { continue }
            addListed.bind(values: list.day.days, key.location.rawValue, key.item.rawValue)
            addListed.bind(4, list.reason.rawValue)
            addListed.bind(5, before.onHand)
            addListed.bind(6, line.level.onHand - before.onHand)
            try addListed.run()
        }
    }

    /// Returns a level's evidence and its store's clock, which a sale advances.
    private mutating func load(
        _ key: LevelKey,
        at time: LogTime,
        selling: Bool
    ) throws(DatabaseError) -> (LevelEvidence, LevelEvidence.Moment) {
        var sales = clocks[key.location]
        if sales == nil {
            sales = try getClock.bind(values: key.location.rawValue).first { $0.integer(0) }
        }
        let now = LevelEvidence.Moment(
            time: time.seconds,
            storeSales: (sales ?? 0) + (selling ? 1 : 0)
        )
        clocks[key.location] = now.storeSales
        if let changed = levels[key] { return (changed, now) }
        let stored = try getEvidence.bind(values: key.rawValue).first { $0.evidence }
        return (stored ?? LevelEvidence(first: now.time), now)
    }
}

extension LevelEvidence.Stock {
    fileprivate init(_ level: StockLevel, _ measure: Measure?) {
        let one = Double(measure?.one ?? 1)
        self.init(
            onHand: Double(level.onHand) / one,
            usable: Double(level.onHand - level.unavailable) / one
        )
    }
}

/// Writes and reads all columns of the table `evidence`.
extension Statement {
    fileprivate func bind(_ evidence: LevelEvidence, of key: LevelKey) -> Statement {
        bind(1, key.rawValue)
        bind(2, real: evidence.stock.onHand)
        bind(3, real: evidence.stock.usable)
        bind(4, evidence.counted)
        bind(5, evidence.first)
        bind(6, evidence.moved)
        bind(7, evidence.proven)
        bind(8, real: evidence.sold)
        bind(9, real: evidence.received)
        bind(10, flag: evidence.wasShort)
        if let doubt = evidence.doubt { bind(11, doubt.rawValue) } else { bindNull(11) }
        bind(12, real: evidence.sales)
        bind(13, real: evidence.salesUnits)
        bind(14, real: evidence.waited)
        bind(15, evidence.quiet)
        bind(16, evidence.storeSales)
        return self
    }

    var evidence: LevelEvidence {
        var evidence = LevelEvidence(first: integer(4))
        evidence.stock = .init(onHand: real(1), usable: real(2))
        (evidence.counted, evidence.moved, evidence.proven) = (integer(3), integer(5), integer(6))
        (evidence.sold, evidence.received, evidence.wasShort) = (real(7), real(8), integer(9) != 0)
        evidence.doubt = isNull(10) ? nil : CountReason(rawValue: text(10))
        (evidence.sales, evidence.salesUnits, evidence.waited) = (real(11), real(12), real(13))
        (evidence.quiet, evidence.storeSales) = (integer(14), integer(15))
        return evidence
    }
}
