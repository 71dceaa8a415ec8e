/// The rules that edit items, locations and offers.
///
/// An edit can require a version, and nothing that still has stock can be archived or closed.
extension LedgerRules {
    static func upsert<State: LedgerRows>(
        _ command: UpsertItem,
        _ origin: CommandOrigin,
        _ state: inout State,
        _ pending: inout PendingLevels,
        _ changes: inout LedgerChanges
    ) throws(State.Failure) -> Outcome {
        let known = try state.itemKey(command.sku)
        var current: Item?
        if let known { current = try state.item(known) }
        if !command.fields.isEmpty, current == nil { return .refused(.itemNotFound(command.sku)) }
        let version = current?.version ?? 0
        if let refusal = staleness(command.expectedVersion, current: version) {
            return .refused(refusal)
        }
        var item = command.edited(current)
        if current == nil { (item.aliases, item.originalSKU, item.unitChanges) = ([], nil, []) }
        if command.addsCodes, let current {
            item.barcodes =
                current.barcodes + item.barcodes.filter { !current.barcodes.contains($0) }
            item.cases = current.cases + item.cases.filter { !current.cases.contains($0) }
            guard max(item.barcodes.count, item.cases.count) <= ItemCode.perItemMax else {
                let text = "must be at most \(ItemCode.perItemMax) with those that the item has"
                return .refused(.malformed(FieldViolation(field: "barcodes", description: text)))
            }
        }
        if let refusal = try checkMeasure(of: item, replacing: current, key: known, origin, &state)
        {
            return .refused(refusal)
        }
        // The same code can't be both the barcode of a single unit and that of a case.
        var seen = Set<ItemCode>()
        if let twice = item.codes.first(where: { !seen.insert(ItemCode($0)).inserted }) {
            return .refused(.barcodeTaken(Reference(unchecked: twice), by: item.sku))
        }
        if let known, item.state == .archived, current?.state != .archived,
            try state.holdsStock(item: known)
        {
            return .refused(.stockRemains(command.sku, nil))
        }
        for code in item.codes where current?.has(ItemCode(code)) != true {
            guard let other = try holder(of: code, besides: known, &state) else { continue }
            return .refused(.barcodeTaken(Reference(unchecked: code), by: other))
        }
        if !item.scaleCode.isEmpty,
            let other = try holder(of: ItemCode(scaleCode: item.scaleCode), &state),
            other != item.sku
        {
            return .refused(.barcodeTaken(Reference(unchecked: item.scaleCode), by: other))
        }
        guard let key = known ?? newItemKey(&state) else {
            return .refused(.malformed(.catalogueFull(field: "sku")))
        }
        state.setItem(item, key: key)
        changes.items.append(key)
        let wasActive = current.map { $0.state == .active }
        pending.reason = .offering(from: wasActive, to: item.state == .active, origin)
        return .version(item.version)
    }

    static func upsert<State: LedgerRows>(
        _ command: UpsertLocation,
        _ origin: CommandOrigin,
        _ state: inout State,
        _ pending: inout PendingLevels,
        _ changes: inout LedgerChanges
    ) throws(State.Failure) -> Outcome {
        let known = try state.locationKey(command.id)
        var current: Location?
        if let known { current = try state.location(known) }
        if !command.fields.isEmpty, current == nil {
            return .refused(.locationNotFound(command.id))
        }
        let version = current?.version ?? 0
        if let refusal = staleness(command.expectedVersion, current: version) {
            return .refused(refusal)
        }
        var location = command.edited(current)
        if current == nil, location.timeZone.isEmpty {
            let shared = try state.settings().timeZone
            location.timeZone = shared.isEmpty ? command.defaultTimeZone : shared
        }
        if let known, location.state == .closed, current?.state != .closed,
            try state.holdsStock(location: known)
        {
            return .refused(.stockRemains(nil, command.id))
        }
        guard let key = known ?? newLocationKey(&state) else {
            return .refused(.malformed(.catalogueFull(field: "id")))
        }
        state.setLocation(location, key: key)
        changes.locations.append(key)
        pending.reason = .offering(from: current?.isOnline, to: location.isOnline, origin)
        return .version(location.version)
    }

    /// Sets an item's price or attributes at one location.
    static func setOffer<State: LedgerRows>(
        _ command: SetOffer,
        _ state: inout State,
        _ changes: inout LedgerChanges
    ) throws(State.Failure) -> Outcome {
        let named = StockLine(sku: command.sku, location: command.location, quantity: 0)
        let key: LevelKey
        switch try resolve([named], to: .correct, &state) {
        case .refused(let refusal): return .refused(refusal)
        case .merged(let merged): key = merged[0].key
        }
        let current = try state.offer(key)
        if let refusal = staleness(command.expectedVersion, current: current?.version ?? 0) {
            return .refused(refusal)
        }
        if let base = command.basePrice, current?.price != base.money {
            // The ledger's price changed since the store saw it. Keep it, and open a conflict if the two differ.
            if current?.price != command.price { keepBoth(command, key, &state) }
            return .done
        }
        let offer = command.edited(current)
        state.setOffer(offer, key: key)
        changes.offers.append(key)
        return .offer(offer)
    }

    /// Opens a conflict that records the price that the store wanted to set.
    private static func keepBoth<State: LedgerRows>(
        _ command: SetOffer,
        _ key: LevelKey,
        _ state: inout State
    ) {
        var conflict = Conflict(
            kind: .edit,
            location: command.location,
            sku: command.sku,
            openedAt: state.header.position,
            openedTime: state.header.logTime
        )
        conflict.wanted = command.price
        state.setStoreRecord(.conflict(conflict), key: .editConflict(key))
    }

    /// Returns another item that has `code` as its SKU or an alias, or else the item that has it as a barcode.
    static func holder<State: LedgerRows>(
        of code: String,
        besides own: ItemKey?,
        _ state: inout State
    ) throws(State.Failure) -> SKU? {
        let sku = SKU(unchecked: code)
        if let key = try state.itemKey(sku), key != own { return state.renames.present(sku) }
        return try holder(of: ItemCode(code), &state)
    }

    private static func holder<State: LedgerRows>(
        of code: ItemCode,
        _ state: inout State
    ) throws(State.Failure) -> SKU? {
        guard let key = try state.lastHolder(of: code), let item = try state.item(key)
        else { return nil }
        return item.has(code) ? item.sku : nil
    }

    static func staleness(_ expected: UInt64?, current: UInt64) -> Refusal? {
        guard let expected, expected != current else { return nil }
        return .versionMismatch(current: current)
    }

    private static func newItemKey<State: LedgerRows>(_ state: inout State) -> ItemKey? {
        guard state.header.lastItemKey < LedgerLimits.itemsMax else { return nil }
        state.header.lastItemKey += 1
        return ItemKey(state.header.lastItemKey)
    }

    private static func newLocationKey<State: LedgerRows>(_ state: inout State) -> LocationKey? {
        guard state.header.lastLocationKey < LedgerLimits.locationsMax else { return nil }
        state.header.lastLocationKey += 1
        return LocationKey(state.header.lastLocationKey)
    }
}

extension FieldViolation {
    fileprivate static func catalogueFull(field: String) -> FieldViolation {
        FieldViolation(field: field, description: "the catalogue has no room for another one")
    }
}
