import Ledger

/// The demo's counters for a store with an agent.
struct StoreScore: Equatable, Sendable {
    let location: LocationID
    /// The time at which the store was disconnected, or nil while it is connected.
    var cutOffSince: Duration?
    /// The number of the agent's facts that the ledger hasn't acknowledged.
    var outboxDepth = 0
    var sold = 0
    /// The number of successful sales that began while the store was disconnected.
    var soldMeanwhile = 0
    var refused = 0
    /// The number of sales that began while the store was disconnected, and were refused for exceeding the allotment.
    var refusedMeanwhile = 0

    init(_ location: LocationID) { self.location = location }

    mutating func countSold(isCutOff: Bool) {
        sold += 1
        if isCutOff { soldMeanwhile += 1 }
    }

    mutating func countRefused(isCutOff: Bool) {
        refused += 1
        if isCutOff { refusedMeanwhile += 1 }
    }

    /// A one-line summary for the demo's screen.
    var text: String {
        guard let cutOffSince else {
            return "\(location) \(DemoText.number(sold)) sold, \(outboxText)"
        }
        // Keep this short, so that it fits on one line of a terminal.
        return "\(location) cut off since \(DemoText.clock(cutOffSince)): "
            + "\(DemoText.number(soldMeanwhile)) sold, "
            + "\(DemoText.number(refusedMeanwhile)) refused, \(outboxText)"
    }

    var meanwhileText: String {
        """
        \(DemoText.number(soldMeanwhile)) sold offline, \(DemoText.number(refusedMeanwhile)) refused for exceeding \
        the allotment
        """
    }

    private var outboxText: String { "\(DemoText.number(outboxDepth)) in the outbox" }
}
