import Ledger
import LedgerClient

/// The ledger's own rules over copies of the rows that an import names.
struct Rehearsal {
    private struct LevelName: Hashable, Sendable {
        var sku: SKU
        var location: LocationID
    }

    private var rows = InMemoryLedgerState()
    /// Of each item that was asked for, the levels that no line has named yet.
    private var unnamedLevels: [SKU: [LocationID: StockLevel]] = [:]
    private var askedLocations: Set<LocationID> = []

    /// Items and locations that are kept in mind at most.
    private static let knownMax = 1_000_000

    /// Whether the item's row is here, as earlier lines would have left it.
    func has(_ sku: SKU) -> Bool { rows.itemKey(sku) != nil }

    mutating func perform(_ command: Command, noting effects: inout DryRunEffects) throws(Rejection)
    {
        // Where a version has moved on, an import compares anew: that refuses no line.
        switch command {
        case .upsertItem(var edit):
            edit.expectedVersion = nil
            let present = rows.itemKey(edit.sku).flatMap { rows.item($0) }
            try rehearse(edit.command)
            effects.note(edit.edited(present), over: present)
        case .upsertLocation(var edit):
            edit.expectedVersion = nil
            let present = rows.locationKey(edit.id).flatMap { rows.location($0) }
            try rehearse(edit.command)
            effects.note(edit.edited(present), over: present)
        case .setOffer(var edit):
            edit.expectedVersion = nil
            let present = key(LevelName(sku: edit.sku, location: edit.location)).flatMap {
                rows.offer($0)
            }
            if case .offer(let offer) = try rehearse(.setOffer(edit)) {
                effects.note(offer, over: present)
            }
        default:
            let before = Set(Self.levels(of: command)).map { ($0, onHand($0)) }
            if case .reservation = try rehearse(command) { return }
            for (name, units) in before {
                let line = StockLine(
                    sku: name.sku,
                    location: name.location,
                    quantity: onHand(name) - units
                )
                effects.move(line, before: units)
            }
        }
    }

    @discardableResult
    private mutating func rehearse(_ command: Command) throws(Rejection) -> Outcome {
        let outcome = rows.rehearse(command)
        if case .refused(let refusal) = outcome { throw Rejection(refusal) }
        return outcome
    }

    private func key(_ name: LevelName) -> LevelKey? {
        guard let item = rows.itemKey(name.sku), let location = rows.locationKey(name.location)
        else { return nil }
        return LevelKey(location: location, item: item)
    }

    /// Brings the level among the rows, the first time.
    private mutating func onHand(_ name: LevelName) -> Quantity {
        guard let key = key(name) else { return 0 }
        if let level = unnamedLevels[name.sku]?.removeValue(forKey: name.location) {
            rows.setLevel(level, key: key)
        }
        return rows.level(key).onHand
    }

    private static func levels(of command: Command) -> [LevelName] {
        func name(_ line: StockLine) -> LevelName {
            LevelName(sku: line.sku, location: line.location)
        }
        return switch command {
        case .receive(let receive): receive.lines.map(name)
        case .adjust(let adjust): adjust.lines.map(name)
        case .reserve(let reserve): reserve.lines.map(name)
        case .count(let count): count.lines.map { LevelName(sku: $0.sku, location: $0.location) }
        case .setOffer(let offer): [LevelName(sku: offer.sku, location: offer.location)]
        default: []
        }
    }

    /// Copies what the commands name and isn't here yet.
    mutating func learn(
        of commands: [Command],
        beside read: PresentState?,
        _ reader: some LedgerReader,
        from position: Position,
        _ step: ImportPace.Step
    ) async throws {
        let levels = commands.flatMap(Self.levels)
        var (skus, ids) = (Set(levels.map(\.sku)), Set(levels.map(\.location)))
        var offers = Set<LevelName>()
        for command in commands {
            if case .upsertItem(let edit) = command { skus.insert(edit.sku) }
            if case .upsertLocation(let edit) = command { ids.insert(edit.id) }
            if case .setOffer = command { offers.formUnion(Self.levels(of: command)) }
        }
        skus = skus.filter { unnamedLevels[$0] == nil }
        ids = ids.filter { askedLocations.insert($0).inserted }
        guard max(unnamedLevels.count + skus.count, askedLocations.count) <= Self.knownMax else {
            throw ImportFileError(
                "a dry run keeps at most \(Self.knownMax) items in mind; split the file"
            )
        }
        let unread = skus.subtracting(read?.skus ?? [])
        let items = try await reader.read(unread, step) {
            try await $0.item($1, from: position)
        }.merging(read?.items ?? [:]) { first, _ in first }
        for sku in skus {
            let levels = (items[sku]?.levels ?? []).map { ($0.location, $0.level) }
            unnamedLevels[sku] = Dictionary(levels) { first, _ in first }
            guard let item = items[sku]?.item else { continue }
            rows.header.lastItemKey += 1
            rows.setItem(item, key: ItemKey(rows.header.lastItemKey))
        }
        let locations = try await reader.read(ids, step) {
            try await $0.location($1, from: position)
        }
        for location in locations.values {
            rows.header.lastLocationKey += 1
            rows.setLocation(location, key: LocationKey(rows.header.lastLocationKey))
        }
        let found = try await reader.read(offers, step) {
            try await $0.offer($1.sku, at: $1.location, from: position)
        }
        for (name, offer) in found {
            if let key = key(name), rows.offer(key) == nil { rows.setOffer(offer, key: key) }
        }
    }
}
