/// Whether the cluster can reach a store's agent, as the log has decided.
///
/// It is replicated so that all nodes show the same availability, and so that a change reaches caches and event
/// streams as any other change does. No promise depends on it: a wrong value only costs a refusal or a wait.
package struct StoreLink: Equatable, Sendable {
    package var isConnected = false
    /// The entry that last changed ``isConnected``.
    package var since = Position(0)
    /// The number of changes so far.
    package var version: UInt64 = 0

    /// Records the state, and returns true if it has changed.
    @discardableResult
    mutating func set(isConnected: Bool, at position: Position) -> Bool {
        guard isConnected != self.isConnected else { return false }
        self = StoreLink(isConnected: isConnected, since: position, version: version + 1)
        return true
    }
}

extension StoreAgent {
    /// Whether facts may still arrive that happened before the last count.
    package var hasUnorderedCount: Bool { lastCountTime > knownThrough }
}

extension Reference {
    /// The reason of the journal row in which a store's submission of facts made it connected.
    package static let storeConnected = Reference(unchecked: "CONNECTED")
}

extension JournalRow {
    /// The store whose connection, agent or epoch the row may have changed.
    ///
    /// The availability of every item at that store depends on these.
    package var relinkedStore: LocationID? {
        let isChanged =
            switch (kind, outcome) {
            case (.submitFacts, .facts?): reason == .storeConnected
            case (.disconnectStore, .store?), (.revokeAllotment, .allotments?),
                (.submitFacts, .refused(.forked)?):
                true
            // The first agent of a store, and one that takes over, have no facts yet.
            case (.registerStore, .store(let agent)?): agent.lastSequence == 0
            default: false
            }
        return isChanged ? document.map { LocationID(unchecked: $0.text) } : nil
    }
}
