/// A known bug that a test switches on, to show that the simulator finds it.
///
/// Release builds contain none of them.
package enum AgentBug: String, CaseIterable, Sendable {
    /// The agent reports recalled units as returned, but keeps selling them.
    case keepsRecalledUnits = "keeps-recalled-units"
    /// The agent ignores recalls, so units are shown online but can't be reserved.
    case ignoresRecalls = "ignores-recalls"
    /// The agent keeps its allotment although the stock on the shelf doesn't cover it.
    case keepsUncoveredAllotment = "keeps-uncovered-allotment"
    /// The agent sells the units of an exchange to another till while the exchange waits for the ledger.
    case sellsExchangedUnits = "sells-exchanged-units"
    /// The agent fetches an edited item from a node that hasn't caught up yet.
    case readsLaggingNode = "reads-lagging-node"
    /// The agent hands over units that a waiting move or cancellation takes away.
    case handsOverGivenUpOrder = "hands-over-given-up-order"
    /// The agent has waiting orders decided while some of its facts are still unsent.
    case reviewsBeforeReporting = "reviews-before-reporting"
    /// The agent has a request decided without giving back its allotments of the requested items.
    case keepsRequestedUnits = "keeps-requested-units"
}

extension AgentSettings {
    func has(_ bug: AgentBug) -> Bool {
        #if KNOWN_BUGS
        knownBug == bug
        #else
        false
        #endif
    }
}
