import LedgerModel

extension Chance {
    /// Returns a random duration in the range.
    mutating func span(in range: ClosedRange<Nanoseconds>) -> Nanoseconds {
        let width = range.upperBound - range.lowerBound
        return range.lowerBound + bits().multipliedFullWidth(by: width + 1).high
    }

    /// Returns a random duration of the order of `mean`: usually shorter, but occasionally several times as long.
    mutating func span(about mean: Nanoseconds) -> Nanoseconds {
        let factor: Nanoseconds = once(in: 8) ? 5 : 1
        return span(in: mean / 8...mean) * factor
    }
}
