package import AgentCore
package import Ledger

/// The interface through which an agent's driver reaches the cluster.
package protocol ClusterConnection: Sendable {
    /// A readable reason for the last call's failure, or nil once a call has been answered.
    var lastFailure: String? { get }

    /// Returns the cluster's id, or nil if the cluster reports none.
    ///
    /// A ledger that was restored from a backup has a new cluster id.
    /// - Throws: An error if no node answers.
    func find() async throws -> Reference?

    /// Sends a call to the cluster, and returns within a bounded time.
    func answer(_ call: ClusterCall) async -> ClusterAnswer

    /// Returns all locations, or nil if the cluster doesn't answer.
    func locations() async -> [Location]?

    /// Returns an item's stock at all locations, or nil if the cluster doesn't answer.
    func levels(of sku: SKU) async -> [LevelView]?

    /// Follows the location's changes after `position`, and returns the reason why the feed ended.
    ///
    /// `onChanges` receives the rows of whole log entries and the position that they cover, and returns whether to
    /// continue.
    func follow(
        after position: Position,
        onChanges: @escaping @Sendable ([FeedRow], Position) -> Bool
    ) async -> FeedLoss

    /// Closes all connections, so that the next call connects again.
    func redial() async
}
