package import NIOCore
package import Replica

/// How the node's write scheduler is to treat one call.
package struct SubmitOptions: Sendable {
    /// The requests of one actor on one connection enter the log in the order of their arrival.
    package var connection: ObjectIdentifier?
    package var priority: Write.Priority = .bySize
    /// The call is refused as overloaded if it still waits for its first turn by then.
    package var startDeadline: NIODeadline?

    package init(connection: ObjectIdentifier? = nil) { self.connection = connection }
}
