import Ledger
import LedgerModel
import Testing

/// Compares the rules with a plain model of the ledger on random commands, including invalid ones.
@Suite struct RandomLedgerTests {
    @Test func `the generator knows every command and every kind of fact`() {
        let commands = JournalRow.Kind.allCases.filter {
            ![.expire, .reopen, .reviseOrder, .setAsideFact, .returnAllotment].contains($0)
        }
        #expect(Set(CommandGenerator.weights.map(\.kind)) == Set(commands))
        let facts = JournalRow.Kind.allCases.filter(\.isPhysical)
        #expect(Set(CommandGenerator.factKinds) == Set(facts))
    }

    @Test
    func `the model predicts every answer, and every command, refusal, conflict and step occurs`() {
        var coverage = Coverage()
        coverage.expectWholeLedger()
        // Few seeds waive the balance of an overpaid order, and 38 is one of them.
        for seed in Array(1...24) + [38] as [UInt64] { coverage.add(check(seed)) }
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

    /// The model translates SKUs as the ledger does, so only reflection can show that a field was left out.
    @Test func `a rename reaches every SKU in commands and in their outcomes`() throws {
        func skus(in value: Any) -> Set<SKU> {
            if let sku = value as? SKU { return [sku] }
            return Mirror(reflecting: value).children.reduce([]) { $0.union(skus(in: $1.value)) }
        }
        let new = SKU(unchecked: "new")
        let history = try RandomHistory(seed: 3, steps: 400)
        // Facts are translated as they are booked, and a rename's new SKU stays as it is.
        let exceptions: [JournalRow.Kind] = [.submitFacts, .replayFact, .renameItem, .batch]
        for command in history.requests.map(\.command) where !exceptions.contains(command.kind) {
            #expect(skus(in: command.replacingSKUs { _ in new }).isSubset(of: [new]), "\(command)")
        }
        let items = Set((0...3).map { SKU(unchecked: "item-\($0)") })
        for row in history.scene.state.journal where row.kind != .renameItem {
            let found = row.outcome.map { skus(in: $0.replacingSKUs { _ in new }) } ?? []
            #expect(found.isDisjoint(with: items), "\(row)")
        }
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
