import Ledger
import NodeInterface

/// What applied entries came to, for `/metrics`: the same on every node that applied the same.
extension LedgerTally {
    /// Made once: a label takes reflection, and the samples are made ten times a second.
    private static let reasons = Refusal.Reason.allCases.map { ($0, $0.label) }
    private static let kinds = JournalRow.Kind.allCases.filter { $0 != .expire && $0 != .reopen }
        .map { ($0, $0.label) }

    var samples: [NodeMetrics.Sample] {
        typealias Sample = NodeMetrics.Sample
        let holds: [(state: String, count: UInt64)] = [
            ("held", self[.reserve]), ("extended", self[.extend]),
            ("confirmed", self[.confirm]), ("fulfilled", self[.fulfill]),
            ("released", self[.release]), ("expired", expired),
        ]
        var samples = holds.map { state, count in
            Sample(
                "estoque_reservations_total",
                .counter,
                Double(count),
                help: "Steps of reservations applied since the start, by what they became.",
                labels: [("state", state)]
            )
        }
        samples.append(
            Sample(
                "estoque_store_facts_repeated_total",
                .counter,
                Double(repeatedFacts),
                help: "Facts of stores since the start that had been taken in before."
            )
        )
        for (reason, label) in Self.reasons {
            samples.append(
                Sample(
                    "estoque_reservations_refused_total",
                    .counter,
                    Double(holdsRefused[reason.rawValue]),
                    help: "Holds refused since the start, by reason.",
                    labels: [("reason", label)]
                )
            )
            samples.append(
                Sample(
                    "estoque_commands_refused_total",
                    .counter,
                    Double(refused[reason.rawValue]),
                    help: "Commands refused by a rule of the ledger since the start, by reason.",
                    labels: [("reason", label)]
                )
            )
        }
        for (kind, label) in Self.kinds {
            samples.append(
                Sample(
                    "estoque_commands_total",
                    .counter,
                    Double(self[kind]),
                    help: "Commands applied and done since the start, by kind.",
                    labels: [("kind", label)]
                )
            )
        }
        return samples
    }
}
