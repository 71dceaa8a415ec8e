import Ledger
import LedgerDatabase

/// Which bucket of a level a promise is in.
enum Bucket {
    static let reserved: UInt64 = 1
    static let allotted: UInt64 = 2
    static let incoming: UInt64 = 3
}

extension StockLevel {
    /// Stands for a level's buckets at its version.
    func token(_ key: LevelKey) -> UInt64 {
        BalanceHash.of(
            key.rawValue,
            version: version,
            onHand,
            reserved,
            allotted,
            unavailable,
            incoming
        )
    }
}

extension Movement {
    /// The level before the movement, but for what promises are bound to.
    var before: StockLevel {
        var before = after
        before.version -= 1
        before.onHand -= onHand
        before.reserved -= reserved
        before.allotted -= allotted
        before.unavailable -= unavailable
        before.incoming -= incoming
        return before
    }
}

extension JournalRow {

    /// The hashes by which the row must be found; those of requests only as long as answers are kept.
    func identities(_ hasher: IdentityHasher, forgotten: UInt64) -> [UInt64] {
        var hashes: [UInt64] = []
        if case .request(let id, digest: _, actor: _, outcome: _) = cause, sequence > forgotten {
            hashes.append(hasher.hash(id))
        }
        if makesDocument, let name = carried?.name { hashes.append(hasher.hash(name)) }
        return hashes
    }
}

/// What promises on each level are bound to, as the rows say: only of levels whose settings were ever
/// changed, and of a bounded number of those.
struct LevelSettings {
    static let levelsMax = 1_000_000
    private var rows: [LevelKey: (safetyStock: Quantity, backorderLimit: Quantity)] = [:]
    /// Of the stored levels, which are seen first.
    private var stored: [LevelKey: (safetyStock: Quantity, backorderLimit: Quantity)] = [:]
    /// There were more than could be followed: nothing is said of any.
    private(set) var isOverfull = false

    mutating func note(_ level: StockLevel, _ key: LevelKey) {
        guard level.safetyStock | level.backorderLimit != 0, !isOverfull else { return }
        stored[key] = (level.safetyStock, level.backorderLimit)
        isOverfull = stored.count > Self.levelsMax
    }

    /// As the rows up to the cut have left it.
    mutating func open(_ level: StockLevel, _ key: LevelKey) {
        guard level.safetyStock | level.backorderLimit != 0, !isOverfull else { return }
        rows[key] = (level.safetyStock, level.backorderLimit)
        isOverfull = rows.count > Self.levelsMax
    }

    /// What is wrong with a movement's settings.
    mutating func follow(_ movement: Movement, in kind: JournalRow.Kind) -> String? {
        let after = movement.after
        if kind == .setStockPolicy {
            guard rows.count < Self.levelsMax else {
                isOverfull = true
                return nil
            }
            rows[movement.key] = (after.safetyStock, after.backorderLimit)
            return nil
        }
        guard !isOverfull, !rows.isEmpty || after.safetyStock | after.backorderLimit != 0
        else { return nil }
        let known = rows[movement.key] ?? (0, 0)
        guard known != (after.safetyStock, after.backorderLimit) else { return nil }
        return "safety stock and backorder limit are not those last set"
    }

    /// Levels whose stored settings are not those that the rows have set last.
    func differences() -> [LevelKey] {
        guard !isOverfull else { return [] }
        return Set(rows.keys).union(stored.keys).sorted().filter {
            rows[$0] ?? (0, 0) != stored[$0] ?? (0, 0)
        }
    }
}

extension JournalRow {
    /// What the row has made a version of: the hash of its name, the version, and words for it.
    func versioned(_ hasher: IdentityHasher) -> (hash: UInt64, version: UInt64, text: String)? {
        if let reservation {
            let text = "reservation \(reservation.id)"
            return (hasher.hash(reservation.id), reservation.version, text)
        }
        if let transfer {
            return (hasher.hash(transfer.id), transfer.version, "transfer \(transfer.id)")
        }
        guard let sale = changedSale else { return nil }
        return (hasher.hash(sale.id), sale.version, "sale \(sale.id)")
    }
}

extension StockLevel {
    /// Whether all buckets and the version are equal.
    func hasSameBuckets(as other: StockLevel) -> Bool {
        onHand == other.onHand && reserved == other.reserved && allotted == other.allotted
            && unavailable == other.unavailable && incoming == other.incoming
            && version == other.version
    }

    /// The buckets for people.
    var buckets: String {
        "on hand \(onHand), reserved \(reserved), allotted \(allotted), "
            + "unavailable \(unavailable), incoming \(incoming) (version \(version))"
    }
}

extension EditedName {
    var hash: UInt64 { BalanceHash.of(SlotHash.of(sku), SlotHash.of(location)) }

    var description: String {
        if sku.isEmpty { return "location \(location)" }
        return location.isEmpty ? "item \(sku)" : "the offer of \(sku) at \(location)"
    }
}
