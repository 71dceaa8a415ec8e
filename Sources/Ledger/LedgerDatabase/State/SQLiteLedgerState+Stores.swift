package import Ledger
package import SQLiteSupport

/// Reads and writes ``StoreRecord`` rows.
extension SQLiteLedgerState {
    package mutating func storeRecord(
        _ key: StoreRecordKey
    ) throws(DatabaseError) -> StoreRecord? {
        if let record = withCache(of: key, { $0.find(key) }) { return record }
        let record = try reader.storeRecord(key)
        withCache(of: key) { $0.insert(record, for: key) }
        return record
    }

    package mutating func setStoreRecord(_ record: StoreRecord?, key: StoreRecordKey) {
        knownDocuments.note(record)
        open.storeRecordBytes += record?.payloadBytes ?? 0
        let batch = open.number
        if case .first = withCache(of: key, { $0.write(record, for: key, batch: batch) }) {
            open.storeRecords.append(key)
        }
    }

    /// Passes the cache for `key` to `use` in place; a computed property would copy the whole cache.
    private mutating func withCache<Value>(
        of key: StoreRecordKey,
        _ use: (inout RowCache<StoreRecordKey, StoreRecord?>) -> Value
    ) -> Value {
        key.kind == .fact ? use(&factLinks) : use(&storeRecords)
    }
}

extension StoreRecord {
    /// The approximate size of a purchase order's lines or of an unreadable fact's payload, or 0 for any other record.
    fileprivate var payloadBytes: Int {
        if case .purchasing(.order(let order)) = self {
            return order.lines.count * MemoryLayout<PurchaseOrderLine>.stride
        }
        guard case .quarantined(let aside) = self, case .unknown(let unread) = aside.fact.content
        else { return 0 }
        return unread.payload.count
    }
}
