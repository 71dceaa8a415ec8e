import Counting
import Testing

@Suite struct CountListTests {
    private static let day: Int64 = 86_400

    /// A level that got `units` on the first day, and then made `sales` of one unit, one in each 100 of its store's.
    private func evidence(units: Double, sales: Int64 = 0) -> LevelEvidence {
        var evidence = LevelEvidence(first: 0)
        evidence.move(to: stock(units), isSale: false, at: .init(time: 0, storeSales: 0))
        for sale in 0..<sales {
            let now = LevelEvidence.Moment(time: sale + 1, storeSales: 100 * (sale + 1))
            evidence.move(to: stock(units - Double(sale + 1)), isSale: true, at: now)
        }
        return evidence
    }

    private func stock(_ units: Double) -> LevelEvidence.Stock {
        .init(onHand: units, usable: units)
    }

    private func candidates(
        _ levels: [LevelEvidence],
        prices: [Double]? = nil,
        storeSales: Int64 = 1_000
    ) -> [CountCandidate] {
        levels.enumerated().map { index, level in
            CountCandidate(
                item: UInt32(index),
                level,
                price: prices?[index] ?? 1,
                isOnline: true,
                assortment: 100,
                at: .init(time: 10 * Self.day, storeSales: storeSales)
            )
        }
    }

    /// Returns the order in which the candidates are chosen, with the day's only lot already counted.
    private func ranked(_ candidates: [CountCandidate]) -> [CountPick] {
        candidates.picks(size: 6, seed: 1, done: [CountPick(item: 999, reason: .random)])
    }

    @Test func `doubts come first, then last units, and then value and age`() {
        var (lost, negative) = (evidence(units: 50), evidence(units: 1))
        lost.suspect(.notFound)
        negative.move(to: stock(-1), isSale: true, at: .init(time: 5, storeSales: 5))
        let levels = [
            evidence(units: 50), evidence(units: 50), evidence(units: 11, sales: 10), lost,
            negative,
        ]
        let picks = ranked(candidates(levels, prices: [1, 30, 1, 1, 1]))
        #expect(picks.map(\.item) == [3, 4, 2, 1, 0])
        #expect(picks.map(\.reason) == [.notFound, .negative, .lastUnits, .value, .value])
    }

    @Test func `an item has stopped selling only if its store went on selling while it had stock`()
    {
        let level = evidence(units: 30, sales: 10)
        #expect(ranked(candidates([level], storeSales: 1_100))[0].reason == .value)
        #expect(ranked(candidates([level], storeSales: 1_900))[0].reason == .stoppedSelling)

        var refilled = evidence(units: 10, sales: 10)
        refilled.move(to: stock(20), isSale: false, at: .init(time: 50, storeSales: 1_850))
        #expect(ranked(candidates([refilled], storeSales: 1_900))[0].reason == .value)
    }

    @Test func `selling the last unit proves that none was missing`() {
        var emptied = evidence(units: 10, sales: 10)
        emptied.move(to: stock(1), isSale: false, at: .init(time: 50, storeSales: 1_000))
        #expect(
            ranked(candidates([emptied, evidence(units: 11, sales: 10)])).map(\.item) == [1, 0]
        )
    }

    @Test(arguments: [(9, 600, true), (9, 1_000, false), (10, 600, false)])
    func `a sale just after a count that found too little asks for another count`(
        found: Double,
        seconds: Int64,
        isDoubted: Bool
    ) {
        var level = evidence(units: 10)
        level.count(finding: stock(found), at: .init(time: 100, storeSales: 0))
        level.move(
            to: stock(found - 1),
            isSale: true,
            at: .init(time: 100 + seconds, storeSales: 1)
        )
        let picks = candidates([level]).picks(
            size: 1,
            seed: 1,
            done: [CountPick(item: 0, reason: .value)]
        )
        #expect(picks == (isDoubted ? [CountPick(item: 0, reason: .soldAfterCount)] : []))
    }

    @Test func `an empty level leaves the assortment after 90 days`() {
        let (empty, stocked) = (evidence(units: 1, sales: 1), evidence(units: 1))
        #expect(empty.isCarried(at: 90 * Self.day) && !empty.isCarried(at: 91 * Self.day))
        #expect(stocked.isCarried(at: 900 * Self.day))
    }

    @Test func `every item is drawn equally often, however suspect it is`() {
        let all = candidates((0..<30).map { evidence(units: 11, sales: $0 < 15 ? 10 : 0) })
        var draws = [Int](repeating: 0, count: all.count)
        for seed in 0..<3_000 as Range<UInt64> {
            let picks = all.picks(size: 20, seed: seed)
            #expect(picks.count == 20 && Set(picks.map(\.item)).count == 20)
            for pick in picks where pick.reason == .random { draws[Int(pick.item)] += 1 }
        }
        // Each is expected 300 times, with a standard deviation of 16.
        #expect(draws.reduce(0, +) == 9_000 && draws.allSatisfy { (240...360).contains($0) })
    }

    @Test(arguments: [5, 20, 37])
    func `a list neither grows nor draws again while it is counted in any order`(size: Int) {
        let all = candidates((0..<100).map { evidence(units: 20, sales: $0 % 19) })
        let first = all.picks(size: size, seed: 7)
        var done: [CountPick] = []
        for pick in first.sorted(by: { $0.item < $1.item }) {
            done.append(pick)
            let open = all.afterCounting(done).picks(size: size, seed: 7, done: done)
            #expect(open == first.filter { !done.contains($0) })
        }
    }
}
