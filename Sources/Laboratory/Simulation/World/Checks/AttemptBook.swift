import Ledger
import Raft

/// How often each request may be in the log: once for each attempt that wasn't refused aloud.
///
/// Clients ask again with the same id, so their answers alone would hide a refusal that was untrue.
struct AttemptBook: Sendable {
    private var allowed: [RequestID: Int] = [:]

    mutating func handedIn(_ wish: ClientWish) { count(wish, 1) }
    mutating func refused(_ wish: ClientWish) { count(wish, -1) }

    private mutating func count(_ wish: ClientWish, _ change: Int) {
        if let id = wish.request?.id { allowed[id, default: 0] += change }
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
