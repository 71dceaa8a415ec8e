import Ledger
import LedgerAPI
import LedgerClient
import ProcessSupport

/// Applies the ledger's rules to in-memory copies of the rows that an import names.
struct DryRunLedger {
    private var rows = InMemoryLedgerState()
    /// For each SKU that has been looked up, whether the item exists in the ledger.
    private var queriedItems: [SKU: Bool] = [:]
    /// The stock levels that have been looked up.
    private var queriedLevels: Set<LevelIdentifiers> = []
    private var queriedLocations: Set<LocationID> = []
    /// The measures of the items that have been looked up.
    private var measures = Measures()

    /// The maximum number of items, and of locations, that a dry run keeps in memory.
    private static let knownMax = 1_000_000

    /// Returns whether the dry run has its own copy of the item, which includes the edits of earlier lines.
    func has(_ sku: SKU) -> Bool { rows.itemKey(sku) != nil }

    mutating func perform(_ command: Command, noting effects: inout DryRunEffects) throws(Rejection)
    {
        // Drop the version checks: a real import retries after a version mismatch, so they never refuse a line.
        switch command {
        case .upsertItem(var edit):
            edit.expectedVersion = nil
            let present = rows.itemKey(edit.sku).flatMap { rows.item($0) }
            try dryRun(edit.command)
            let item = edit.edited(present)
            measures[item.sku] = item.measure
            effects.note(item, over: present)
        case .upsertLocation(var edit):
            edit.expectedVersion = nil
            let present = rows.locationKey(edit.id).flatMap { rows.location($0) }
            try dryRun(edit.command)
            effects.note(edit.edited(present), over: present)
        case .setOffer(var edit):
            edit.expectedVersion = nil
            let present = key(LevelIdentifiers(edit.sku, at: edit.location)).flatMap {
                rows.offer($0)
            }
            if case .offer(let offer) = try dryRun(.setOffer(edit)) {
                effects.note(offer, over: present)
            }
        case .reserve(var hold):
            // The copy has no agents, so assume that each store is connected and gives its allotment back.
            for line in hold.lines {
                guard let key = key(line.level) else { continue }
                var level = rows.level(key)
                level.allotted = 0
                rows.setLevel(level, key: key)
            }
            (hold.online, hold.mayRequest) = (hold.online || hold.mayRequest, false)
            try dryRun(hold.command)
        default:
            let before = Set(Self.levels(of: command)).map { ($0, onHand($0)) }
            try dryRun(command)
            for (name, units) in before {
                effects.move(name, from: units, to: onHand(name), measures[name.sku])
            }
        }
    }

    @discardableResult
    private mutating func dryRun(_ command: Command) throws(Rejection) -> Outcome {
        let outcome = rows.dryRun(command)
        if case .refused(let refusal) = outcome { throw Rejection(refusal, measures) }
        return outcome
    }

    private func key(_ name: LevelIdentifiers) -> LevelKey? {
        guard let item = rows.itemKey(name.sku), let location = rows.locationKey(name.location)
        else { return nil }
        return LevelKey(location: location, item: item)
    }

    private func onHand(_ name: LevelIdentifiers) -> Quantity {
        key(name).map { rows.level($0).onHand } ?? 0
    }

    private static func levels(of command: Command) -> [LevelIdentifiers] {
        switch command {
        case .receive(let receive): receive.lines.map(\.level)
        case .adjust(let adjust): adjust.lines.map(\.level)
        case .reserve(let reserve): reserve.lines.map(\.level)
        case .count(let count): count.lines.map { LevelIdentifiers($0.sku, at: $0.location) }
        default: []
        }
    }

    /// Fetches the ledger rows that the commands refer to and that haven't been copied yet.
    mutating func load(
        of commands: [Command],
        beside read: CurrentState?,
        _ reader: some LedgerReader,
        from position: Position
    ) async throws {
        let levels = Set(commands.flatMap(Self.levels))
        var (skus, ids) = (Set<SKU>(), Set<LocationID>())
        var offers = Set<LevelIdentifiers>()
        for command in commands {
            if case .upsertItem(let edit) = command { skus.insert(edit.sku) }
            if case .upsertLocation(let edit) = command { ids.insert(edit.id) }
            if case .setOffer(let edit) = command {
                offers.insert(LevelIdentifiers(edit.sku, at: edit.location))
            }
        }
        for name in levels.union(offers) {
            skus.insert(name.sku)
            ids.insert(name.location)
        }
        skus = skus.filter { queriedItems[$0] == nil }
        ids = ids.filter { queriedLocations.insert($0).inserted }
        guard max(queriedItems.count + skus.count, queriedLocations.count) <= Self.knownMax else {
            throw FileError(
                "a dry run can handle at most \(Self.knownMax) items; split the file"
            )
        }
        let unread = skus.subtracting(read?.skus ?? [])
        let items = try await reader.items(unread, from: position)
        for sku in skus {
            let item = items[sku] ?? read?.items[sku]
            queriedItems[sku] = item != nil
            guard let item else { continue }
            measures[sku] = item.measure
            rows.header.lastItemKey += 1
            rows.setItem(item, key: ItemKey(rows.header.lastItemKey))
        }
        let locations = try await reader.read(ids) {
            try await $0.location($1, from: position)
        }
        for location in locations.values {
            rows.header.lastLocationKey += 1
            rows.setLocation(location, key: LocationKey(rows.header.lastLocationKey))
        }
        let found = try await reader.read(offers) {
            try await $0.offer($1.sku, at: $1.location, from: position)
        }
        for (name, offer) in found {
            if let key = key(name), rows.offer(key) == nil { rows.setOffer(offer, key: key) }
        }
        let unknown = levels.filter {
            queriedItems[$0.sku] == true && queriedLevels.insert($0).inserted
        }
        let stock = try await reader.levels(
            unknown.filter { read?.levels[$0] == nil },
            from: position
        )
        for name in unknown {
            guard let level = stock[name] ?? read?.levels[name], let key = key(name) else {
                continue
            }
            rows.setLevel(level, key: key)
        }
    }
}
