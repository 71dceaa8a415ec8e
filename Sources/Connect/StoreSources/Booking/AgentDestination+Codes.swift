import AgentCore
import Ledger
import LedgerClient
import Synchronization

/// Keeps a product's stock, orders and history together when the store changes its code.
///
/// The new code stands for the old item, and is kept out of the catalogue so that the item can be renamed to it. The
/// rename is a person's decision, because it also concerns the other stores and the web shop.
extension AgentDestination {
    /// Follows the findings' changed codes, and throws ``UnitsChanged`` if a code now means another item.
    func followCodeChanges(in findings: Findings) async throws {
        let (before, renames) = (names, renames)
        var renamed = Findings()
        for (id, row) in quarantine.codeChanges {
            guard let old = row.values["old"], let new = row.values["new"],
                renames.first(SKU(unchecked: new)) == before.first(SKU(unchecked: old))
            else { continue }
            renamed.resolved.insert(id)
        }
        if !renamed.resolved.isEmpty { try await commit(renamed) }
        guard !findings.codeChanges.isEmpty else { return }
        let listed = Set(findings.products.map(\.sku))
        for change in findings.codeChanges {
            try await follow(change, isOldInUse: listed.contains(change.old))
        }
        guard codes.items == before.codes.items else { throw UnitsChanged() }
    }

    private func follow(_ change: CodeChange, isOldInUse: Bool) async throws {
        let (old, new, codes) = (change.old, change.new, codes)
        let skus = Set([old, new].map(codes.item)).sorted()
        let items = try await client.items(skus, .linearizable).value
        guard let item = items.first(where: { $0.skus.contains(codes.item(old)) }) else { return }
        let holder = items.first { $0.skus.contains(codes.item(new)) }
        var findings = Findings()
        func report(_ consequence: String) {
            let reason = "the store has changed the code \(old) to \(new), \(consequence)"
            let values = ["old": old.text, "new": new.text]
            findings.quarantined = [
                QuarantinedRow(section: QuarantinedRow.codes, values: values, reason: reason)
            ]
        }
        guard !isOldInUse, (holder ?? item).firstSKU == item.firstSKU else {
            report(
                """
                which is another item. Past sales and open orders stay with \(item.sku). Check the stock of both, and \
                dismiss this row
                """
            )
            return try await commit(findings)
        }
        if holder == nil, item.skus.contains(old) {
            report(
                """
                which is still booked as \(item.sku). To give the item that SKU, with its stock, orders and history, \
                run: estoque item rename \(item.sku) \(new)
                """
            )
        }
        if let former = codes.codes[item.firstSKU] {
            findings.batch.records[Record.code + former.text] = "\(item.firstSKU) former"
        }
        findings.batch.records[Record.code + new.text] = item.firstSKU.text
        try await commit(findings)
        state.withLock { $0.codes.add(new, for: item.firstSKU) }
    }
}
