import Ledger
import LedgerQueries
import Synchronization

/// The latest heartbeats of the store agents, which are kept in memory rather than in the log.
///
/// An idle agent sends a heartbeat every few seconds. Heartbeats change nothing in the ledger, and a large chain's
/// would flood the log, so they are logged only occasionally. In between, the node that receives one records it here
/// and shares it with the other nodes. A restart loses this data, and new heartbeats restore it within seconds.
final class StoreContacts: Sendable {
    struct Contact: Equatable, Sendable {
        var epoch: UInt32
        /// The receiving node's applied position; an earlier state may lack facts that the agent had already sent.
        var position: Position
        var seen: LogTime
        /// The time up to which all of the store's facts are in the ledger; 0 if unknown.
        var knownThrough: LogTime
    }

    /// A store's last two heartbeats, because a database read may lag behind the position of the latest one.
    private struct Store {
        var last: Contact
        var before: Contact?
    }

    private struct State {
        var stores: [LocationID: Store] = [:]
        /// The stores whose heartbeats this node has received but not yet shared with the other nodes.
        var unsent: Set<LocationID> = []
    }

    /// The maximum number of stores that are tracked.
    private static let storesMax = StoreSummary.countMax
    private let state = Mutex(State())

    /// Records a heartbeat that this node received, and queues it for the other nodes.
    func record(_ contact: Contact, from location: LocationID) {
        state.withLock { state in
            Self.note(contact, of: location, &state)
            state.unsent.insert(location)
        }
    }

    /// Records heartbeats that another node received.
    func learn(_ contacts: [(location: LocationID, contact: Contact)]) {
        state.withLock { state in
            for (location, contact) in contacts { Self.note(contact, of: location, &state) }
        }
    }

    /// Returns the heartbeats that this node has received since the previous call.
    func takeUnsent() -> [(location: LocationID, contact: Contact)] {
        state.withLock { state in
            defer { state.unsent.removeAll(keepingCapacity: true) }
            return state.unsent.sorted().compactMap { location in
                state.stores[location].map { (location, $0.last) }
            }
        }
    }

    /// Returns an agent's ledger row, read at `position`, updated with the heartbeats that aren't in the log.
    func refreshed(_ agent: StoreAgent, asOf position: Position) -> StoreAgent {
        guard agent.state == .active,
            let store = state.withLock({ $0.stores[agent.location] }),
            store.last.epoch == agent.epoch
        else { return agent }
        var agent = agent
        agent.lastSeen = max(agent.lastSeen, store.last.seen)
        for contact in [store.last, store.before].compactMap({ $0 })
        where contact.position <= position && contact.epoch == agent.epoch {
            agent.knownThrough = max(agent.knownThrough, contact.knownThrough)
        }
        return agent
    }

    /// Returns the time of a store's last heartbeat, from an agent of any epoch.
    func seen(_ location: LocationID) -> LogTime? {
        state.withLock { $0.stores[location]?.last.seen }
    }

    private static func note(_ contact: Contact, of location: LocationID, _ state: inout State) {
        guard let known = state.stores[location] else {
            if state.stores.count < storesMax {
                state.stores[location] = Store(last: contact, before: nil)
            }
            return
        }
        guard contact.epoch >= known.last.epoch, contact.seen >= known.last.seen,
            contact != known.last
        else { return }
        state.stores[location] = Store(last: contact, before: known.last)
    }
}
