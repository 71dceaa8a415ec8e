/// A strongly typed 64-bit counter, such as a term, an index, a ticket or a tick.
///
/// Distinct types keep a term from being passed as an index. This protocol defines their shared operations: ordering,
/// successor and distance.
public protocol Counter: RawRepresentable<UInt64>, Hashable, Strideable, Sendable,
    ExpressibleByIntegerLiteral, CustomStringConvertible
where Stride == Int {
    init(_ rawValue: UInt64)
}

extension Counter {
    @inlinable
    public init(rawValue: UInt64) { self.init(rawValue) }

    @inlinable
    public init(integerLiteral value: UInt64) { self.init(value) }

    /// Zero, which for every counter means "none yet".
    @inlinable public static var zero: Self { Self(0) }

    @inlinable public var next: Self { Self(rawValue + 1) }

    /// The preceding value; the predecessor of zero is zero.
    @inlinable public var previous: Self { Self(rawValue == 0 ? 0 : rawValue - 1) }

    /// Returns `other` minus this value, which may be negative.
    @inlinable
    public func distance(to other: Self) -> Int {
        Int(truncatingIfNeeded: other.rawValue &- rawValue)
    }

    /// Returns this value plus `steps`; the result must not be negative.
    @inlinable
    public func advanced(by steps: Int) -> Self {
        Self(
            steps >= 0 ? rawValue + UInt64(steps) : rawValue - UInt64(steps.magnitude)
        )
    }

    @inlinable
    public static func < (left: Self, right: Self) -> Bool { left.rawValue < right.rawValue }

    @inlinable
    public static func == (left: Self, right: Self) -> Bool { left.rawValue == right.rawValue }

    public var description: String { String(rawValue) }
}
