/// A mistake that tests switch on, to show that the simulator finds it.
///
/// No release build has any.
package enum AgentBug: String, CaseIterable, Sendable {
    /// Reports recalled units as returned, and goes on selling them.
    case keepsRecalledUnits = "keeps-recalled-units"
    /// Doesn't answer recalls, so units are shown online and can't be reserved.
    case ignoresRecalls = "ignores-recalls"
    /// Keeps its allotment when the shelf no longer covers it.
    case keepsUncoveredAllotment = "keeps-uncovered-allotment"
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
