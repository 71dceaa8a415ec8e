import HTTPSupport
import Ledger
package import NIOCore
package import NodeInterface
import Raft

#if canImport(FoundationEssentials)
import FoundationEssentials
#else
import Foundation
#endif

/// A read's stamp, with the time at which its staleness bound was measured.
///
/// The bound must hold when the reply is sent, not when it was computed. The headers are therefore written last, with
/// the elapsed time added.
package struct Freshness: Equatable, Sendable {
    package var stamp: ReadStamp
    /// When the stamp's staleness bound was measured, by this process's monotonic clock.
    var since: NIODeadline

    package init(stamp: ReadStamp, since: NIODeadline) {
        self.stamp = stamp
        self.since = since
    }

    /// Returns the staleness bound at a later time, or nil if it is unknown.
    package func staleness(at now: NIODeadline) -> TimeAmount? {
        guard let staleness = stamp.staleness else { return nil }
        return staleness + max(now - since, .zero)
    }

    /// Returns the headers that ``writeHeaders(into:at:)`` writes, for responses that aren't encoded by hand.
    func headers(at now: NIODeadline) -> [(name: String, value: String)] {
        var head = ByteBuffer()
        writeHeaders(into: &head, at: now)
        return String(buffer: head).split(separator: "\r\n").map { line in
            let name = line.prefix { $0 != ":" }
            return (String(name), String(line.dropFirst(name.count + 2)))
        }
    }

    /// Writes a read's headers: its position, node, role and staleness.
    package func writeHeaders(into head: inout ByteBuffer, at now: NIODeadline) {
        head.writeDecimal("estoque-position: ", stamp.position.rawValue)
        head.writeLiteral("\r\nestoque-node: ", stamp.node.name)
        head.writeLiteral("\r\nestoque-role: ", stamp.role.rawValue)
        head.writeLiteral("\r\nestoque-staleness-ms: ")
        if let staleness = staleness(at: now) {
            head.writeDecimal(staleness.millisecondsRoundedUp)
            // An age is only true when it is sent, whereas this timestamp stays true while the reply sits in a cache.
            let wall = UInt64(max(Date().timeIntervalSince1970, 0) * 1_000)
            head.writeDecimal(
                "\r\nestoque-as-of-ms: ",
                wall - min(wall, staleness.millisecondsRoundedUp)
            )
            // Rounds down to whole seconds. Rounding up would make every reply from a follower one second old at once,
            // and so too old to cache.
            head.writeDecimal("\r\nage: ", max(staleness.nanoseconds, 0) / 1_000_000_000)
            head.writeLiteral("\r\n")
        } else {
            head.writeLiteral("unknown\r\n")
        }
    }
}

extension TimeAmount {
    static var zero: TimeAmount { .nanoseconds(0) }

    /// The amount in milliseconds, rounded up; 0 if it is negative.
    package var millisecondsRoundedUp: UInt64 {
        let whole = UInt64(max(nanoseconds, 0))
        return whole / 1_000_000 + (whole % 1_000_000 == 0 ? 0 : 1)
    }
}
