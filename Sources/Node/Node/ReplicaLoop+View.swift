import Ledger
import LedgerDatabase
import NIOCore
import NodeInterface
import Raft

/// The readers' view, built from the state and kept current.
extension ReplicaLoop {
    func itemView(_ key: ItemKey?) throws(SQLiteLedgerState.Failure) -> ItemView? {
        guard let key, let item = try core.state.item(key) else { return nil }
        let stored = try core.state.levels(ofItem: key)
        var levels: [LocatedLevel] = []
        levels.reserveCapacity(stored.count)
        for (levelKey, level) in stored {
            if let located = try locate(level, at: levelKey) { levels.append(located) }
        }
        levels.sort { $0.place.location < $1.place.location }
        let offers = try core.state.offers(ofItem: key).map { LocatedOffer($0.offer) }
        return ItemView(
            item: item,
            levels: levels,
            offers: offers.sorted { $0.location < $1.location }
        )
    }

    private func locate(
        _ level: StockLevel,
        at key: LevelKey
    ) throws(SQLiteLedgerState.Failure) -> LocatedLevel? {
        guard let place = try place(key.location) else { return nil }
        var located = LocatedLevel(place: place, level: level)
        if place.agent != nil, level.allotted > 0 {
            located.allotment = try core.state.agentAllotment(key)?.allotment.open ?? 0
        }
        return located
    }

    private func place(_ key: LocationKey) throws(SQLiteLedgerState.Failure) -> LocationInfo? {
        if let place = places[key] { return place }
        guard let location = try core.state.location(key) else { return nil }
        places[key] = LocationInfo(location, agent: try agent(of: key))
        return places[key]
    }

    /// Brings what changed since the last time into the readers' view, and lets them know how
    /// complete it is: in this order, never the other.
    func bringViewUpToDate() {
        guard !isStateAway else { return }
        let position = Position(core.appliedIndex.rawValue)
        do throws(SQLiteLedgerState.Failure) {
            try notePlaceChanges(at: position)
            let changes = shared.view.count == 0 ? [] : try viewChanges()
            shared.view.advance(to: position, by: changes)
        } catch {
            stateFailed(error)
            return
        }
        for key in core.changes.access { publishAccess(key) }
        recalls.note(changed: core.changes.levels)
        counters.tally.add(core.changes.tally)
        core.changes.removeAll()
        shared.publish(
            completeAsOf: core.completeAsOf,
            isSoleAuthority: withCore { $0.isSoleAuthority },
            isStored: storedPosition == position
        )
    }

    private func notePlaceChanges(at position: Position) throws(SQLiteLedgerState.Failure) {
        for key in core.changes.locations + core.changes.stores { places[key] = nil }
        for store in core.changes.stores {
            // A new epoch freezes allotments without changing any level, so the items are read again.
            let isNewEpoch = try noteLink(of: store)
            if isNewEpoch { shared.view.removeAll(at: position) }
        }
    }

    /// What changed of the items in the view, as it is now.
    ///
    /// Each says the newest of its row. Items come first, so that a new one gets its levels.
    private func viewChanges() throws(SQLiteLedgerState.Failure) -> [AvailabilityView.Change] {
        var changes: [AvailabilityView.Change] = []
        // The view may have one of them as unknown, and so without its key.
        var edited: [ItemKey: SKU] = [:]
        for key in Set(core.changes.items) {
            guard let item = try core.state.item(key), shared.view.contains(item.sku) else {
                continue
            }
            changes.append(.item(item, key))
            edited[key] = item.sku
        }
        // Never by the state: a sale doesn't read its item, and of a wide catalogue most are on disk only.
        func skuInView(_ key: LevelKey) -> SKU? {
            shared.view.sku(of: key.item) ?? edited[key.item]
        }
        for key in Set(core.changes.locations + core.changes.stores) {
            // Of a new one no item has a level, or the level is below.
            if let place = try place(key), place.version > 1 { changes.append(.location(place)) }
        }
        var told = Set<LevelKey>()
        for key in core.changes.levels {
            guard let sku = skuInView(key), told.insert(key).inserted,
                let level = try locate(core.state.level(key), at: key)
            else { continue }
            changes.append(.level(sku, level))
        }
        for key in Set(core.changes.offers) {
            guard let sku = skuInView(key), let offer = try core.state.offer(key)
            else { continue }
            changes.append(.offer(sku, LocatedOffer(offer)))
        }
        return changes
    }
}
