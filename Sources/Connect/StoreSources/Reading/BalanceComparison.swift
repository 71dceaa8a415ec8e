import AgentCore
import Foundation
import Ledger

/// Finds and corrects *drift*: changes of the store's balances that no movement explains.
///
/// 1. A balance is compared with its ``ExpectedBalance``, so what was booked in Estoque is no drift.
/// 2. Drift counts only if it is the same in two comparisons. A review lies between them, which finds late rows.
/// 3. A correction moves the ledger towards the store's balance, and never beyond it. So a delivery that was booked in
///    Estoque, and also typed into the store's balance, is not added twice.
struct BalanceComparison {
    /// What one comparison has found.
    struct Result: Equatable, Sendable {
        /// The items with lasting drift, in order.
        var differing: [SKU] = []
        var isCorrected = true
        /// The reason why nothing could be compared.
        var failure: String?
    }

    /// The number of items that may be corrected at once, even if they are most of the store's.
    private static let correctionsMin = 20

    let columns: BalanceColumns
    let destination: any Destination
    /// The drift that the last comparison has seen.
    private var suspected: [SKU: Quantity] = [:]
    /// The items that have had a row, until they are expected to have none left.
    private var wereListed: Set<SKU> = []

    init(_ columns: BalanceColumns, destination: any Destination) {
        (self.columns, self.destination) = (columns, destination)
    }

    /// Compares the whole table, except for the items that have `moved` while it was read.
    mutating func compare(
        _ rows: [SourceRow],
        moved: Set<SKU>,
        into findings: inout Findings
    ) async throws {
        let names = findings.names
        let moved = Set(moved.map(names.first))
        let records = try await destination.records(prefixed: Record.expected)
        let isFirst = try await destination.record(Record.compared) == nil
        var (balances, listed) = findings.read(balances: rows, columns)
        let expected = records.mapValues { ExpectedBalance(record: $0).quantity }
        // An item without a row has none left, but one that only ever sells, such as a service, keeps no balance.
        wereListed = wereListed.filter { expected[$0.text] ?? 0 != 0 }.union(listed)
        for (name, quantity) in expected {
            let sku = SKU(unchecked: name)
            guard quantity > 0 || wereListed.contains(sku), !listed.contains(names.first(sku))
            else { continue }
            balances.append((sku, 0, ""))
        }
        guard !isFirst else {
            if moved.isEmpty { try await adopt(balances.map { ($0.sku, $0.quantity) }, &findings) }
            return
        }
        var lasting: [(sku: SKU, balance: Quantity, drift: Quantity)] = []
        var seen = suspected.filter { moved.contains($0.key) }
        for (sku, quantity, _) in balances {
            let first = names.first(sku)
            let drift = quantity - (expected[first.text] ?? 0)
            guard drift != 0, !moved.contains(first) else { continue }
            seen[first] = drift
            if suspected[first] == drift { lasting.append((sku, quantity, drift)) }
        }
        suspected = seen
        findings.named = Set(lasting.map(\.sku)).union(
            findings.quarantined.compactMap { try? SourceRow($0.values).sku(columns.sku) }
        )
        try await correct(lasting.sorted { $0.sku < $1.sku }, among: balances.count, &findings)
    }

    /// Starts the expected balances without a count, as after an upgrade.
    ///
    /// Nothing says which of the differences so far are the store's, so they are only reported, once.
    private func adopt(_ balances: [(SKU, Quantity)], _ findings: inout Findings) async throws {
        var differing: [SKU] = []
        for (sku, quantity) in balances {
            agree(on: quantity, of: sku, at: 0, &findings)
            if try await destination.onHand(sku) ?? quantity != quantity { differing.append(sku) }
        }
        findings.comparison = Result(differing: differing.sorted(), isCorrected: false)
        findings.batch.records[Record.compared] = ""
    }

    private func correct(
        _ lasting: [(sku: SKU, balance: Quantity, drift: Quantity)],
        among count: Int,
        _ findings: inout Findings
    ) async throws {
        var corrections: [Quantity] = []
        for (sku, balance, drift) in lasting {
            let gap = try await destination.onHand(sku).map { balance - $0 } ?? drift
            let limit = LedgerLimits.quantityMax
            corrections.append(
                drift > 0 ? max(0, min(drift, gap, limit)) : min(0, max(drift, gap, -limit))
            )
        }
        var result = Result(differing: zip(lasting, corrections).filter { $1 != 0 }.map(\.0.sku))
        // If most items differ, then the query or the table is more likely wrong than the ledger.
        result.isCorrected =
            columns.corrects && result.differing.count <= max(Self.correctionsMin, count / 2)
        findings.comparison = result
        let now = Date().milliseconds
        for (item, correction) in zip(lasting, corrections)
        where result.isCorrected || correction == 0 {
            agree(on: item.balance, of: item.sku, at: now, &findings)
            findings.add(balance: item.balance, of: item.sku, before: item.balance - correction)
        }
    }

    private func agree(
        on quantity: Quantity,
        of sku: SKU,
        at time: Int64,
        _ findings: inout Findings
    ) {
        findings.batch.records[ExpectedBalance.recordName(findings.names.first(sku))] =
            ExpectedBalance(quantity: quantity, agreedAt: time).record
    }
}
