import Ledger
import LedgerModel
import Testing

/// Compares the rules with a plain model of the ledger on random commands, including invalid ones.
@Suite struct RandomLedgerTests {
    @Test func `the generator knows every command and every kind of fact`() {
        let commands = JournalRow.Kind.allCases.filter {
            ![.expire, .reopen, .setAsideFact, .returnAllotment].contains($0)
        }
        #expect(Set(CommandGenerator.weights.map(\.kind)) == Set(commands))
        let facts = JournalRow.Kind.allCases.filter(\.isPhysical)
        #expect(Set(CommandGenerator.factKinds) == Set(facts))
    }

    @Test
    func `the model predicts every answer, and every command, refusal, conflict and step occurs`() {
        var coverage = Coverage()
        coverage.expectWholeLedger()
        for seed in 1...24 as ClosedRange<UInt64> { coverage.add(check(seed)) }
        #expect(coverage.missing == [])
    }

    /// Uses another seed in each run, and reports it with a failure.
    @Test func `the model agrees on a random seed`() { check(.random(in: 1_000...1_000_000_000)) }

    @Test(arguments: LedgerBug.allCases)
    func `the model finds each wrong rule within thirty seeds`(bug: LedgerBug) {
        let isFound = (1...30 as ClosedRange<UInt64>).contains { seed in
            var trial = LedgerTrial(seed: seed)
            trial.bug = bug
            return (try? trial.run(requests: 400)) == nil
        }
        #expect(isFound)
    }

    @discardableResult
    private func check(_ seed: UInt64) -> Coverage {
        var trial = LedgerTrial(seed: seed)
        do {
            try trial.run(requests: 400)
        } catch {
            Issue.record("seed \(seed), position \(trial.state.header.position): \(error)")
        }
        return trial.coverage
    }
}
