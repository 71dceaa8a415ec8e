package import Ledger
package import SQLiteSupport

/// Reads and writes items and locations, by internal key and by identifier.
extension SQLiteLedgerState {
    package mutating func itemKey(_ sku: SKU) throws(DatabaseError) -> ItemKey? {
        if let key = itemKeys.find(sku) { return key }
        // An item's SKUs are all cached until its row is committed, so SQLite has the present one.
        let present = renames.present(sku)
        guard let (key, state) = try reader.itemKeyAndState(present) else { return nil }
        itemKeys.insert(key, for: sku)
        // An uncommitted item would have been in the cache, so SQLite's state is the newest.
        itemStates[key.rawValue] = state.rawValue
        return key
    }

    package mutating func lastHolder(of code: ItemCode) throws(DatabaseError) -> ItemKey? {
        if let key = holders.find(code) { return key }
        return try reader.laterFields.holder(of: code)
    }

    package mutating func item(_ key: ItemKey) throws(DatabaseError) -> Item? {
        if let item = items.find(key) { return item }
        guard let item = try reader.item(key) else { return nil }
        items.insert(item, for: key)
        return item
    }

    package mutating func itemState(_ key: ItemKey) throws(DatabaseError) -> Item.State? {
        if let state = Item.State(rawValue: itemStates[key.rawValue]) { return state }
        // A cached row may be newer than the one in SQLite.
        let known = items.peek(key)?.state
        let found = try known == nil ? reader.itemState(key) : known
        guard let state = found else { return nil }
        itemStates[key.rawValue] = state.rawValue
        return state
    }

    package mutating func setItem(_ item: Item, key: ItemKey) {
        itemStates[key.rawValue] = item.state.rawValue
        measures.note(item)
        renames.note(item)
        for code in item.lookupCodes { holders.write(key, for: code, batch: open.number) }
        itemKeys.write(key, for: item.sku, batch: open.number)
        for alias in item.aliases { itemKeys.write(key, for: alias, batch: open.number) }
        if case .first = items.write(item, for: key, batch: open.number) {
            open.items.append(key)
        }
    }

    package var hasMeasuredItems: Bool { !measures.isEmpty }

    package func measure(of sku: SKU) -> Measure { measures[sku] }

    package mutating func locationKey(_ id: LocationID) throws(DatabaseError) -> LocationKey? {
        if let key = locationKeys.find(id) { return key }
        guard let key = try reader.locationKey(id) else { return nil }
        locationKeys.insert(key, for: id)
        return key
    }

    package mutating func location(_ key: LocationKey) throws(DatabaseError) -> Location? {
        if let location = locations.find(key) { return location }
        guard let location = try reader.location(key) else { return nil }
        locations.insert(location, for: key)
        return location
    }

    package mutating func locationState(
        _ key: LocationKey
    ) throws(DatabaseError) -> Location.State? {
        if let state = Location.State(rawValue: locationStates[key.rawValue]) { return state }
        guard let state = try location(key)?.state else { return nil }
        locationStates[key.rawValue] = state.rawValue
        return state
    }

    package mutating func setLocation(_ location: Location, key: LocationKey) {
        locationStates[key.rawValue] = location.state.rawValue
        locationKeys.write(key, for: location.id, batch: open.number)
        noteOnline(location, key)
        if case .first = locations.write(location, for: key, batch: open.number) {
            open.locations.append(key)
        }
    }
}
