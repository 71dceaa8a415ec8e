package import Ledger
package import SQLiteSupport

/// The current state of a reservation, sale or transfer, with the journal rows that created and last changed it.
package struct NewestDocument {
    package var document: Document
    /// The sequence number of the journal row that created the document.
    package var key: UInt64
    /// The journal row that contains the current state, or nil for a hold that another hold replaced.
    package var carrier: UInt64?
    package var changedAt: LogTime

    package init(document: Document, key: UInt64, carrier: UInt64? = nil, changedAt: LogTime) {
        self.document = document
        self.key = key
        self.carrier = carrier
        self.changedAt = changedAt
    }

    package func isRetired(by horizon: LogTime) -> Bool {
        document.isRetired(changed: changedAt, horizon: horizon)
    }
}

extension RowReader {
    /// Returns the current state of the document that `row` created, or nil if the row created none.
    package func newest(madeBy row: JournalRow) throws(DatabaseError) -> NewestDocument? {
        guard row.makesDocument, let made = row.carried else { return nil }
        let key = row.sequence
        var carrier = key
        if case .reservation = made {
            switch try reservation(key) {
            case nil: break
            case .journal(let sequence): carrier = sequence
            case .body(let replaced):
                return NewestDocument(
                    document: .reservation(replaced),
                    key: key,
                    changedAt: replaced.takenAt
                )
            }
        } else {
            carrier = try documentCarrier(key) ?? key
        }
        guard let last = carrier == key ? row : try journalRow(carrier),
            let document = last.carried,
            document.name == made.name
        else {
            throw DatabaseError(
                .corrupt,
                "journal row \(carrier) doesn't contain \(made.name.text)"
            )
        }
        return NewestDocument(
            document: document,
            key: key,
            carrier: carrier,
            changedAt: last.logTime
        )
    }
}
