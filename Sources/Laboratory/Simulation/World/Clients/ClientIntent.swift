import Histories
import Ledger

/// A command or a read that a client wants done, shared by all attempts to send it.
final class ClientIntent: Sendable, CustomStringConvertible {
    enum Content: Sendable {
        case command(Request, entry: [UInt8])
        /// A boundary entry, which marks a position at which the nodes' digests can be compared.
        case boundary(entry: [UInt8])
        case read(ReadSubject, ReadPromise)
    }

    let content: Content
    /// The time of the first attempt by any client.
    let requestedAt: WorldTime

    init(_ content: Content, requestedAt: WorldTime) {
        self.content = content
        self.requestedAt = requestedAt
    }

    convenience init(_ request: Request, requestedAt: WorldTime) {
        var entry: [UInt8] = []
        LedgerEntry.encode(request, into: &entry)
        self.init(.command(request, entry: entry), requestedAt: requestedAt)
    }

    /// The request of a command, or nil for a read or a boundary.
    var request: Request? {
        if case .command(let request, _) = content { request } else { nil }
    }

    var isRead: Bool { if case .read = content { true } else { false } }

    var description: String {
        switch content {
        case .command(let request, _): "\(request.id): \(request.command)"
        case .boundary: "a boundary"
        case .read(let subject, let promise): "\(subject), \(promise)"
        }
    }
}

/// The outcome of one attempt, as the client sees it.
enum ClientReply: Sendable {
    case answered(Answer)
    case boundary(Position)
    case read(ReadReport)
    /// The node can't serve the read at the requested consistency.
    case readRefused
    /// Nothing was written, because there was no leader, the node was overloaded, or it was down.
    case notApplied
    /// The node doesn't know whether the command was applied.
    case unknown
    /// The connection broke.
    case connectionLost
}
