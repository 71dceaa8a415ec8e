import Foundation
import Ledger
import Testing

@testable import Histories

/// Compares the search with brute force, on many small random histories.
@Suite struct RandomHistoryTests {
    /// The seeds to test, whose number `HISTORIES_TESTS_SEEDS` can raise.
    private static var seeds: Range<UInt64> {
        let requested = ProcessInfo.processInfo.environment["HISTORIES_TESTS_SEEDS"]
        return 0..<(requested.flatMap { UInt64($0) } ?? 1_000)
    }

    /// The shape of histories whose holds last about as long as two or three operations.
    private static var shortHolds: RandomPlay.Shape {
        var shape = RandomPlay.Shape()
        shape.ttl = 1...4
        shape.ticks = 30
        shape.changesCatalogue = false
        shape.operations = 7
        return shape
    }

    @Test func `random correct histories pass all checks`() {
        for seed in Self.seeds {
            #expect(RandomPlay.history(seed: seed).check() == [], "seed \(seed)")
        }
    }

    @Test func `random correct histories in which holds expire pass all checks`() {
        var shape = Self.shortHolds
        shape.operations = 20
        for seed in Self.seeds {
            #expect(RandomPlay.history(shape, seed: seed).check() == [], "seed \(seed)")
        }
    }

    @Test func `random correct histories with paced expiry of a burst of holds are never rejected`()
    {
        var shape = Self.shortHolds
        (shape.operations, shape.ticks) = (25, 10)
        var options = HistoryOptions()
        (options.pacesExpiry, options.searchStepsMax) = (true, 20_000)
        for seed in Self.seeds.prefix(Self.seeds.count / 10) {
            shape.burst = seed.isMultiple(of: 2) ? 30 : 90
            shape.lost = seed.isMultiple(of: 3) ? 5 : 0
            let faults = RandomPlay.history(shape, seed: seed).check(options)
            // Unanswered holds may leave too many orders to try, but must never cause a wrong verdict.
            #expect(faults.allSatisfy { $0.kind == .undecided && shape.lost > 0 }, "seed \(seed)")
        }
    }

    @Test func `the search and brute force agree on randomly mutated histories`() {
        var good = 0
        var bad = 0
        for seed in Self.seeds {
            let history = Mutation.spoil(RandomPlay.history(seed: seed), seed: ~seed)
            let isGood = BruteForce.explains(history)
            let kinds = history.check().map(\.kind)
            // A changed answer to the same request is found by a separate check.
            let isFound = kinds.contains(.notLinearizable) || kinds.contains(.answerChanged)
            #expect(isFound == !isGood, "seed \(seed)")
            #expect(!kinds.contains(.undecided), "seed \(seed)")
            // A history that some order explains must also pass the conservation check.
            if isGood { #expect(!kinds.contains(.stockNotConserved), "seed \(seed)") }
            if isGood { good += 1 } else { bad += 1 }
        }
        // The comparison is meaningful only if both correct and incorrect histories are common.
        #expect(good > Self.seeds.count / 6)
        #expect(bad > Self.seeds.count / 6)
    }

    @Test
    func
        `the search never rejects a mutated history with expiring holds that brute force can explain`()
    {
        var found = 0
        var missed = 0
        for seed in Self.seeds {
            let history = Mutation.spoil(
                RandomPlay.history(Self.shortHolds, seed: seed),
                seed: ~seed
            )
            let isBad = history.check().contains { $0.kind == .notLinearizable }
            let isGood = BruteForce.explains(history, .rising)
            #expect(!(isBad && isGood), "seed \(seed)")
            if !isGood { if isBad { found += 1 } else { missed += 1 } }
        }
        // The search may miss an order that contradicts log time, which the position check finds instead.
        #expect(found > 10 * missed, "\(found) found, \(missed) missed")
    }

    @Test func `the search's verdict is the same with and without ordering hints`() {
        // Use many overlapping operations, so that the same configurations are reached in many ways.
        var shape = RandomPlay.Shape()
        shape.operations = 12
        shape.reach = 800
        for seed in Self.seeds {
            let history = Mutation.spoil(RandomPlay.history(shape, seed: seed), seed: ~seed)
            let indexed = IndexedHistory(history, clockRateErrorPPM: 0)
            let problem = SearchProblem(indexed, HistoryOptions())
            let verdicts = [true, false].map { usesHints in
                let search = LinearizabilitySearch(
                    problem,
                    stepsMax: 1_000_000,
                    usesHints: usesHints
                )
                return problem.parts.map { search.judge($0).isLinearizable }
            }
            #expect(verdicts[0] == verdicts[1], "seed \(seed)")
        }
    }
}

extension LinearizabilitySearch.Verdict {
    fileprivate var isLinearizable: Bool? {
        switch self {
        case .linearizable: true
        case .notLinearizable: false
        case .undecided: nil
        }
    }
}
