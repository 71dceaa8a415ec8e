import AgentCore
import Foundation
import Ledger

/// The balance that the source should have for an item: the last one that was agreed, plus its movements since.
///
/// The ledger's stock can't serve for this, because it also has what was shipped or received in Estoque.
struct ExpectedBalance {
    var quantity: Quantity = 0
    /// The millisecond since 1970 at which the balance last replaced what the movements say, or 0.
    var agreedAt: Int64 = 0

    init(quantity: Quantity, agreedAt: Int64) {
        (self.quantity, self.agreedAt) = (quantity, agreedAt)
    }

    init(record: String?) {
        let numbers = record?.split(separator: " ").compactMap { Int64($0) } ?? []
        if numbers.count == 2 { (quantity, agreedAt) = (numbers[0], numbers[1]) }
    }

    var record: String { "\(quantity) \(agreedAt)" }

    static func recordName(_ first: SKU) -> String { Record.expected + first.text }
}

extension Findings {
    /// Adds the batch's movements to the expected balances.
    ///
    /// If a count or a correction has come since an overdue row was quarantined, the stock already includes the row. An
    /// opposite adjustment then goes with it, so that the row reaches the reports and moves no stock a second time.
    mutating func followMovements(
        of settings: SourceSettings,
        in destination: any Destination
    )
        async throws
    {
        guard settings.balances != nil, !batch.entries.isEmpty else { return }
        let names = names
        func name(_ sku: SKU) -> String { ExpectedBalance.recordName(names.first(sku)) }
        let records = try await destination.records(named: skus.map(name) + [Record.countedAt])
        let countedAt = records[Record.countedAt].flatMap { Int64($0) } ?? 0
        for (sku, change, since) in overdue
        where since <= max(countedAt, ExpectedBalance(record: records[name(sku)]).agreedAt) {
            let line = SourceEntry.Line(sku: sku, quantity: -change)
            let opposite = SourceEntry(.adjustment(reason: .sourceAdjustment), lines: [line])
            // The rise comes first, so that no order seems oversold in between.
            batch.entries.insert(opposite, at: change < 0 ? 0 : batch.entries.count)
        }
        overdue = []
        guard settings.movements != nil else { return }
        var balances: [String: ExpectedBalance] = [:]
        for entry in batch.entries {
            for line in entry.lines {
                let key = name(line.sku)
                var expected = balances[key] ?? ExpectedBalance(record: records[key])
                if entry.kind == .count { expected.quantity = 0 }
                expected.quantity += entry.change(by: line)
                balances[key] = expected
            }
        }
        for (name, expected) in balances { batch.records[name] = expected.record }
    }
}

extension SourceEntry {
    /// Returns the change of stock that a line of a movement makes.
    func change(by line: Line) -> Quantity {
        if case .sale = kind { -line.quantity } else { line.quantity }
    }
}
