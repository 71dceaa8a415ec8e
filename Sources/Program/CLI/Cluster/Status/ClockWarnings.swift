import LedgerAPI

extension NodeReport {
    /// A node's assessment of the members' wall clocks.
    struct Clocks: Equatable, Sendable {
        struct Wrong: Equatable, Sendable {
            var node: String
            /// How far this member's clock is ahead of the others; negative if it is behind.
            var aheadMilliseconds: Int64
        }

        var wrong: [Wrong] = []
        /// Whether no majority of the members' clocks agree with each other.
        var isDisputed = false
        /// How far the ledger's time is ahead of the members' clocks.
        var ledgerAheadMilliseconds: UInt64 = 0
    }
}

extension NodeReport.Clocks {
    init(_ proto: ProtoClocks) {
        wrong = proto.wrong.map { Wrong(node: $0.nodeID, aheadMilliseconds: $0.aheadMs) }
        isDisputed = proto.disputed
        ledgerAheadMilliseconds = proto.ledgerAheadMs
    }

    /// The warnings about wrong clocks that `estoque cluster status` prints.
    var warnings: [String] {
        var warnings = wrong.map { clock in
            let side = clock.aheadMilliseconds < 0 ? "behind" : "ahead of"
            let distance = Self.span(clock.aheadMilliseconds.magnitude)
            return
                """
                The clock of \(clock.node) is \(distance) \(side) the others: correct it, and turn on time \
                synchronization ('timedatectl').
                """
        }
        if isDisputed {
            warnings.append(
                """
                No majority of the clocks agree, so the cluster can't tell which are right. The ledger's time \
                advances without them.
                """
            )
        }
        if ledgerAheadMilliseconds > 0 {
            let distance = Self.span(ledgerAheadMilliseconds)
            let rest = Self.span(ledgerAheadMilliseconds.multipliedReportingOverflow(by: 10).0)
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
