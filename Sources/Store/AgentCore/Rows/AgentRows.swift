package import Ledger

/// Everything that an agent keeps, whatever keeps it.
///
/// Reads see what was committed. A failure is the disk's: the core that meets one is thrown away and
/// made again from the rows.
package protocol AgentRows {
    associatedtype Failure: Error

    mutating func record(_ key: AgentKey) throws(Failure) -> AgentRecord?
    /// Those of a kind by name, after one; at most `limit`.
    mutating func records(
        _ kind: AgentKey.Kind,
        after name: String?,
        limit: Int
    ) throws(Failure) -> [AgentEntry]
    /// The first item of the copy, by SKU, that has the code.
    mutating func item(withCode code: ItemCode) throws(Failure) -> Item?
    /// Among so many items of the copy after one, those whose title has all the words, or whose SKU begins
    /// with the text; by SKU, and at most `limit`.
    mutating func items(
        matching text: String,
        after name: String?,
        among count: Int,
        limit: Int
    ) throws(Failure) -> AgentSearch.Found
    mutating func fact(_ sequence: UInt64) throws(Failure) -> OutboxRow?
    /// In order; at most `limit`.
    mutating func facts(after sequence: UInt64, limit: Int) throws(Failure) -> [OutboxRow]
    mutating func fact(answering request: RequestID) throws(Failure) -> OutboxRow?
    mutating func fact(selling sale: SaleID) throws(Failure) -> OutboxRow?
    /// All of it or nothing, and durable when it returns.
    mutating func commit(_ writes: AgentWrites) throws(Failure)
    /// Where there was no room, if a commit failed for want of room alone; reads go on then.
    func fullDisk(behind failure: Failure) -> String?
}

extension AgentRows {
    /// Rows without a disk always have room.
    package func fullDisk(behind failure: Failure) -> String? { nil }
}

/// A record with its name.
package struct AgentEntry: Equatable, Sendable {
    /// Its name among those of its kind.
    package var name: String
    package var record: AgentRecord

    package init(name: String, record: AgentRecord) {
        self.name = name
        self.record = record
    }
}

/// What one commit changes: in the order of the fields.
package struct AgentWrites: Equatable, Sendable {
    /// Kinds of which every record is forgotten.
    package var cleared: Set<AgentKey.Kind> = []
    /// Records that are stored, or forgotten (nil).
    package var records: [AgentKey: AgentRecord?] = [:]
    /// Facts that are appended, or take the place of those with their sequence; in order.
    package var facts: [OutboxRow] = []
    /// Facts up to it are forgotten.
    package var forgottenThrough: UInt64?
    /// Whether the rows of the copy that was being made join the old one, each in the place of its namesake.
    package var promotesMirror = false

    package init() {}

    /// Whether there is nothing to commit.
    package var isEmpty: Bool { self == AgentWrites() }
}
