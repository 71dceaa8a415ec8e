package import Ledger
package import SQLiteSupport

/// Supports choosing locations for orders, by caching the online locations and those that are out of stock.
extension SQLiteLedgerState {
    package func onlineLocations(limit: Int) -> [OnlineLocation] {
        Array(online.prefix(limit))
    }

    /// Updates the sorted list of online locations after a location has changed.
    mutating func noteOnline(_ location: Location, _ key: LocationKey) {
        online.removeAll { $0.key == key }
        guard let found = OnlineLocation(location, key: key) else { return }
        let index = online.firstIndex { OnlineLocation.isTriedBefore(found, $0) } ?? online.count
        online.insert(found, at: index)
    }

    /// Returns the level if it can supply an online order, and otherwise remembers that it is out of stock.
    ///
    /// Each location's levels are on different pages, so this saves a page read for every empty location.
    package mutating func levelToPlace(_ key: LevelKey) throws(DatabaseError) -> StockLevel? {
        var empty = stockOuts.find(key.item) ?? StockOuts()
        guard !empty.contains(key.location) else { return nil }
        if let level = try level(key).ifPlaceable { return level }
        empty.insert(key.location)
        empty.misses += 1
        if empty.misses == StockOuts.missesBeforeIndex {
            empty = try neverStocked(key.item, besides: empty)
        }
        stockOuts.write(empty, for: key.item, batch: 0)
        return nil
    }

    mutating func forgetStockOut(_ key: LevelKey) {
        guard var empty = stockOuts.peek(key.item), empty.contains(key.location) else { return }
        empty.remove(key.location)
        stockOuts.write(empty, for: key.item, batch: 0)
    }

    private func neverStocked(
        _ item: ItemKey,
        besides known: StockOuts
    ) throws(DatabaseError) -> StockOuts {
        var empty = known
        for location in online { empty.insert(location.key) }
        for key in try reader.levelKeys(ofItem: item) + newLevels[item, default: []]
        where !known.contains(key.location) {
            empty.remove(key.location)
        }
        return empty
    }
}

/// A bit set of locations that are known to have no units of an item available.
///
/// To stay small, it covers only the first few thousand locations.
struct StockOuts {
    /// The number of empty levels after which one index query finds all locations that never stocked the item.
    ///
    /// That query costs about as much as a few more reads.
    static let missesBeforeIndex = 4
    private static let wordsMax = 64

    var misses = 0
    private var words: [UInt64] = []

    func contains(_ location: LocationKey) -> Bool {
        let (word, bit) = Self.bitPosition(location)
        return word < words.count && words[word] & bit != 0
    }

    mutating func insert(_ location: LocationKey) {
        let (word, bit) = Self.bitPosition(location)
        guard word < Self.wordsMax else { return }
        while words.count <= word { words.append(0) }
        words[word] |= bit
    }

    mutating func remove(_ location: LocationKey) {
        let (word, bit) = Self.bitPosition(location)
        if word < words.count { words[word] &= ~bit }
    }

    private static func bitPosition(_ location: LocationKey) -> (word: Int, bit: UInt64) {
        (Int(location.rawValue / 64), 1 << (location.rawValue % 64))
    }
}
