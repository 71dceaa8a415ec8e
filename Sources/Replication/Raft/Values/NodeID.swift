/// A node's name, 1 to 64 printable ASCII characters, which is unique in its cluster and never reused.
@frozen
public struct NodeID: Hashable, Comparable, Sendable, CustomStringConvertible {
    /// The longest name allowed, in bytes.
    public static let byteCountMax = 64

    public let name: String

    /// Returns nil unless `name` is 1 to 64 printable ASCII characters without spaces.
    public init?(_ name: String) {
        guard (1...Self.byteCountMax).contains(name.utf8.count),
            name.utf8.allSatisfy({ (0x21...0x7E).contains($0) })
        else { return nil }
        self.name = name
    }

    public var description: String { name }

    @inlinable
    public static func < (left: Self, right: Self) -> Bool { left.name < right.name }

    @inlinable
    public static func == (left: Self, right: Self) -> Bool { left.name == right.name }
}

extension NodeID: ExpressibleByStringLiteral {
    /// Creates a name from a literal, and traps if the literal is not a valid name.
    public init(stringLiteral value: String) {
        guard let id = NodeID(value) else {
            preconditionFailure("invalid node name: \(value)")
        }
        self = id
    }
}
