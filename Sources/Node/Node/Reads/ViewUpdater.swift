import Access
import JournalFeed
import Ledger
import LedgerDatabase
import LedgerMachine
import NodeInterface
import Raft
import Replica
import SQLiteSupport

/// Publishes what each turn has changed: to the readers' view, to subscribers, and to the authorizer.
final class ViewUpdater {
    private unowned let node: NodeLoop
    /// A cache of location details for the view; an entry is dropped when its location or its agent's link changes.
    var locations: [LocationKey: LocationInfo] = [:]
    /// The highest item key at the view's position; an item with a higher one is new.
    private var lastItemKey = UInt32.max
    /// The outcomes of all entries applied since the node started.
    private(set) var tally = LedgerTally()
    /// The index that the node must apply before its grant table is complete, or nil once it is.
    private var awaitedGrant: LogIndex?

    init(_ node: NodeLoop) { self.node = node }

    func update() {
        let names = publishNames()
        if names.hasErasure { node.purge.noteErasure() }
        bringViewUpToDate()
        publishChanges(names)
    }

    func itemView(_ key: ItemKey?) throws(SQLiteLedgerState.Failure) -> ItemView? {
        guard let key, let item = try node.core.machine.state.item(key) else { return nil }
        let stored = try node.core.machine.state.levels(ofItem: key)
        var levels: [LocatedLevel] = []
        levels.reserveCapacity(stored.count)
        for (levelKey, level) in stored {
            if let located = try locate(level, at: levelKey) { levels.append(located) }
        }
        levels.sort { $0.place.location < $1.place.location }
        let offers = try node.core.machine.state.offers(ofItem: key).map { LocatedOffer($0.offer) }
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
            located.allotment = try node.core.machine.state.agentAllotment(key)?.allotment.open ?? 0
        }
        if level.incoming > 0 {
            located.expected = try node.core.machine.state.expectedDate(at: key)
        }
        return located
    }

    private func place(_ key: LocationKey) throws(SQLiteLedgerState.Failure) -> LocationInfo? {
        if let place = locations[key] { return place }
        guard let location = try node.core.machine.state.location(key) else { return nil }
        locations[key] = LocationInfo(location, agent: try node.storeLinks.agent(of: key))
        return locations[key]
    }

    /// Applies the latest changes to the view, and only then publishes the view's new staleness bound.
    private func bringViewUpToDate() {
        guard !node.isStateUnavailable else { return }
        let position = Position(node.core.appliedIndex.rawValue)
        do throws(SQLiteLedgerState.Failure) {
            try noteLocationChanges(at: position)
            let editsCatalogue = node.withCore { !$0.machine.changes.items.isEmpty }
            let changes = editsCatalogue || node.shared.view.count > 0 ? try viewChanges() : []
            lastItemKey = node.withCore { $0.machine.state.header.lastItemKey }
            node.shared.view.advance(to: position, by: changes, editsCatalogue: editsCatalogue)
        } catch {
            node.health.stateFailed(error)
            return
        }
        for key in node.core.machine.changes.access { publishAccess(key) }
        if node.core.machine.changes.hasSettings { publishSettings() }
        // The awaited entry may be replaced by a new leader, but a staleness proof shows that nothing is missing.
        if let awaitedGrant, !node.isStateUnavailable,
            node.core.appliedIndex >= awaitedGrant || node.core.completeAsOf != nil
        {
            self.awaitedGrant = nil
            node.shared.access.isComplete = true
        }
        node.recalls.waiters.note(changed: node.core.machine.changes.levels)
        tally.add(node.core.machine.changes.tally)
        node.core.machine.changes.removeAll()
        node.shared.publish(
            completeAsOf: node.core.completeAsOf,
            isSoleAuthority: node.withCore { $0.isSoleAuthority },
            isStored: node.writeBack.storedPosition == position
        )
    }

    private func noteLocationChanges(at position: Position) throws(SQLiteLedgerState.Failure) {
        for key in node.core.machine.changes.locations + node.core.machine.changes.stores {
            locations[key] = nil
        }
        for store in node.core.machine.changes.stores {
            // A new epoch freezes allotments without changing any level, so the items are read again.
            let isNewEpoch = try node.storeLinks.noteLink(of: store)
            if isNewEpoch { node.shared.view.removeAll(at: position) }
        }
    }

    /// Returns the current value of each changed row that affects a cached or a new item.
    ///
    /// Items come first, so that a new item exists before its levels are set. Caching it now costs no disk read.
    private func viewChanges() throws(SQLiteLedgerState.Failure) -> [AvailabilityView.Change] {
        var changes: [AvailabilityView.Change] = []
        for key in Set(node.core.machine.changes.items) {
            guard let item = try node.core.machine.state.item(key) else { continue }
            if key.rawValue > lastItemKey {
                changes.append(.newItem(item, key))
            } else if node.shared.view.contains(item.firstSKU) {
                changes.append(.item(item, key))
            }
        }
        func isInView(_ item: ItemKey) -> Bool {
            item.rawValue > lastItemKey || node.shared.view.contains(key: item)
        }
        for key in Set(node.core.machine.changes.locations + node.core.machine.changes.stores) {
            // Skip new locations: any level at one is new too, and is reported by the next loop.
            if let place = try place(key), place.version > 1 { changes.append(.location(place)) }
        }
        var previous: LevelKey?
        for key in node.core.machine.changes.levels where key != previous {
            previous = key
            guard isInView(key.item),
                let level = try locate(node.core.machine.state.level(key), at: key)
            else { continue }
            changes.append(.level(key.item, level))
        }
        for key in Set(node.core.machine.changes.offers) {
            guard isInView(key.item), let offer = try node.core.machine.state.offer(key)
            else { continue }
            changes.append(.offer(key.item, LocatedOffer(offer)))
        }
        return changes
    }

    /// Publishes the turn's edited items to the directory, and returns their names with those of locations and recipients.
    private func publishNames() -> ChangedNames {
        var names = ChangedNames()
        let changes = node.core.machine.changes
        names.recipients = changes.recipients
        guard !node.isStateUnavailable, !changes.items.isEmpty || !changes.locations.isEmpty
        else { return names }
        do {
            for key in changes.items {
                guard let item = try node.core.machine.state.item(key) else { continue }
                names.skus[key] = item.firstSKU
                node.shared.measures.note(item)
            }
            for key in changes.locations {
                names.locations[key] = try node.core.machine.state.location(key)?.id
            }
        } catch {
            node.health.stateFailed(error)
        }
        return names
    }

    /// Publishes the turn's journal rows to subscribers, and must run after the view has been updated.
    private func publishChanges(_ names: ChangedNames) {
        guard !node.isStateUnavailable else { return }
        let last = node.shared.changes.last
        node.shared.changes.publish(
            node.withCore { $0.machine.state.appendedRows(after: last) },
            names,
            applied: Position(node.core.appliedIndex.rawValue),
            stored: node.writeBack.storedPosition
        )
    }

    /// Publishes all measures, renames, settings and access records, at startup and after a snapshot has been installed.
    func loadDirectories() {
        lastItemKey = node.core.machine.state.header.lastItemKey
        publishSettings()
        node.shared.measures.replace(with: node.core.machine.state.measures)
        node.shared.measures.replace(with: node.core.machine.state.renames)
        for row in 0..<StoreRecordKey.accessRowsWithTills { publishAccess(.access(row)) }
    }

    /// Marks the grant table as incomplete at startup, if the log has an unapplied grant or the database is damaged.
    func awaitGrants(through index: LogIndex?) {
        awaitedGrant = index ?? (node.isStateUnavailable ? node.core.appliedIndex : nil)
        node.shared.access.isComplete = awaitedGrant == nil
    }

    private func publishSettings() {
        guard !node.isStateUnavailable else { return }
        do throws(DatabaseError) {
            node.shared.publish(settings: try node.core.machine.state.settings())
        } catch {
            node.health.stateFailed(error)
        }
    }

    /// Publishes the current value of one access record to the HTTP and gRPC services.
    private func publishAccess(_ key: StoreRecordKey) {
        guard !node.isStateUnavailable else { return }
        do throws(DatabaseError) {
            node.shared.access.take(
                try node.core.machine.state.storeRecord(key),
                of: Int(key.place)
            )
        } catch {
            node.health.stateFailed(error)
        }
    }
}
