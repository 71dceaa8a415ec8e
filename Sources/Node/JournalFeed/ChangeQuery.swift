package import Ledger
package import NIOCore
package import NodeInterface

/// A subscriber's long poll for the changes after a cursor.
package struct ChangeQuery: Sendable {
    package typealias Result = Swift.Result<ChangeBatch, QueryFailure>

    /// The point after which changes are wanted, which is advanced past rows that don't concern `location`.
    var cursor: ChangeCursor
    /// The location whose changes are wanted; nil means all changes.
    var location: LocationID?
    /// The maximum number of rows in the answer, which is exceeded only to complete the last entry.
    var limit: Int
    /// The time at which the query is answered even if nothing has changed.
    var deadline: NIODeadline
    /// The callback for the result, which is called once, on any thread.
    var completion: @Sendable (Result) -> Void

    package init(
        cursor: ChangeCursor,
        location: LocationID? = nil,
        limit: Int,
        deadline: NIODeadline,
        completion: @escaping @Sendable (Result) -> Void
    ) {
        self.cursor = cursor
        self.location = location
        self.limit = limit
        self.deadline = deadline
        self.completion = completion
    }
}
