package import NIOCore
package import Replica

/// The options that tell the node's write scheduler how to treat one call.
package struct SubmitOptions: Sendable {
    /// The client connection; the requests of one actor on one connection enter the log in arrival order.
    package var connection: ObjectIdentifier?
    package var priority: Write.Priority = .bySize
    /// The call is refused as overloaded if the scheduler hasn't started it by this time.
    package var startDeadline: NIODeadline?

    package init(connection: ObjectIdentifier? = nil) { self.connection = connection }
}
