import AgentCore
import Doubles
import Ledger

/// Agent rows that can simulate a crash just before or after any commit, and a full disk.
struct CrashingRows: AgentRows {
    enum Death: Error {
        case sudden
        /// The commit fails without writing anything, but the machine keeps running.
        case noSpace
    }
    enum End {
        case before
        case after
    }

    var rows: InMemoryAgentRows
    /// The number of commits that succeed before the crash, or nil for no crash.
    var lifetime: Int?
    var end = End.before
    /// The number of commits that succeed before the disk is full, or nil for no limit.
    var commitsUntilFull: Int?

    init(_ rows: InMemoryAgentRows) { self.rows = rows }

    func record(_ key: AgentKey) throws(Death) -> AgentRecord? { rows.record(key) }
    func records(
        _ kind: AgentKey.Kind,
        after name: String?,
        limit: Int
    ) throws(Death) -> [AgentEntry] {
        rows.records(kind, after: name, limit: limit)
    }
    func item(withCode code: ItemCode) throws(Death) -> Item? { rows.item(withCode: code) }
    func variants(of product: String, limit: Int) throws(Death) -> [Item] {
        rows.variants(of: product, limit: limit)
    }
    func items(
        matching text: String,
        after name: String?,
        among count: Int,
        limit: Int
    ) throws(Death) -> AgentSearch.Found {
        rows.items(matching: text, after: name, among: count, limit: limit)
    }
    func fact(_ sequence: UInt64) throws(Death) -> OutboxRow? { rows.fact(sequence) }
    func facts(after sequence: UInt64, limit: Int) throws(Death) -> [OutboxRow] {
        rows.facts(after: sequence, limit: limit)
    }
    func fact(answering request: RequestID) throws(Death) -> OutboxRow? {
        rows.fact(answering: request)
    }
    func fact(selling sale: SaleID) throws(Death) -> OutboxRow? { rows.fact(selling: sale) }

    func fullDisk(behind death: Death) -> String? { death == .noSpace ? "the disk" : nil }

    mutating func commit(_ writes: AgentWrites) throws(Death) {
        if let left = commitsUntilFull {
            guard left > 0 else { throw .noSpace }
            commitsUntilFull = left - 1
        }
        if let left = lifetime {
            guard left > 0 else {
                if end == .after { rows.commit(writes) }
                throw .sudden
            }
            lifetime = left - 1
        }
        rows.commit(writes)
    }
}
