package import Ledger

/// The agent's durable storage.
///
/// Reads see only committed writes. A failure means that the disk failed, after which the core is discarded and rebuilt
/// from the rows.
package protocol AgentRows {
    associatedtype Failure: Error

    mutating func record(_ key: AgentKey) throws(Failure) -> AgentRecord?
    /// Returns at most `limit` records of a kind, in name order after `name`.
    mutating func records(
        _ kind: AgentKey.Kind,
        after name: String?,
        limit: Int
    ) throws(Failure) -> [AgentEntry]
    /// Returns the first mirrored item, in SKU order, that has the code.
    mutating func item(withCode code: ItemCode) throws(Failure) -> Item?
    /// Returns at most `limit` mirrored items of a product that are not archived, in SKU order.
    mutating func variants(of product: String, limit: Int) throws(Failure) -> [Item]

    /// Searches the next `count` mirrored items after `name`, and returns at most `limit` matches in SKU order.
    ///
    /// An item matches if its search text contains all the words, with any accents, or if its SKU begins with the text.
    mutating func items(
        matching text: String,
        after name: String?,
        among count: Int,
        limit: Int
    ) throws(Failure) -> AgentSearch.Found
    mutating func fact(_ sequence: UInt64) throws(Failure) -> OutboxRow?
    /// Returns at most `limit` facts after `sequence`, in order.
    mutating func facts(after sequence: UInt64, limit: Int) throws(Failure) -> [OutboxRow]
    mutating func fact(answering request: RequestID) throws(Failure) -> OutboxRow?
    mutating func fact(selling sale: SaleID) throws(Failure) -> OutboxRow?
    /// Applies the writes atomically, and returns once they are durable.
    mutating func commit(_ writes: AgentWrites) throws(Failure)
    /// Returns the full directory if a commit failed only for lack of space, in which case reads still work.
    func fullDisk(behind failure: Failure) -> String?
}

extension AgentRows {
    /// Returns nil, because in-memory rows never run out of space.
    package func fullDisk(behind failure: Failure) -> String? { nil }
}

/// A record with its name.
package struct AgentEntry: Equatable, Sendable {
    /// The record's name, which is unique within its kind.
    package var name: String
    package var record: AgentRecord

    package init(name: String, record: AgentRecord) {
        self.name = name
        self.record = record
    }
}

/// The changes of one commit, which are applied in the order of these fields.
package struct AgentWrites: Equatable, Sendable {
    /// The kinds whose records are all deleted.
    package var cleared: Set<AgentKey.Kind> = []
    /// The records to store, or to delete where the value is nil.
    package var records: [AgentKey: AgentRecord?] = [:]
    /// The facts to append, in order, each replacing any stored fact with the same sequence.
    package var facts: [OutboxRow] = []
    /// The sequence up to which facts are deleted.
    package var forgottenThrough: UInt64?
    /// Whether the rows of the new mirror move into the current one, replacing the rows with the same names.
    package var promotesMirror = false

    package init() {}

    /// Whether there is nothing to commit.
    package var isEmpty: Bool { self == AgentWrites() }
}
