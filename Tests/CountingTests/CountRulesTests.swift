import Bytes
import Counting
import Testing

@Suite struct CountRulesTests {
    private let pieces = CountTolerance(measuredUnit: nil)
    private let grams = CountTolerance(measuredUnit: 1_000)

    @Test(
        arguments: [
            (0, 0, true), (1, 0, false), (2, 3, false), (3, 4, true), (15, 20, true),
            (14, 20, false),
            (105, 100, true), (106, 100, false), (0, -2, false),
        ] as [(Int64, Int64, Bool)]
    )
    func `a difference is large beyond a quarter of the book or five units`(
        counted: Int64,
        book: Int64,
        isAccepted: Bool
    ) {
        #expect(pieces.accepts(counted, book: book, previousDifference: nil) == isAccepted)
    }

    @Test func `a large difference is accepted only if the count before found it too`() {
        #expect(pieces.accepts(10, book: 20, previousDifference: -10))
        #expect(!pieces.accepts(11, book: 20, previousDifference: -10))
        #expect(grams.accepts(10_150, book: 20_000, previousDifference: -10_000))
        #expect(!grams.accepts(10_500, book: 20_000, previousDifference: -10_000))
        #expect(
            grams.ignores(-20, in: 1_000) && !grams.ignores(21, in: 1_000)
                && !pieces.ignores(1, in: 1_000)
        )
    }

    private func accuracy(_ right: Int, of counts: Int) -> Accuracy {
        var accuracy = Accuracy()
        for index in 0..<counts { accuracy.add(isRight: index < right) }
        return accuracy
    }

    /// The bounds are those of SciPy's `binomtest(right, counts).proportion_ci(method="wilson")`.
    @Test(arguments: [
        (0, 3, 0.000000, 0.561497), (3, 3, 0.438503, 1.000000), (81, 90, 0.820758, 0.946493),
    ])
    func `the interval is Wilson's`(right: Int, counts: Int, lower: Double, upper: Double) throws {
        let estimate = try #require(accuracy(right, of: counts).estimate)
        #expect(abs(estimate.lower - lower) < 1e-5 && abs(estimate.upper - upper) < 1e-5)
        #expect(Accuracy().estimate == nil)
    }

    @Test(arguments: [0.4, 0.9])
    func `the interval holds the true share in about 95 of 100 months`(share: Double) {
        var random = SplitMix64(seed: 1)
        let hits = (0..<2_000).count { _ in
            let right = (0..<90).count { _ in Double.random(in: 0..<1, using: &random) < share }
            return accuracy(right, of: 90).estimate.map { ($0.lower...$0.upper).contains(share) }
                == true
        }
        #expect((1_860...1_950).contains(hits))
    }
}
