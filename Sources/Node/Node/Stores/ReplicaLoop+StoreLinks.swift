import Ledger
import LedgerDatabase
import NIOCore
import NodeInterface
import Raft
import SQLiteSupport

/// What the loop keeps of all stores' agents, so that it needn't search the state for them.
struct StoreLinks {
    var epochs: [LocationKey: UInt32] = [:]
    var connected: Set<LocationKey> = []
    /// Stores for which this node's `DisconnectStore` is in flight.
    var disconnecting: Set<LocationKey> = []
    var nextCheck = NIODeadline.distantPast
    /// Nil on a node that doesn't lead.
    var leadingSince: NIODeadline?
}

/// Which stores are connected, and up to when their sales are known.
extension ReplicaLoop {
    /// Reads all agents: at the start, and after a snapshot has replaced the state.
    func loadStoreLinks() {
        guard !isStateAway else { return }
        (links.epochs, links.connected) = ([:], [])
        do throws(DatabaseError) {
            for number in stride(from: 1, through: core.state.header.lastLocationKey, by: 1) {
                _ = try noteLink(of: LocationKey(number))
            }
        } catch {
            stateFailed(error)
        }
    }

    /// Takes up a store's agent as it is now.
    ///
    /// Returns true if its allotments were frozen by a new epoch.
    func noteLink(of store: LocationKey) throws(DatabaseError) -> Bool {
        guard let agent = try agent(of: store) else { return false }
        if agent.link.isConnected {
            links.connected.insert(store)
        } else {
            links.connected.remove(store)
        }
        links.nextCheck = .distantPast
        return links.epochs.updateValue(agent.epoch, forKey: store).map { $0 != agent.epoch }
            ?? false
    }

    func agent(of store: LocationKey) throws(DatabaseError) -> StoreAgent? {
        guard case .agent(let agent)? = try core.state.storeRecord(.agent(store)) else {
            return nil
        }
        return agent
    }

    /// Publishes the watermark of the connected stores and, on the leader, disconnects the silent ones.
    ///
    /// It runs once a second, which is how often nodes share the heartbeats that they have received.
    func watchStoreLinks() {
        let now = NIODeadline.now()
        guard now >= links.nextCheck, !isStateAway, !isStopped else { return }
        links.nextCheck = now + .seconds(1)
        links.leadingSince = withCore { $0.isLeader } ? links.leadingSince ?? now : nil
        let silence = limits.storeSilenceMilliseconds
        // A new leader may have just started, and knows no heartbeats from before.
        let mayDisconnect =
            links.leadingSince.map { now - $0 >= .milliseconds(Int64(silence)) } ?? false
        let silentBefore = ledgerTime.earlier(by: Milliseconds(silence))
        let position = core.state.header.position
        var earliest: LogTime?
        for store in links.connected {
            guard let agent = lastKnownAgent(of: store) else { return }
            earliest = min(earliest ?? agent.knownThrough, agent.knownThrough)
            if mayDisconnect, agent.lastSeen < silentBefore { disconnect(store) }
        }
        shared.publish(watermark: earliest.map { SalesWatermark(time: $0, position: position) })
    }

    /// Has the log record that a store can't be reached.
    func disconnect(_ store: LocationKey) {
        guard !isStopped, let agent = lastKnownAgent(of: store), agent.link.isConnected,
            links.disconnecting.insert(store).inserted
        else { return }
        let command = DisconnectStore(
            location: agent.location,
            expectedVersion: agent.version,
            knownThrough: agent.knownThrough
        )
        let deadline = NIODeadline.now() + .milliseconds(Int64(limits.storeSilenceMilliseconds))
        submit(.ofCluster(.disconnectStore(command)), deadline: deadline) { [self] _ in
            links.disconnecting.remove(store)
        }
    }

    /// The agent, brought up to date by the heartbeats that aren't in the log.
    ///
    /// Nil if the state can't be read.
    private func lastKnownAgent(of store: LocationKey) -> StoreAgent? {
        guard !isStateAway else { return nil }
        do throws(DatabaseError) {
            return try agent(of: store).map {
                shared.contacts.refreshed($0, asOf: core.state.header.position)
            }
        } catch {
            stateFailed(error)
            return nil
        }
    }
}
