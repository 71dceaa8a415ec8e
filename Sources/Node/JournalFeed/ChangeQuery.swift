package import Ledger
package import NIOCore
package import NodeInterface

/// A follower's long poll for the changes after a cursor.
package struct ChangeQuery: Sendable {
    package typealias Result = Swift.Result<ChangeBatch, QueryFailure>

    /// Nothing up to here is wanted, or none of it concerns `location`.
    var cursor: ChangeCursor
    /// Nil: everything is told.
    var location: LocationID?
    /// Rows that the answer may have, but for the rest of the last entry.
    var limit: Int
    /// Then it is answered, whether anything has changed or not.
    var deadline: NIODeadline
    /// Called once, on any thread.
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
