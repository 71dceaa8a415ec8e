import Ledger
import LedgerQueries
import NodeInterface

extension StoreSummary {
    /// The stores' metrics, aggregated so that the number of series doesn't grow with the number of stores.
    var samples: [NodeMetrics.Sample] {
        let totals: [NodeMetrics.Sample] = [
            .gauge("estoque_store_agents", stores).help("Stores that have an agent."),
            .gauge("estoque_store_frozen", frozen).help("Stores whose chain has forked."),
            .gauge("estoque_store_silent", silent).help("Stores not heard of for over 60 s."),
            .gauge("estoque_store_outdated", outdated)
                .help("Stores of which what is known is older than 60 s, or that never told all."),
            .gauge("estoque_store_known_age_seconds_max", Double(ageMax.rawValue) / 1_000)
                .help("Greatest age of what is known of a store that has told all once."),
            .gauge("estoque_store_quarantined", quarantined).help("Facts that are put aside."),
            .gauge("estoque_store_allotted_units", allottedUnits).help("Units allotted to stores."),
            .gauge("estoque_store_allotted_silent_units", allottedSilent)
                .help("Units allotted to stores not heard of for over 60 s."),
            .counter("estoque_store_facts_total", facts)
                .help("Facts of stores taken in, since the ledger began."),
            .counter("estoque_store_facts_conflicted_total", conflicted)
                .help("Facts that left a conflict, since the ledger began."),
            .counter("estoque_store_facts_set_aside_total", setAside)
                .help("Facts that were put aside, since the ledger began."),
        ]
        return totals
            + openConflicts.map {
                .gauge("estoque_store_conflicts", $0.count, labels: [("kind", $0.kind.label)])
                    .help("Conflicts that are open, by kind.")
            }
    }
}

extension StoreRecordKey.Kind {
    /// The conflict's kind as a metric label.
    fileprivate var label: String {
        switch self {
        case .oversold: "oversold"
        case .negativeOnHand: "negative_on_hand"
        case .factConflict: "fact"
        case .editConflict: "edit"
        case .fork: "fork"
        case .agent, .closedEpoch, .allotment, .fact, .quarantined, .access, .retention, .lastCount:
            "none"
        }
    }
}
