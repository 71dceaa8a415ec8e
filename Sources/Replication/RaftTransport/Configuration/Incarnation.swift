/// A random number that is chosen when a data directory is created.
///
/// A node whose disk was wiped gets a new one, so it can't be mistaken for the node that cast its earlier votes.
package struct Incarnation: RawRepresentable, Hashable, Sendable, CustomStringConvertible {
    package let rawValue: UInt64

    package init(rawValue: UInt64) {
        self.rawValue = rawValue
    }

    package var description: String { String(rawValue, radix: 16) }
}
