import Testing

@testable import Node

@Suite struct ApplyBrakeTests {
    private let limits = NodeLimits()

    private func wait(after entries: Int, unstored: Int) -> Int {
        ApplyBrake.microseconds(after: entries, unstored: unstored, of: limits.unstoredEntriesMax)
    }

    /// Applying takes 5 µs an entry here, and the writer so many.
    @Test(arguments: [6, 15, 30], [1, 64, 512])
    func `a slower writer always has work, and never too much`(cost: Int, slice: Int) {
        let transaction = limits.sealEntries
        var (now, unstored, least, most) = (0, 2 * transaction, Int.max, 0)
        for commit in 1...20 {
            while now < commit * transaction * cost {
                unstored += slice
                now += 5 * slice + wait(after: slice, unstored: unstored)
            }
            most = max(most, unstored)
            unstored -= transaction
            least = min(least, unstored)
        }
        #expect(most < limits.unstoredEntriesMax)
        #expect(least >= transaction)
    }

    @Test(arguments: [1, 64, 512])
    func `a transaction of two seconds doesn't stop applying`(slice: Int) {
        var (now, unstored) = (0, limits.unstoredEntriesMax / 2)
        while now < 2_000_000 {
            unstored += slice
            now += 5 * slice + wait(after: slice, unstored: unstored)
        }
        #expect(unstored < limits.unstoredEntriesMax)
    }

    @Test func `nobody waits for a writer that keeps up, or after a turn without entries`() {
        #expect(wait(after: 512, unstored: 2 * limits.sealEntries) == 0)
        #expect(wait(after: 0, unstored: limits.unstoredEntriesMax) == 0)
    }

    @Test func `a wait is short however much is unstored`() {
        #expect(wait(after: 1_000_000, unstored: 1_000_000) == 200_000)
    }
}
