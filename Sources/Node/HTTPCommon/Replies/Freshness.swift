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

/// A read's stamp, and since when it has been ageing.
///
/// The claim must hold when the answer is sent, not when it was computed, so the time between the
/// two is added, and headers are only written when the answer leaves.
package struct Freshness: Equatable, Sendable {
    package var stamp: ReadStamp
    /// When the stamp's staleness was true, by this process's monotonic clock.
    var since: NIODeadline

    package init(stamp: ReadStamp, since: NIODeadline) {
        self.stamp = stamp
        self.since = since
    }

    /// An upper bound on the age of what is shown, at a later moment; nil when unknown.
    package func staleness(at now: NIODeadline) -> TimeAmount? {
        guard let staleness = stamp.staleness else { return nil }
        return staleness + max(now - since, .zero)
    }

    /// What a read says of itself.
    package func writeHeaders(into head: inout ByteBuffer, at now: NIODeadline) {
        head.writeStaticString("estoque-position: ")
        head.writeDecimal(stamp.position.rawValue)
        head.writeStaticString("\r\nestoque-node: ")
        head.writeString(stamp.node.name)
        head.writeStaticString("\r\nestoque-role: ")
        head.writeString(stamp.role.rawValue)
        head.writeStaticString("\r\nestoque-staleness-ms: ")
        if let staleness = staleness(at: now) {
            head.writeDecimal(staleness.millisecondsRoundedUp)
            // An age is true when it is sent; a moment stays true, in whatever cache the answer lies.
            let wall = UInt64(max(Date().timeIntervalSince1970, 0) * 1_000)
            head.writeStaticString("\r\nestoque-as-of-ms: ")
            head.writeDecimal(wall - min(wall, staleness.millisecondsRoundedUp))
            // Whole seconds that have passed. Rounding up here would make every answer of a
            // follower a second old at birth, and so too old for a cache to hold.
            head.writeStaticString("\r\nage: ")
            head.writeDecimal(max(staleness.nanoseconds, 0) / 1_000_000_000)
            head.writeStaticString("\r\n")
        } else {
            head.writeStaticString("unknown\r\n")
        }
    }
}

extension TimeAmount {
    static var zero: TimeAmount { .nanoseconds(0) }

    /// Milliseconds, never less than the amount; 0 for a negative one.
    package var millisecondsRoundedUp: UInt64 {
        let whole = UInt64(max(nanoseconds, 0))
        return whole / 1_000_000 + (whole % 1_000_000 == 0 ? 0 : 1)
    }
}
