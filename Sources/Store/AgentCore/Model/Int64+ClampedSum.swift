extension Int64 {
    /// Returns the sum, or the nearest number if the sum doesn't fit, for totals that no limit on requests bounds.
    func clampedSum(_ other: Int64) -> Int64 { Int64(clamping: Int128(self) + Int128(other)) }
}
