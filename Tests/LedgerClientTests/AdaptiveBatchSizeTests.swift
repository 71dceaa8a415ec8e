import LedgerClient
import Testing

struct AdaptiveBatchSizeTests {
    /// Returns the batch sizes of ten calls over a link that carries `perSecond` rows a second.
    private func rows(of portion: inout AdaptiveBatchSize, perSecond: Int) -> [Int] {
        (0..<10).map { _ in
            let rows = portion.rows
            portion.note(rows, took: .seconds(rows) / perSecond)
            return rows
        }
    }

    @Test
    func `the batch size doubles up to the target time, and shrinks at once when the link slows`() {
        var portion = AdaptiveBatchSize(25...1_000, in: .seconds(1), timeout: .seconds(8))
        #expect(rows(of: &portion, perSecond: 256).prefix(6) == [25, 50, 100, 200, 256, 256])
        #expect(rows(of: &portion, perSecond: 50_000).prefix(4) == [256, 512, 1_000, 1_000])
        #expect(rows(of: &portion, perSecond: 125).prefix(3) == [1_000, 125, 125])
        #expect(rows(of: &portion, perSecond: 10).prefix(3) == [125, 25, 25])
    }

    @Test
    func `the batch size drops below its minimum to avoid timeouts, but not for latency alone`() {
        var portion = AdaptiveBatchSize(64...500, in: .seconds(1), timeout: .seconds(8))
        #expect(rows(of: &portion, perSecond: 1).prefix(3) == [64, 4, 4])
        for _ in 0..<3 { portion.note(portion.rows, took: .seconds(8)) }
        #expect(portion.rows == 1)
        for _ in 0..<10 { portion.note(portion.rows, took: .milliseconds(1_500)) }
        #expect(portion.rows == 64)
    }

    @Test func `a small, quick call doesn't shrink the batch size`() {
        var portion = AdaptiveBatchSize(25...1_000, in: .seconds(1), timeout: .seconds(8))
        _ = rows(of: &portion, perSecond: 50_000)
        portion.note(3, took: .zero)
        #expect(portion.rows == 1_000)
    }
}
