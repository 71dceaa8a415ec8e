import Bytes

/// The seeded source of all randomness in a simulation.
///
/// It doesn't use the standard library's sampling, so that a seed gives the same run with every Swift version.
package struct Chance: Sendable {
    private var generator: SplitMix64

    package init(seed: UInt64) { generator = SplitMix64(seed: seed) }

    package mutating func bits() -> UInt64 { generator.next() }

    /// Returns a random number in `0..<bound`, where `bound` must be positive.
    package mutating func below(_ bound: Int) -> Int {
        precondition(bound > 0, "the bound must be positive")
        return Int(generator.next().multipliedFullWidth(by: UInt64(bound)).high)
    }

    package mutating func number(in range: ClosedRange<Int>) -> Int {
        range.lowerBound + below(range.upperBound - range.lowerBound + 1)
    }

    /// Returns true with a probability of `count` in 1,000.
    package mutating func permille(_ count: Int) -> Bool { count > 0 && below(1_000) < count }

    /// Returns true with a probability of 1 in `count`.
    package mutating func once(in count: Int) -> Bool { below(count) == 0 }

    /// Returns a random element of a non-empty array.
    package mutating func pick<Value>(_ values: [Value]) -> Value { values[below(values.count)] }

    package mutating func shuffled<Value>(_ values: [Value]) -> [Value] {
        var result = values
        var last = result.count - 1
        while last > 0 {
            result.swapAt(last, below(last + 1))
            last -= 1
        }
        return result
    }

    /// Returns an independent generator, whose draws don't shift this generator's sequence.
    package mutating func fork() -> Chance { Chance(seed: generator.next()) }
}
