package import Ledger

/// The properties of a location that readers need beside its stock levels.
///
/// It is a class so that the levels of all items at a location share one instance.
package final class LocationInfo: Equatable, Sendable {
    package struct Agent: Equatable, Sendable {
        package let isConnected: Bool
        /// The entry that last connected or disconnected it.
        package let since: Position
        /// As the log had it when the place was read; 0 if the agent has never reported.
        package let knownThrough: LogTime
    }

    package let location: LocationID
    package let name: String
    package let kind: Location.Kind
    /// The location's `sells_online` and state ACTIVE: it counts for the digital channel.
    package let sellsOnline: Bool
    /// Rises with every change of the location, and of its agent's epoch or connection.
    package let version: UInt64
    /// Nil where the ledger itself keeps the books, so that they are never behind.
    package let agent: Agent?

    package init(_ location: Location, agent: StoreAgent? = nil) {
        self.location = location.id
        name = location.name
        kind = location.kind
        sellsOnline = location.sellsOnline && location.state == .active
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
