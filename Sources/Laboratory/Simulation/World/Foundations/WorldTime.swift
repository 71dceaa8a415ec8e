/// A duration, in true time or on a node's clock.
package typealias Nanoseconds = UInt64

/// Converts durations in other units to nanoseconds.
package enum Span {
    package static func microseconds(_ count: Int) -> Nanoseconds { Nanoseconds(count) * 1_000 }
    package static func milliseconds(_ count: Int) -> Nanoseconds { Nanoseconds(count) * 1_000_000 }
    package static func seconds(_ count: Int) -> Nanoseconds { Nanoseconds(count) * 1_000_000_000 }
}

/// An instant of true time since the start of a simulation, which no simulated node can read.
package struct WorldTime: Hashable, Comparable, Sendable, CustomStringConvertible {
    package var nanoseconds: Nanoseconds

    package init(nanoseconds: Nanoseconds) { self.nanoseconds = nanoseconds }

    package static let zero = WorldTime(nanoseconds: 0)

    package static func < (left: WorldTime, right: WorldTime) -> Bool {
        left.nanoseconds < right.nanoseconds
    }

    package func advanced(by span: Nanoseconds) -> WorldTime {
        WorldTime(nanoseconds: nanoseconds + span)
    }

    /// The time in seconds with six decimal places, as the trace prints it.
    package var description: String {
        let micros = String(nanoseconds / 1_000 % 1_000_000)
        return "\(nanoseconds / 1_000_000_000)."
            + String(repeating: "0", count: 6 - micros.count) + micros
    }
}
