/// Records whether the cluster can reach a store's agent, as decided through the log.
///
/// The state is replicated so that all nodes show the same availability, and so that a change reaches caches and event
/// streams like any other. Safety doesn't depend on it: a wrong value only causes a refusal or a wait.
package struct StoreLink: Equatable, Sendable {
    package var isConnected = false
    /// The position of the entry that last changed ``isConnected``.
    package var since = Position(0)
    /// The number of times that ``isConnected`` has changed.
    package var version: UInt64 = 0

    /// Sets ``isConnected``, and returns true if its value changed.
    @discardableResult
    mutating func set(isConnected: Bool, at position: Position) -> Bool {
        guard isConnected != self.isConnected else { return false }
        self = StoreLink(isConnected: isConnected, since: position, version: version + 1)
        return true
    }
}

extension StoreAgent {
    /// Whether facts that happened before the store's last count may still arrive.
    package var hasUnorderedCount: Bool { lastCountTime > knownThrough }
}

extension Reference {
    /// The reason code of the journal row in which a submission of facts marked the store as connected.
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
            // A store's first agent, like one that takes over, has no facts yet.
            case (.registerStore, .store(let agent)?): agent.lastSequence == 0
            default: false
            }
        return isChanged ? document.map { LocationID(unchecked: $0.text) } : nil
    }
}
