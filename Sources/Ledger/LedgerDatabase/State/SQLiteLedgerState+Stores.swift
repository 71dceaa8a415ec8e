package import Ledger
package import SQLiteSupport

/// What is kept for store agents.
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
        open.storeRecordBytes += record?.payloadBytes ?? 0
        let batch = open.number
        if case .first = withCache(of: key, { $0.write(record, for: key, batch: batch) }) {
            open.storeRecords.append(key)
        }
    }

    /// Uses it where it lies: a getter and a setter would copy all its rows.
    private mutating func withCache<Value>(
        of key: StoreRecordKey,
        _ use: (inout RowCache<StoreRecordKey, StoreRecord?>) -> Value
    ) -> Value {
        key.kind == .fact ? use(&factLinks) : use(&storeRecords)
    }
}

extension StoreRecord {
    /// What it takes beyond what any record does.
    fileprivate var payloadBytes: Int {
        guard case .quarantined(let aside) = self, case .unknown(let unread) = aside.fact.content
        else { return 0 }
        return unread.payload.count
    }
}
