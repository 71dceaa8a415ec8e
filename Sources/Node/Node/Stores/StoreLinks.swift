import Ledger
import LedgerDatabase
import LedgerMachine
import NIOCore
import NodeInterface
import Replica
import SQLiteSupport

/// Tracks which stores are connected, and the time up to which their sales are known.
final class StoreLinks {
    private unowned let node: NodeLoop
    /// Each store agent's epoch, cached to avoid scanning the state for all agents.
    private var epochs: [LocationKey: UInt32] = [:]
    private var connected: Set<LocationKey> = []
    /// Stores for which this node's `DisconnectStore` is in flight.
    private var disconnecting: Set<LocationKey> = []
    private var nextCheck = NIODeadline.distantPast
    /// The time at which this node was first seen to lead; nil if it isn't the leader.
    private var leadingSince: NIODeadline?

    init(_ node: NodeLoop) { self.node = node }

    /// Loads all store agents from the state, at startup and after a snapshot install.
    func loadStoreLinks() {
        guard !node.isStateUnavailable else { return }
        (epochs, connected) = ([:], [])
        do throws(DatabaseError) {
            for number in stride(
                from: 1,
                through: node.core.machine.state.header.lastLocationKey,
                by: 1
            ) {
                _ = try noteLink(of: LocationKey(number))
            }
        } catch {
            node.health.stateFailed(error)
        }
    }

    /// Refreshes the cached state of a store's agent, and returns true if a new epoch has frozen its allotments.
    func noteLink(of store: LocationKey) throws(DatabaseError) -> Bool {
        guard let agent = try agent(of: store) else { return false }
        if agent.link.isConnected {
            connected.insert(store)
        } else {
            connected.remove(store)
        }
        nextCheck = .distantPast
        return epochs.updateValue(agent.epoch, forKey: store).map { $0 != agent.epoch }
            ?? false
    }

    func agent(of store: LocationKey) throws(DatabaseError) -> StoreAgent? {
        guard case .agent(let agent)? = try node.core.machine.state.storeRecord(.agent(store))
        else {
            return nil
        }
        return agent
    }

    /// Publishes the sales watermark of the connected stores and, on the leader, disconnects the silent stores.
    ///
    /// This runs once a second, which is how often nodes share the heartbeats that they have received.
    func watchStoreLinks() {
        let now = NIODeadline.now()
        guard now >= nextCheck, !node.isStateUnavailable, !node.isStopped else { return }
        nextCheck = now + .seconds(1)
        leadingSince = node.withCore { $0.isLeader } ? leadingSince ?? now : nil
        let silence = node.limits.storeSilenceMilliseconds
        // A new leader waits one full timeout, because it may have just restarted and lost earlier heartbeats.
        let mayDisconnect =
            leadingSince.map { now - $0 >= .milliseconds(Int64(silence)) } ?? false
        let silentBefore = node.ledgerTime.earlier(by: Milliseconds(silence))
        let position = node.core.machine.state.header.position
        var earliest: LogTime?
        for store in connected {
            guard let agent = lastKnownAgent(of: store) else { return }
            earliest = min(earliest ?? agent.knownThrough, agent.knownThrough)
            if mayDisconnect, agent.lastSeen < silentBefore { disconnect(store) }
        }
        node.shared.publish(
            watermark: earliest.map { SalesWatermark(time: $0, position: position) }
        )
    }

    /// Submits a `DisconnectStore` command to record that a store can't be reached.
    func disconnect(_ store: LocationKey) {
        guard !node.isStopped, let agent = lastKnownAgent(of: store), agent.link.isConnected,
            disconnecting.insert(store).inserted
        else { return }
        let command = DisconnectStore(
            location: agent.location,
            expectedVersion: agent.version,
            knownThrough: agent.knownThrough
        )
        let deadline =
            NIODeadline.now() + .milliseconds(Int64(node.limits.storeSilenceMilliseconds))
        node.writes.submit(.ofCluster(.disconnectStore(command)), deadline: deadline) { [self] _ in
            disconnecting.remove(store)
        }
    }

    /// Returns the store's agent, updated with the heartbeats that aren't in the log, or nil if it can't be read.
    private func lastKnownAgent(of store: LocationKey) -> StoreAgent? {
        guard !node.isStateUnavailable else { return nil }
        do throws(DatabaseError) {
            return try agent(of: store).map {
                node.shared.contacts.refreshed($0, asOf: node.core.machine.state.header.position)
            }
        } catch {
            node.health.stateFailed(error)
            return nil
        }
    }
}
