import AgentCore
import Ledger

/// The balances that a source had when it was last read, from which the next ones differ.
struct Balances {
    private struct Balance: Equatable {
        var quantity: Quantity
        var version: String
    }

    private var known: [SKU: Balance] = [:]

    init(records: [String: String] = [:]) {
        for (name, text) in records {
            let quantity = text.prefix { $0 != " " }
            known[SKU(unchecked: name)] = Balance(
                quantity: Quantity(quantity) ?? 0,
                version: String(text.dropFirst(quantity.count + 1))
            )
        }
    }

    /// Adds the differences from the whole table to the findings, and returns the first SKUs of its items.
    ///
    /// An item's first balance is a count. An item that has left the table has none left.
    @discardableResult
    mutating func compare(
        with rows: [SourceRow],
        _ columns: BalanceColumns,
        into findings: inout Findings
    ) throws -> Set<SKU> {
        guard !rows.isEmpty || known.isEmpty else { throw SourceError.noBalances }
        let names = findings.names
        let (balances, items) = findings.read(balances: rows, columns)
        let listed = rows.compactMap { try? $0.sku(columns.sku) }
        for (sku, quantity, version) in balances {
            if let before = known[sku]?.version, Self.precedes(version, before) {
                throw SourceRestored(
                    evidence: "the version of \(sku) fell from \(before) to \(version)"
                )
            }
            set(Balance(quantity: quantity, version: version), of: sku, &findings)
        }
        for sku in Set(known.keys).subtracting(listed).sorted() {
            guard items.contains(names.first(sku)) else {
                set(Balance(quantity: 0, version: ""), of: sku, &findings)
                continue
            }
            // The source has followed a rename, and its first balance under the other SKU is a count.
            known[sku] = nil
            findings.batch.records.updateValue(nil, forKey: Record.balance + sku.text)
        }
        return items
    }

    private mutating func set(_ balance: Balance, of sku: SKU, _ findings: inout Findings) {
        let before = known.updateValue(balance, forKey: sku)
        guard before != balance else { return }
        findings.add(balance: balance.quantity, of: sku, before: before?.quantity)
        findings.batch.records[Record.balance + sku.text] = "\(balance.quantity) \(balance.version)"
    }

    /// Compares numbers by value, and anything else as text, which is the order of times as ODBC writes them.
    private static func precedes(_ version: String, _ other: String) -> Bool {
        guard !version.isEmpty, version != other else { return false }
        guard let left = Double(version), let right = Double(other) else { return version < other }
        return left < right
    }
}

extension Findings {
    /// Returns the balances in a whole table that make sense, and the first SKUs of all its items.
    mutating func read(
        balances rows: [SourceRow],
        _ columns: BalanceColumns
    ) -> (balances: [(sku: SKU, quantity: Quantity, version: String)], items: Set<SKU>) {
        let names = names
        var rowCounts: [SKU: Int] = [:]
        for row in rows {
            if let sku = try? row.sku(columns.sku) {
                rowCounts[names.first(sku), default: 0] += 1
            }
        }
        var balances: [(sku: SKU, quantity: Quantity, version: String)] = []
        for row in rows {
            let measure = measure(of: row, columns.sku)
            let read = attempt(row, of: BalanceColumns.section) { () throws(BadRow) in
                let sku = try row.sku(columns.sku)
                guard rowCounts[names.first(sku)] == 1 else {
                    throw BadRow("the item has several rows: add them up in the query")
                }
                return (sku, try row.quantity(columns.quantity, in: measure))
            }
            if let (sku, quantity) = read {
                balances.append((sku, quantity, row[columns.version] ?? ""))
            }
        }
        wholeSections.insert(BalanceColumns.section)
        return (balances, Set(rowCounts.keys))
    }
}

extension SourceError {
    static let noBalances = SourceError(
        "the query for balances returned no rows, which is not taken to mean that the store is empty"
    )
}
