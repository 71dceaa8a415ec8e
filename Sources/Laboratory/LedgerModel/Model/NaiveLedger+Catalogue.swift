package import Ledger

/// The model's rules for items, locations and offers.
extension NaiveLedger {
    mutating func upsert(_ edit: UpsertItem) throws(Refused) -> Outcome {
        let (new, old) = (edit.values, items[edit.sku])
        try require(old != nil || edit.fields == [], else: .itemNotFound(new.sku))
        try require(version: old?.version, toBe: edit.expectedVersion)
        var item = old ?? new
        // Without a mask, the four original fields are replaced, and any other that has a value.
        func takes(_ field: UpsertItem.Fields, hasValue: Bool = true) -> Bool {
            edit.fields == [] ? hasValue : edit.fields.contains(field)
        }
        if takes(.title) { item.title = new.title }
        if takes(.attributes) { item.attributes = new.attributes.sorted { $0.name < $1.name } }
        if takes(.price) { (item.price, item.currency) = (new.price, new.currency) }
        if takes(.state) { item.state = new.state }
        if takes(.barcodes, hasValue: !new.barcodes.isEmpty) { item.barcodes = new.barcodes }
        if takes(.unit, hasValue: !new.unit.isEmpty) { item.unit = new.unit }
        if takes(.decimals, hasValue: new.decimals != 0) { item.decimals = new.decimals }
        if takes(.tolerance, hasValue: new.tolerance != 0) { item.tolerance = new.tolerance }
        if let old, (old.unit, old.decimals) != (item.unit, item.decimals) {
            try require(!isUnitFixed(new.sku), else: .unitFixed(item.sku))
        }
        try require(!item.unit.isEmpty || item.decimals == 0, else: .anyMalformed)
        if item.state == .archived, old?.state != .archived {
            try require(!hasStock { $0.sku == new.sku }, else: .stockRemains(new.sku, nil))
        }
        for code in item.barcodes where old?.barcodes.contains(code) != true {
            guard let other = holder(of: code, besides: new.sku) else { continue }
            throw Refused(.barcodeTaken(Reference(unchecked: code), by: other))
        }
        item.version = (old?.version ?? 0) + 1
        items[new.sku] = item
        return .version(item.version)
    }

    private func isUnitFixed(_ sku: SKU) -> Bool {
        let pairs = Array(booked.keys) + valuation.levels.keys + reorderLimits.keys
        return pairs.contains { $0.sku == sku }
            || supplierItems.values.contains { $0[sku] != nil }
            || isInOpenDocument(sku)
            || stores.values.contains {
                !$0.agent.link.isConnected && locations[$0.agent.location]?.state != .closed
            }
    }

    mutating func upsert(_ edit: UpsertLocation) throws(Refused) -> Outcome {
        let (new, old) = (edit.values, locations[edit.id])
        try require(old != nil || edit.fields == [], else: .locationNotFound(new.id))
        try require(version: old?.version, toBe: edit.expectedVersion)
        var location = old ?? new
        func takes(_ field: UpsertLocation.Fields, hasValue: Bool = true) -> Bool {
            edit.fields == [] ? hasValue : edit.fields.contains(field)
        }
        if takes(.name) { location.name = new.name }
        if takes(.kind) { location.kind = new.kind }
        if takes(.priority) { location.priority = new.priority }
        if takes(.sellsOnline) { location.sellsOnline = new.sellsOnline }
        if takes(.state) { location.state = new.state }
        if takes(.quantityBound, hasValue: new.quantityBound != 0) {
            location.quantityBound = new.quantityBound
        }
        if location.state == .closed, old?.state != .closed {
            try require(!hasStock { $0.location == new.id }, else: .stockRemains(nil, new.id))
        }
        if old == nil, location.timeZone.isEmpty {
            location.timeZone = settings.timeZone.isEmpty ? edit.defaultTimeZone : settings.timeZone
        }
        location.version = (old?.version ?? 0) + 1
        locations[new.id] = location
        return .version(location.version)
    }

    private func hasStock(where matches: (Pair) -> Bool) -> Bool {
        booked.contains { pair, level in
            matches(pair)
                && [
                    level.onHand, level.reserved, level.allotted, level.unavailable, level.incoming,
                ]
                .contains { $0 != 0 }
        }
    }

    mutating func set(_ edit: SetOffer) throws(Refused) -> Outcome {
        let pair = Pair(edit.sku, edit.location)
        try require([pair], to: .take)
        try require(version: offers[pair]?.version, toBe: edit.expectedVersion)
        var offer =
            offers[pair]
            ?? Offer(sku: edit.sku, location: edit.location, price: nil, attributes: [], version: 0)
        // A store has changed a price that is no longer the ledger's.
        if let base = edit.basePrice, offer.price != base.money {
            var conflict = newConflict(.edit, at: pair, cause: nil)
            conflict.wanted = edit.price
            if offer.price != edit.price { conflicts[.editConflict(key(pair))] = conflict }
            return .done
        }
        if edit.fields == [] || edit.fields.contains(.price) { offer.price = edit.price }
        if edit.fields == [] || edit.fields.contains(.attributes) {
            offer.attributes = edit.attributes.sorted { $0.name < $1.name }
        }
        offer.version += 1
        offers[pair] = offer
        return .offer(offer)
    }

    /// Returns the location's own price if it has one, and otherwise the item's.
    func price(_ pair: Pair) -> Money? {
        if let own = offers[pair]?.price { return own }
        guard let item = items[pair.sku], !item.currency.isEmpty else { return nil }
        return Money(amount: item.price, currency: item.currency)
    }

    func isMeasured(_ sku: SKU) -> Bool { items[firstSKU(sku)]?.unit.isEmpty == false }

    package func stepsPerUnit(of sku: SKU) -> Quantity { powerOfTen(decimals(of: sku)) }

    func decimals(of sku: SKU) -> Int { Int(items[firstSKU(sku)]?.decimals ?? 0) }

    func measure(of sku: SKU) -> Measure {
        Measure(unit: items[sku]?.unit ?? "", decimals: decimals(of: sku))
    }

    /// Returns the key in the ids of a location's conflicts, for which locations are numbered as they were created.
    func key(_ location: LocationID) -> LocationKey {
        LocationKey(UInt32(1 + locations.keys.prefix { $0 != location }.count))
    }

    func key(_ pair: Pair) -> LevelKey {
        let item = ItemKey(UInt32(1 + items.keys.prefix { $0 != pair.sku }.count))
        return LevelKey(location: key(pair.location), item: item)
    }
}
