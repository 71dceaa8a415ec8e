import Ledger

/// All that a store's connector has dropped, or can't explain.
struct StoreHealth: Sendable {
    var quarantinedRows = 0
    /// The reasons of the quarantined rows that are about a changed code.
    var codeChanges: [String] = []
    var comparison = BalanceComparison.Result()
    var silentTables: [String] = []
    var isHalted = false

    /// The health as the ledger keeps it.
    var report: SourceHealth {
        SourceHealth(
            quarantinedRows: UInt64(quarantinedRows),
            differingItems: UInt64(comparison.differing.count),
            silentTables: silentTables.prefix(SourceHealth.silentTablesMax).map {
                // A character has at most four bytes.
                String(
                    String.UnicodeScalarView(
                        $0.unicodeScalars.prefix(SourceHealth.tableNameBytesMax / 4)
                    )
                )
            },
            isHalted: isHalted
        )
    }

    /// Returns each problem with its remedy, except for a halt, which has its own reason.
    func problems(at location: LocationID) -> [String] {
        var problems = Array(codeChanges.sorted().prefix(3))
        if quarantinedRows > 0 {
            let rows = quarantinedRows == 1 ? "1 row is" : "\(quarantinedRows) rows are"
            problems.append(
                "\(rows) quarantined. To see why, run: estoque-connect quarantine list \(location)"
            )
        }
        if let failure = comparison.failure {
            problems.append("the stock can't be compared with the store's, because \(failure)")
        }
        if !comparison.differing.isEmpty {
            let remedy =
                comparison.isCorrected
                ? "The ledger has been corrected"
                : "If the balances are right, run: estoque-connect recount \(location)"
            problems.append(
                "the store's balances differ from its movements for \(comparison.items). \(remedy)"
            )
        }
        if !silentTables.isEmpty {
            problems.append(
                """
                no events arrive for \(silentTables.joined(separator: ", ")): check the table's name, and Debezium's \
                table.include.list
                """
            )
        }
        return problems
    }
}

extension BalanceComparison.Result {
    /// The first of the differing items, for a message.
    var items: String {
        let first = differing.prefix(5).map(\.text).joined(separator: ", ")
        return differing.count > 5 ? "\(first) and \(differing.count - 5) more items" : first
    }
}
