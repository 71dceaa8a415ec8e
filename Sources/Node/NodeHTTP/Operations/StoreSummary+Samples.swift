import Ledger
import LedgerQueries
import NodeInterface

extension StoreSummary {
    /// The stores' metrics, aggregated so that the number of series doesn't grow with the number of stores.
    var samples: [NodeMetrics.Sample] {
        let totals: [NodeMetrics.Sample] = [
            .gauge("estoque_store_agents", stores).help("Stores that have an agent."),
            .gauge("estoque_store_frozen", frozen).help(
                "Stores that are frozen because their chain of facts has forked."
            ),
            .gauge("estoque_store_silent", silent).help("Stores with no contact for over 60 s."),
            .gauge("estoque_store_outdated", outdated)
                .help(
                    "Stores whose data in the ledger is over 60 s old, or that have never been fully in sync."
                ),
            .gauge("estoque_store_known_age_seconds_max", Double(ageMax.rawValue) / 1_000)
                .help(
                    "Age of the most outdated store's data in the ledger, among stores that have been fully in sync."
                ),
            .gauge("estoque_store_quarantined", quarantined).help("Facts in quarantine."),
            .gauge("estoque_store_allotted_units", allottedUnits).help("Units allotted to stores."),
            .gauge("estoque_store_allotted_silent_units", allottedSilent)
                .help("Units allotted to stores with no contact for over 60 s."),
            .counter("estoque_store_facts_total", facts)
                .help("Facts accepted from stores since the ledger was created."),
            .counter("estoque_store_facts_conflicted_total", conflicted)
                .help("Facts that opened a conflict since the ledger was created."),
            .counter("estoque_store_facts_set_aside_total", setAside)
                .help("Facts quarantined since the ledger was created."),
        ]
        return totals
            + openConflicts.map {
                .gauge("estoque_store_conflicts", $0.count, labels: [("kind", $0.kind.label)])
                    .help("Open conflicts, by kind.")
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
        case .agent, .closedEpoch, .allotment, .fact, .quarantined, .access, .retention, .lastCount,
            .levelOrders,
            .orderPolicy, .settings, .lastErasure, .purchasingCounter, .purchasingName, .supplier,
            .supplierItems, .purchaseOrder, .openPurchaseOrder, .expectedDeliveries, .invoice,
            .reorderLimits, .costTotals, .levelValue, .transitValue, .orderCosts, .costSources,
            .deliveredUnits, .lastCosted:
            "none"
        }
    }
}
