import Ledger
import Raft

/// Counts how often each request may appear in the log: once for each attempt that was not explicitly refused.
///
/// Clients retry with the same id, so their answers alone would not reveal a refused attempt that was applied.
struct AttemptTracker: Sendable {
    private var allowed: [RequestID: Int] = [:]

    mutating func handedIn(_ intent: ClientIntent) { count(intent, 1) }
    mutating func refused(_ intent: ClientIntent) { count(intent, -1) }

    private mutating func count(_ intent: ClientIntent, _ change: Int) {
        if let id = intent.request?.id { allowed[id, default: 0] += change }
    }

    func check(_ committed: [Entry]) throws(Violation) {
        var left = allowed
        for entry in committed where entry.kind == .command {
            guard
                case .request(let request, _) = try? LedgerEntry.decode(entry.payload.span.bytes)
                    .content
            else { continue }
            left[request.id, default: 0] -= 1
            guard left[request.id, default: 0] < 0 else { continue }
            throw Violation(
                .refusals,
                "\(request.id) is at \(entry.index), and only \(allowed[request.id, default: 0]) "
                    + "of its attempts may have been written"
            )
        }
    }
}
