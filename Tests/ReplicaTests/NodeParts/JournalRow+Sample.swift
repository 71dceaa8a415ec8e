import Ledger

extension JournalRow {
    /// Returns a sample row for a sale at `location`, or for a change to an item if `location` is nil.
    static func sample(
        _ sequence: UInt64,
        at location: LocationID?,
        _ position: UInt64
    ) -> JournalRow {
        let outcome: Outcome =
            location.map {
                .levels([LevelView(sku: "tea", location: $0, level: StockLevel())])
            } ?? .version(1)
        return JournalRow(
            sequence: sequence,
            position: Position(position),
            logTime: LogTime(microseconds: sequence),
            kind: location == nil ? .upsertItem : .sell,
            cause: .request(
                RequestID(unchecked: "r\(sequence)"),
                digest: 0,
                actor: Actor(unchecked: "till"),
                outcome: outcome
            ),
            movements: []
        )
    }
}
