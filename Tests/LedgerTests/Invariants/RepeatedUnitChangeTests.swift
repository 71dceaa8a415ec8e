import LedgerModel
import Testing

@testable import Ledger

struct RepeatedUnitChangeTests {
    @Test func `the ledger and the model keep a cost through many changes of unit`() throws {
        var (state, model) = (InMemoryLedgerState(), NaiveLedger())
        var commands: [Command] = [
            .upsertItem(UpsertItem(sku: .apple, title: "Apple")),
            .upsertLocation(UpsertLocation(id: .north, name: "North")), .bring(.line(6), for: 600),
        ]
        for _ in 1...30 {
            for measure in [Measure(unit: "m", decimals: 2), Measure(unit: "", decimals: 0)] {
                commands.append(.changeUnit(ChangeUnit(sku: .apple, measure: measure)))
            }
        }
        for (number, command) in zip(UInt64(1)..., commands + [.receive(.line(4))]) {
            let request = Request(
                id: RequestID(unchecked: "q\(number)"),
                actor: Actor(unchecked: "ana"),
                command: command
            )
            var entry = LedgerEntry.request(request, stamp: LogTime(microseconds: number))
            entry.featureVersion = .newest
            var changes = LedgerChanges()
            let answer = LedgerRules.apply(
                entry,
                at: Position(number),
                to: &state,
                changes: &changes
            ).answer
            #expect(answer?.outcome.isRefusal == false)
            _ = model.apply(entry, at: Position(number), beside: state)
        }
        try model.checkEverything(of: state)
        let key = LevelKey(location: LocationKey(1), item: ItemKey(1))
        #expect(state.levelValue(key)?.average?.scaled(to: 1).amount == 100)
        #expect(state.journal.last?.values.map(\.after.amount) == [1_000])
    }
}
