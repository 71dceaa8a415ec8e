import Ledger
import NodeInterface

/// The outcomes of applied entries as metrics, which are equal on all nodes that applied the same entries.
extension LedgerTally {
    /// The labels are cached because building one uses reflection, and samples are collected ten times a second.
    private static let reasons = Refusal.Reason.allCases.map { ($0, $0.label) }
    private static let kinds = JournalRow.Kind.allCases.filter {
        ![.expire, .reopen, .reviseOrder].contains($0)
    }
    .map { ($0, $0.label) }

    var samples: [NodeMetrics.Sample] {
        let holds: [(state: String, count: UInt64)] = [
            ("held", self[.reserve]), ("extended", self[.extend]),
            ("confirmed", self[.confirm]), ("fulfilled", self[.fulfill]),
            ("released", self[.release]), ("expired", expired),
        ]
        var samples: [NodeMetrics.Sample] = holds.map { state, count in
            .counter("estoque_reservations_total", count, labels: [("state", state)])
                .help("Reservation state changes applied since the node started, by new state.")
        }
        samples.append(
            .counter("estoque_store_facts_repeated_total", repeatedFacts)
                .help("Duplicate facts received from stores since the node started.")
        )
        for (reason, label) in Self.reasons {
            samples.append(
                .counter(
                    "estoque_reservations_refused_total",
                    holdsRefused[reason.rawValue],
                    labels: [("reason", label)]
                )
                .help("Holds refused since the node started, by reason.")
            )
            samples.append(
                .counter(
                    "estoque_commands_refused_total",
                    refused[reason.rawValue],
                    labels: [("reason", label)]
                )
                .help("Commands refused by a ledger rule since the node started, by reason.")
            )
        }
        for (kind, label) in Self.kinds {
            samples.append(
                .counter("estoque_commands_total", self[kind], labels: [("kind", label)])
                    .help("Commands applied successfully since the node started, by kind.")
            )
        }
        return samples
    }
}
