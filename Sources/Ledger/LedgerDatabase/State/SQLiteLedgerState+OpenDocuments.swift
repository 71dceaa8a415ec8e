package import Ledger
package import SQLiteSupport

/// Finds the open transfers and purchase orders.
///
/// Every write updates `knownDocuments`, so SQLite is searched only once, for the documents from before the start.
extension SQLiteLedgerState {
    package mutating func openDocuments() throws(DatabaseError) -> OpenDocuments {
        guard !hasStoredDocuments else { return knownDocuments }
        let orders = try reader.connection.prepare(
            "SELECT place FROM store_record WHERE kind = \(StoreRecordKey.Kind.openPurchaseOrder.rawValue)"
        )
        while try orders.step() {
            knownDocuments.purchaseOrders.insert(UInt32(truncatingIfNeeded: orders.integer(0)))
        }
        let created = try reader.connection.prepare(
            "SELECT sequence FROM journal WHERE kind = \(Schema.transferKind)"
        )
        while try created.step() {
            let key = created.unsigned(0)
            let newest = try reader.journalRow(reader.documentCarrier(key) ?? key)?.transfer
            // A closed transfer's id may have been reused, so it must not remove the id.
            if let newest, newest.isOpen { knownDocuments.note(newest) }
        }
        hasStoredDocuments = true
        return knownDocuments
    }
}
