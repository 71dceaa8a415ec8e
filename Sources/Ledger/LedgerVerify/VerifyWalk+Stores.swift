import Ledger
import LedgerDatabase
import SQLiteSupport

/// Walks the store records, and checks conflicts against their stock levels.
extension VerifyWalk {
    func visitStoreRecords(_ visitor: inout some VerifyVisitor) throws(DatabaseError) {
        beginPhase()
        let statement = try StoreRecordColumns.selectAll(connection)
        while try statement.step() {
            try step("store records", of: 0)
            var name = "an unknown key"
            do throws(DatabaseError) {
                let key = try StoreRecordColumns.key(statement)
                name = describe(key)
                let record = try StoreRecordColumns.record(statement, 4, key)
                if case .conflict(let conflict) = record {
                    try check(conflict, key, name, &visitor)
                }
                let names = names(of: key, &visitor)
                visitor.visit(record, key: key, names: names, name: name)
            } catch {
                try reportDamage(error, "the store record for \(name)", &visitor)
            }
        }
    }

    /// Checks that a level that is oversold or has negative stock has the matching open conflict.
    func checkConflicts(
        of level: StockLevel,
        _ key: LevelKey,
        _ visitor: inout some VerifyVisitor
    ) throws(DatabaseError) {
        if level.shortfall > 0, try !isThere(.oversold(key)) {
            visitor.fault(
                4,
                "\(describe(key)): oversold by \(level.shortfall) units, but no conflict is open"
            )
        }
        if level.onHand < 0, try !isThere(.negativeOnHand(key)) {
            visitor.fault(
                4,
                "\(describe(key)): on hand is \(level.onHand), but no conflict is open"
            )
        }
    }

    /// Checks that the quantity of an oversold or negative-stock conflict matches its level.
    private func check(
        _ conflict: Conflict,
        _ key: StoreRecordKey,
        _ name: String,
        _ visitor: inout some VerifyVisitor
    ) throws(DatabaseError) {
        let level = LevelKey(rawValue: key.place)
        switch key.kind {
        case .oversold:
            let shortfall = try self.level(level)?.shortfall ?? 0
            guard shortfall != conflict.quantity else { return }
            visitor.fault(
                4,
                "\(name): oversold by \(shortfall) units, but its conflict says \(conflict.quantity)"
            )
        case .negativeOnHand:
            let onHand = try self.level(level)?.onHand ?? 0
            guard max(0, -onHand) != conflict.quantity else { return }
            visitor.fault(
                4,
                "\(name): on hand is \(onHand), but its conflict says that \(conflict.quantity) are missing"
            )
        default: return
        }
    }

    private func isThere(_ key: StoreRecordKey) throws(DatabaseError) -> Bool {
        do throws(DatabaseError) {
            return try rows.storeRecord(key) != nil
        } catch {
            // The walk of the store records reports this damaged record.
            guard error.code == .corrupt, error.sqliteCode == 0 else { throw error }
            return true
        }
    }

    private func describe(_ key: StoreRecordKey) -> String {
        if key.kind == .access { return "a list of grants" }
        if key.kind == .costTotals { return "the totals of costs" }
        if key.kind == .lastCosted { return "the last cost of item \(key.place)" }
        if key.kind == .retention { return "the retention setting" }
        if key.kind == .orderPolicy { return "the order policy" }
        if key.kind == .settings { return "the settings" }
        if key.kind == .lastErasure { return "the position of the last erasure" }
        if key.kind.isOfPurchasing { return "\(key.kind) \(key.place)" }
        if key.kind.isOfLevel { return describe(LevelKey(rawValue: key.place)) }
        let id = try? rows.location(key.location)?.id.text
        return id ?? "location \(key.location.rawValue)"
    }

    /// Returns the hash of the SKU and location of the record's level, or 0 if the record has no valid level.
    private func names(
        of key: StoreRecordKey,
        _ visitor: inout some VerifyVisitor
    ) -> UInt64 {
        if [.access, .retention, .orderPolicy, .settings, .lastErasure].contains(key.kind) {
            return 0
        }
        if key.kind.isOfPurchasing { return 0 }
        if key.kind == .costTotals || key.kind == .lastCosted { return 0 }
        let location = Int(key.location.rawValue)
        guard locationHashes.indices.contains(location), location > 0 else {
            visitor.fault(10, "the store record \(key) refers to an unknown location")
            return 0
        }
        // A count's record with a sequence names its item by a hash, because the catalogue may lack the item.
        guard key.kind.isOfLevel, key.kind != .lastCount || key.sequence == 0 else { return 0 }
        let item = Int(truncatingIfNeeded: key.place & 0xFFFF_FFFF)
        guard skuHashes.indices.contains(item), item > 0 else {
            visitor.fault(10, "the store record \(key) refers to an unknown item")
            return 0
        }
        return Self.names(skuHashes[item], locationHashes[location])
    }
}

extension StoreRecordKey.Kind {
    /// Whether the `place` of keys of this kind is a level's key.
    fileprivate var isOfLevel: Bool {
        switch self {
        case .levelValue, .transitValue, .costSources, .deliveredUnits: true
        case .costTotals, .lastCosted, .orderCosts: false
        case .allotment, .oversold, .negativeOnHand, .editConflict, .lastCount, .levelOrders: true
        case .agent, .closedEpoch, .fact, .factConflict, .fork, .quarantined, .access, .retention,
            .orderPolicy, .settings, .lastErasure, .purchasingCounter, .purchasingName, .supplier,
            .supplierItems, .purchaseOrder, .openPurchaseOrder, .expectedDeliveries, .invoice,
            .reorderLimits:
            false
        }
    }
}
