import Backtest
import Bytes
import Testing

@Suite struct CountStudyTests {
    private static let policies: [CountStudy.Policy] = [.noCounts, .rotation, .byValue, .list]

    /// One store with 200 items of skewed demand, and 100 customers on each of 80 days.
    private let study: CountStudy = {
        var random = SplitMix64(seed: 1)
        let lines = (0..<8_000).map { (number: Int64) in
            let skew = Double.random(in: 0..<1, using: &random)
            return CountStudy.Line(
                time: number / 100 * 86_400 + 36_000 + number % 100 * 60,
                store: 0,
                item: Int(200 * skew * skew),
                quantity: .random(in: 1...6, using: &random),
                isOnline: number % 5 < 2
            )
        }
        return CountStudy((0..<200).map { .init(price: Double(1 + $0 / 2 % 9)) }, lines, stores: 1)
    }()

    private func play(scale: Double) -> [CountStudy.Result] {
        study.play(
            Self.policies,
            UnseenLosses(scale: scale),
            countsPerDay: 10,
            scored: 20..<80,
            seeds: 0..<2
        )
    }

    @Test func `without unseen losses no record is ever wrong`() {
        for result in play(scale: 0) {
            #expect(result.lookups > 0 && result.orders > 0)
            #expect(result.wrongLookups + result.ordersNotFound + result.wrongRecords == 0)
        }
    }

    @Test func `with as many counts, the list beats the rotations, and they beat no counts`() {
        let results = play(scale: 2)
        let (none, rotations, list) = (results[0], results[1...2], results[3])
        #expect(results.map(\.counts) == [0, 1_200, 1_200, 1_200])
        #expect((0.025...0.04).contains(none.lostValue / none.soldValue))
        for rotation in rotations {
            #expect(
                list.wrongLookups < rotation.wrongLookups
                    && rotation.wrongLookups < none.wrongLookups
            )
            #expect(list.ordersNotFound < rotation.ordersNotFound)
        }
    }
}
