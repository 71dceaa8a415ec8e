package import Ledger

/// The properties of a location that readers need beside its stock levels.
///
/// It is a class so that the levels of all items at a location share one instance.
package final class LocationInfo: Equatable, Sendable {
    package struct Agent: Equatable, Sendable {
        package let isConnected: Bool
        /// The position of the entry that last connected or disconnected the agent.
        package let since: Position
        /// The time up to which the store's sales were known when this value was read from the state; 0 if never
        /// reported.
        package let knownThrough: LogTime
    }

    package let location: LocationID
    package let name: String
    package let kind: Location.Kind
    /// Whether the location is active and has `sells_online` set, so that its stock counts for the digital channel.
    package let sellsOnline: Bool
    /// A number that increases with each change to the location, or to its agent's epoch or connection.
    package let version: UInt64
    /// The store's agent; nil if the location has none, so that its stock in the ledger is always current.
    package let agent: Agent?

    package init(_ location: Location, agent: StoreAgent? = nil) {
        self.location = location.id
        name = location.name
        kind = location.kind
        sellsOnline = location.isOnline
        version = location.version + (agent.map { UInt64($0.epoch) + $0.link.version } ?? 0)
        self.agent = agent.map {
            Agent(
                isConnected: $0.link.isConnected,
                since: $0.link.since,
                knownThrough: $0.knownThrough
            )
        }
    }

    package static func == (left: LocationInfo, right: LocationInfo) -> Bool {
        (left.location, left.name, left.kind, left.sellsOnline, left.version, left.agent)
            == (
                right.location, right.name, right.kind, right.sellsOnline, right.version,
                right.agent
            )
    }
}
