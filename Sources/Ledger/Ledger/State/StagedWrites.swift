/// The ordered writes of a ``StagedState``, with an index of the last write to each level.
///
/// The type is not generic, so that a batch with 100,000 levels needs no runtime type lookups.
struct StagedWrites {
    /// One buffered write; the large cases are indirect so that they don't inflate the size of every element.
    enum Write {
        case level(StockLevel, LevelKey)
        case newSale(SaleID)
        indirect case header(LedgerHeader)
        indirect case item(Item, ItemKey)
        indirect case location(Location, LocationKey)
        indirect case offer(Offer, LevelKey)
        indirect case reservation(Reservation, previous: Reservation?)
        indirect case newRecipient(Recipient, ReservationID)
        indirect case adoptedRecipient(Recipient, ReservationID)
        indirect case closedRecipient(ReservationID, LogTime?)
        indirect case erasedRecipient(ReservationID)
        indirect case sale(Sale)
        indirect case transfer(Transfer)
        indirect case storeRecord(StoreRecord?, StoreRecordKey)
        indirect case row(JournalRow)
    }

    private struct LastWrite {
        let key: LevelKey
        var index: Int
    }

    private(set) var all: [Write] = []
    private var levels: [LastWrite] = []
    private var table = SlotTable<LevelKey>()

    var levelKeys: [LevelKey] { levels.map { $0.key } }

    mutating func append(_ write: Write) {
        if case .level(_, let key) = write {
            if let slot = slot(of: key) {
                levels[slot].index = all.count
            } else {
                levels.append(LastWrite(key: key, index: all.count))
            }
        }
        all.append(write)
    }

    mutating func level(_ key: LevelKey) -> StockLevel? {
        slot(of: key).flatMap { level(levels[$0]) }
    }

    func holdsStock(besides ignored: Set<LevelKey>, where matches: (LevelKey) -> Bool) -> Bool {
        levels.contains {
            matches($0.key) && !ignored.contains($0.key) && level($0)?.holdsStock == true
        }
    }

    func hasLevels(item: ItemKey) -> Bool { levels.contains { $0.key.item == item } }

    private mutating func slot(of key: LevelKey) -> Int? {
        table.slot(of: key, in: levels) { $0.key }
    }

    private func level(_ last: LastWrite) -> StockLevel? {
        if case .level(let level, _) = all[last.index] { level } else { nil }
    }
}
