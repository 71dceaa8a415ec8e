import LedgerAPI

extension ProtoClocks {
    /// The warnings about wrong clocks that `estoque cluster status` prints.
    var warnings: [String] {
        var warnings = wrong.map { clock in
            let side = clock.aheadMs < 0 ? "behind" : "ahead of"
            let distance = Self.span(clock.aheadMs.magnitude)
            return
                """
                The clock of \(clock.nodeID) is \(distance) \(side) the others: correct it, and turn on time \
                synchronization ('timedatectl').
                """
        }
        if disputed {
            warnings.append(
                """
                No majority of the clocks agree, so the cluster can't tell which are right. The ledger's time \
                advances without them.
                """
            )
        }
        if ledgerAheadMs > 0 {
            let distance = Self.span(ledgerAheadMs)
            let rest = Self.span(ledgerAheadMs.multipliedReportingOverflow(by: 10).0)
            warnings.append(
                """
                The ledger's time is \(distance) ahead because clocks were wrong. It will be correct in \(rest). \
                Until then, holds last a ninth longer.
                """
            )
        }
        return warnings
    }

    /// Formats a duration in the largest unit of which it has at least two, such as `90 minutes`.
    private static func span(_ milliseconds: UInt64) -> String {
        let seconds = max(1, (milliseconds + 500) / 1_000)
        let units: [(size: UInt64, name: String)] = [
            (86_400, "days"), (3_600, "hours"), (60, "minutes"),
        ]
        guard let unit = units.first(where: { seconds >= 2 * $0.size }) else {
            return "\(seconds) s"
        }
        return "\((seconds + unit.size / 2) / unit.size) \(unit.name)"
    }
}
