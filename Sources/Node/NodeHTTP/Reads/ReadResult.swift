import HTTPCommon
import Ledger
import LedgerAPI
import NIOCore
import NodeInterface

/// The node's result for a read, and the time at which it arrived.
struct ReadResult: Sendable {
    enum Outcome: Sendable {
        case items(Stamped<[ItemView?]>)
        /// Items read at a location that none of them mentions, with a separate lookup of whether that location exists.
        case located(items: Stamped<[ItemView?]>, location: Stamped<Location?>)
        /// An encoded body; if it is nil, `missing` is the reason for the 404.
        case document(Stamped<ByteBuffer?>, missing: Reason)
        case refused(HTTPProblem)
        case failed(ReadFailure)
    }

    var outcome: Outcome
    /// When the node answered; the time since then must be added to the staleness bound.
    var at: NIODeadline
}
