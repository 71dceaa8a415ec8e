import Bytes
import Raft

/// The seeded source of all randomness in a simulation.
///
/// It doesn't use the standard library's sampling, so that a seed gives the same run with every Swift version.
struct Chance: Sendable {
    private var generator: SplitMix64

    init(seed: UInt64) { generator = SplitMix64(seed: seed) }

    mutating func bits() -> UInt64 { generator.next() }

    /// Returns a random number in `0..<bound`, where `bound` must be positive.
    mutating func below(_ bound: Int) -> Int {
        precondition(bound > 0, "the bound must be positive")
        return Int(generator.next().multipliedFullWidth(by: UInt64(bound)).high)
    }

    mutating func number(in range: ClosedRange<Int>) -> Int {
        range.lowerBound + below(range.upperBound - range.lowerBound + 1)
    }

    /// Returns a random duration in the range.
    mutating func span(in range: ClosedRange<Nanoseconds>) -> Nanoseconds {
        let width = range.upperBound - range.lowerBound
        return range.lowerBound + generator.next().multipliedFullWidth(by: width + 1).high
    }

    /// Returns a random duration of the order of `mean`: usually shorter, but occasionally several times as long.
    mutating func span(about mean: Nanoseconds) -> Nanoseconds {
        let factor: Nanoseconds = once(in: 8) ? 5 : 1
        return span(in: mean / 8...mean) * factor
    }

    /// Returns true with a probability of `count` in 1,000.
    mutating func permille(_ count: Int) -> Bool { count > 0 && below(1_000) < count }

    /// Returns true with a probability of 1 in `count`.
    mutating func once(in count: Int) -> Bool { below(count) == 0 }

    /// Returns a random element of a non-empty array.
    mutating func pick<Value>(_ values: [Value]) -> Value { values[below(values.count)] }

    mutating func shuffled<Value>(_ values: [Value]) -> [Value] {
        var result = values
        var last = result.count - 1
        while last > 0 {
            result.swapAt(last, below(last + 1))
            last -= 1
        }
        return result
    }

    /// Returns an independent generator, whose draws don't shift this generator's sequence.
    mutating func fork() -> Chance { Chance(seed: generator.next()) }
}
