import Ledger
import LedgerDatabase

/// Numbers for the buckets of a level that must equal a sum over open documents.
enum Bucket {
    static let reserved: UInt64 = 1
    static let allotted: UInt64 = 2
    static let incoming: UInt64 = 3
}

extension StockLevel {
    /// Returns a hash of the level's key, version and buckets, for use in a ``BalanceSheet``.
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
    /// The level's buckets and version before the movement; its stock policy is the one after the movement.
    var previousLevel: StockLevel {
        var level = before
        // A damaged row may have the version 0, which must be reported and not trap.
        level.version &-= 1
        return level
    }
}

extension JournalRow {

    /// Returns the hashes under which the identity index must list this row, omitting forgotten request ids.
    func identities(_ hasher: IdentityHasher, forgotten: UInt64) -> [UInt64] {
        var hashes: [UInt64] = []
        if case .request(let id, digest: _, actor: _, outcome: _) = cause, sequence > forgotten {
            hashes.append(hasher.hash(id))
        }
        if makesDocument, let name = carried?.name { hashes.append(hasher.hash(name)) }
        return hashes
    }
}

/// Checks each level's safety stock and backorder limit against the journal.
///
/// It tracks only levels that have such settings, up to `levelsMax` of them.
struct LevelSettings {
    static let levelsMax = 1_000_000
    private var rows: [LevelKey: (safetyStock: Quantity, backorderLimit: Quantity)] = [:]
    /// The non-zero settings of the stored levels, which are visited before the journal.
    private var stored: [LevelKey: (safetyStock: Quantity, backorderLimit: Quantity)] = [:]
    /// Whether too many levels have settings to track, in which case none is checked.
    private(set) var isOverfull = false

    mutating func note(_ level: StockLevel, _ key: LevelKey) {
        guard level.safetyStock | level.backorderLimit != 0, !isOverfull else { return }
        stored[key] = (level.safetyStock, level.backorderLimit)
        isOverfull = stored.count > Self.levelsMax
    }

    /// Records a level's settings as of the cut, the last archived journal row.
    mutating func open(_ level: StockLevel, _ key: LevelKey) {
        guard level.safetyStock | level.backorderLimit != 0, !isOverfull else { return }
        rows[key] = (level.safetyStock, level.backorderLimit)
        isOverfull = rows.count > Self.levelsMax
    }

    /// Tracks a movement's settings, and returns a description if they differ from those that were last set.
    mutating func follow(_ movement: Movement, in kind: JournalRow.Kind) -> String? {
        let after = movement.after
        if kind.setsPolicy {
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
        return "the safety stock or backorder limit differs from the one last set"
    }

    /// Returns the levels whose stored settings differ from those that the journal last set.
    func differences() -> [LevelKey] {
        guard !isOverfull else { return [] }
        return Set(rows.keys).union(stored.keys).sorted().filter {
            rows[$0] ?? (0, 0) != stored[$0] ?? (0, 0)
        }
    }
}

extension JournalRow {
    /// Returns the id hash, new version and description of the reservation, transfer or sale that the row changed.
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
        sameBuckets(as: other) && version == other.version
    }

    /// The level's buckets and version as text for a report.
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
