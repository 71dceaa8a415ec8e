import Raft
import Testing

@testable import Simulation

#if KNOWN_BUGS
/// Shows that the simulator's checks can fail, by switching each known bug on.
@Suite struct `The simulator finds known bugs` {
    /// A seed that finds each bug, at which the test starts because debug builds are slow.
    ///
    /// A bug that isn't listed is found by seed 1.
    private static let firstSeeds: [KnownBug: UInt64] = [
        .activatesConfigurationOnApply: 7,
        .certifiesByContact: 6,
        .changesMembersTooEarly: 25,
        .commitsBeyondVerified: 28,
        .commitsOldTermByCounting: 3,
        .completionIgnoresOverwriting: 26,
        .countsOwnUndurableEntries: 2,
        .forgetsVoteOnSteppingDown: 29,
        .jointDecidedByIncoming: 71,
        .keepsConfigurationAfterSnapshot: 17,
        .overtakesStream: 2,
        .readsBeforeOwnCommit: 25,
        .readsWithoutRound: 25,
        .stampsOwnClock: 10,
        .storesAheadOfLog: 72,
        .takesDamageForTornTail: 241,
        .truncatesWithoutConflict: 6,
        .votesForShorterLog: 4,
    ]

    /// All known bugs except two, which only scenario scripts find.
    ///
    /// Truncating below the commit index needs a log that contradicts committed entries, which never occurs while
    /// everything else is correct. Keeping a conflicting suffix needs a node to receive a snapshot while its log
    /// extends beyond the snapshot in another term, which 1,500 seeds never produced.
    static let findable = KnownBug.allCases.filter {
        $0 != .truncatesBelowCommit && $0 != .keepsConflictingSuffix
    }

    @Test(arguments: findable)
    func `the simulator finds each known bug within three hundred seeds`(bug: KnownBug) throws {
        let first = Self.firstSeeds[bug] ?? 1
        for seed in first..<first + 300 {
            let options = SimulationOptions(seed: seed, operations: 300, knownBug: bug)
            guard SimulationRun.run(options).failure != nil else { continue }
            if seed != first { print("Set the first seed of \(bug) to \(seed), to save time.") }
            return
        }
        Issue.record("\(bug.rawValue) was not found in the worlds of seeds \(first)…\(first + 299)")
    }
}
#endif
