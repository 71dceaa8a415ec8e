import Ledger
import LedgerQueries
import Synchronization

/// When the stores' agents were heard of, beyond what the log says.
///
/// An agent with nothing to tell says so every few seconds. That changes nothing in the ledger, and a chain's
/// agents would fill the log with it. So it is written only now and then; in between, the node that hears it
/// keeps it here, and tells the others. It is gone with the process, and there again some seconds later.
final class StoreContacts: Sendable {
    struct Contact: Equatable, Sendable {
        var epoch: UInt32
        /// What was applied where it was heard: who has less of the log may lack what the agent has told.
        var position: Position
        var seen: LogTime
        /// Everything that happened at the store until then is in the ledger; 0: not known.
        var knownThrough: LogTime
    }

    /// A reader of the database is a moment behind the last contact, and not behind the one before.
    private struct Store {
        var last: Contact
        var before: Contact?
    }

    private struct State {
        var stores: [LocationID: Store] = [:]
        /// Heard here, and not told to the other nodes yet.
        var unsent: Set<LocationID> = []
    }

    /// Stores that are remembered.
    private static let storesMax = StoreSummary.countMax
    private let state = Mutex(State())

    /// An agent was heard at this node.
    func record(_ contact: Contact, from location: LocationID) {
        state.withLock { state in
            Self.note(contact, of: location, &state)
            state.unsent.insert(location)
        }
    }

    /// Another node has heard some.
    func learn(_ contacts: [(location: LocationID, contact: Contact)]) {
        state.withLock { state in
            for (location, contact) in contacts { Self.note(contact, of: location, &state) }
        }
    }

    /// What was heard here since the last call.
    func takeUnsent() -> [(location: LocationID, contact: Contact)] {
        state.withLock { state in
            defer { state.unsent.removeAll(keepingCapacity: true) }
            return state.unsent.sorted().compactMap { location in
                state.stores[location].map { (location, $0.last) }
            }
        }
    }

    /// What is known of an agent, where the ledger's row is as of a position.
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

    /// When a store's agent was heard of last, whoever it was.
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
