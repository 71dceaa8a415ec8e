package import SQLiteSupport

/// Why the agent's thread has exited.
package enum AgentExit: Error, Equatable, Sendable, CustomStringConvertible {
    /// It was asked to.
    case stopped
    /// The disk failed: what was told is on it, and nothing more is told.
    case failed(DatabaseError)

    package var description: String {
        switch self {
        case .stopped: "it was asked to"
        case .failed(let error): "its database failed: \(error)"
        }
    }
}
