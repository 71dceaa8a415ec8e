import Raft
import Testing

@testable import Simulation

#if KNOWN_BUGS
/// The proof that the simulator's checks can fail: known mistakes are switched on, and found.
@Suite struct `The simulator finds known mistakes` {
    /// A world in which each was found.
    ///
    /// Tests begin there, since debug builds are slow; what is missing here was found in the first.
    private static let firstSeeds: [KnownBug: UInt64] = [
        .activatesConfigurationOnApply: 7,
        .certifiesByContact: 6,
        .changesMembersTooEarly: 25,
        .commitsBeyondVerified: 15,
        .commitsOldTermByCounting: 3,
        .completionIgnoresOverwriting: 24,
        .countsOwnUndurableEntries: 2,
        .forgetsVoteOnSteppingDown: 29,
        .jointDecidedByIncoming: 36,
        .keepsConfigurationAfterSnapshot: 17,
        .overtakesStream: 2,
        .readsBeforeOwnCommit: 18,
        .readsWithoutRound: 18,
        .stampsOwnClock: 10,
        .storesAheadOfLog: 38,
        .takesDamageForTornTail: 159,
        .truncatesWithoutConflict: 6,
        .votesForShorterLog: 4,
    ]

    /// All but two, which scripts find.
    ///
    /// The truncation below commit is the answer to a log that contradicts what was committed, and no
    /// world whose other parts are right has one. For a conflicting suffix to be kept, a node whose log
    /// reaches beyond a snapshot, in another term, has to be brought it: fifteen hundred worlds had none.
    static let findable = KnownBug.allCases.filter {
        $0 != .truncatesBelowCommit && $0 != .keepsConflictingSuffix
    }

    @Test(arguments: findable)
    func `within three hundred worlds`(bug: KnownBug) throws {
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
