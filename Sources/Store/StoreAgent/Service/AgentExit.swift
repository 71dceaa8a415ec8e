package import SQLiteSupport

/// Why the agent's thread has exited.
package enum AgentExit: Error, Equatable, Sendable, CustomStringConvertible {
    /// The agent was asked to stop.
    case stopped
    /// The database failed; every answered request is durable, and no further request is answered.
    case failed(DatabaseError)

    package var description: String {
        switch self {
        case .stopped: "it was asked to stop"
        case .failed(let error): "its database failed: \(error)"
        }
    }
}
