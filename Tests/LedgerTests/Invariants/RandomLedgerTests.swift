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

    @Test func `the model predicts every answer, and every command, refusal and conflict occurs`() {
        var coverage = Coverage()
        coverage.expectWholeLedger()
        for seed in 1...12 as ClosedRange<UInt64> { coverage.add(check(seed)) }
        #expect(coverage.missing == [])
    }

    /// Each of these seeds once found a bug, which has a test of its own too.
    ///
    /// They are a purchase that counted as a correction, a price that changed after a till had charged it, and a shipment
    /// that was blamed for its destination's shortage.
    @Test(arguments: [4, 5, 54] as [UInt64])
    func `the model agrees on seeds that have found bugs`(seed: UInt64) { check(seed) }

    /// Uses another seed in each run, and reports it with a failure.
    @Test func `the model agrees on a random seed`() { check(.random(in: 1_000...1_000_000_000)) }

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
