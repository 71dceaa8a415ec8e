import Raft
import Simulation
import Testing

#if KNOWN_BUGS
/// Shows that the scenarios can fail, by switching each known bug on in the Raft cores.
@Suite struct `Scenarios detect known bugs` {
    private static let ofCores = KnownBug.allCases.filter {
        // These bugs are outside the Raft core, which is all that scenarios run.
        ![
            .takesDamageForTornTail, .storesAheadOfLog, .answersBeforeCommit, .overtakesStream,
            .certifiesByContact,
            .stampsOwnClock,
        ]
        .contains($0)
    }

    @Test(arguments: ofCores)
    func `each known bug of the Raft core makes some scenario fail`(_ bug: KnownBug) throws {
        var finders: [String] = []
        for name in ScenarioFiles.names {
            let script = try Script.read(file: name, ScenarioFiles.content(of: name)).get()
            if runScript(script, knownBug: bug).tally.failures > 0 { finders.append(name) }
        }
        #expect(!finders.isEmpty)
    }
}
#endif
