import Ledger
import LedgerDatabase
import LedgerModel
import LedgerVerify
import TestSupport
import Testing

/// Applies the simulator's generated commands, which include every kind, to the database.
@Suite struct GeneratedHistoryTests {
    @Test(arguments: [1, 2, 3] as [UInt64])
    func `the database gives the answers of the ledger in memory, and passes verification`(
        seed: UInt64
    ) throws {
        var trial = LedgerTrial(seed: seed, retires: false)
        try trial.run(requests: 600)
        let directory = try TemporaryDirectory()
        var twin = try Twin(directory.database())
        var random = SplitMix(seed: seed)
        for entry in trial.entries {
            try twin.apply(entry)
            if random.once(in: 10) { try twin.settle() }
            if random.once(in: 100) { try twin.crash() }
        }
        try twin.settle()
        let report = try twin.file.openReader().verify()
        #expect(report.violations == [])
        #expect(report.digest == twin.memory.digest())
    }
}
