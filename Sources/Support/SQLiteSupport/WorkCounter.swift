import Synchronization

/// Counts the work of a connection's statements, so that another thread can tell a slow transaction from a stuck one.
package final class WorkCounter: Sendable {
    /// The number of SQLite instructions in one step, enough for about a dozen rows.
    static let instructionsPerStep: Int32 = 200

    private let count = Atomic(0)

    package init() {}

    /// The number of steps so far.
    package var steps: Int { count.load(ordering: .relaxed) }

    func increment() { count.wrappingAdd(1, ordering: .relaxed) }
}
