package import Ledger

/// All changes between two log positions, which the writer's thread commits atomically.
package struct WriteBatch: Sendable {
    /// The batch's number, counted from 1 since the database was opened.
    package let number: UInt64
    /// The header that the database has once the batch is committed.
    package let header: DatabaseHeader

    let journal: JournalArena
    let items: [ItemRow]
    let locations: [LocationRow]
    /// The level changes to append to `level_pending`, numbered from `firstLevelNumber`.
    let levels: [LevelRow]
    let firstLevelNumber: UInt64
    /// The levels that may have no row in the `level` table yet, and so are written there at once.
    let newLevels: [LevelRow]
    /// The levels whose rows in the `level` table this batch brings up to date.
    let settledLevels: [LevelRow]
    /// The last row of `level_pending` that can be deleted once this batch is written.
    let settledLevelNumber: UInt64
    let reservations: [ReservationRow]
    let documents: [DocumentRow]
    let offers: [OfferRow]
    let storeRecords: [StoreRecordRow]
    let holds: [HoldRow]
    let orders: [OrderChange]
    let orderNumbers: [Reference: [OrderNumbers.Entry]]
    /// The last journal row from before feature version 9, if this batch has the first entry of that version.
    let lastOldRow: UInt64?
    let identities: [IdentityEntry]
    /// The journal index entries of the batch's rows, in addition to those derived from `identities`.
    let indexEntries: [JournalIndexEntry]
    /// The number of the `identity_pending` row that stores `identities`.
    let pendingRow: UInt64
    let merge: PendingIdentities.Slice?

    struct ItemRow: Sendable {
        var key: ItemKey
        var item: Item
    }

    struct LocationRow: Sendable {
        var key: LocationKey
        var location: Location
    }

    struct LevelRow: Sendable {
        var key: LevelKey
        var level: StockLevel
    }

    struct ReservationRow: Sendable {
        var key: UInt64
        var state: Reservation.State
        var source: ReservationSource
    }

    /// A row of the `document` table, which points to the journal row with a sale's or transfer's newest state.
    struct DocumentRow: Sendable {
        var key: UInt64
        var carrier: UInt64
    }

    struct OfferRow: Sendable {
        var key: LevelKey
        var offer: Offer
    }

    struct StoreRecordRow: Sendable {
        var key: StoreRecordKey
        /// The new record, or nil to delete it.
        var record: StoreRecord?
    }

    struct HoldRow: Sendable {
        var chunk: UInt64
        /// The packed chunk, which is empty if none of its holds is still open.
        var bytes: [UInt8]
    }

    /// The position of the last log entry whose effects the batch includes.
    package var position: Position { header.ledger.position }
}

/// The size of one write batch, or of a backlog of them.
package struct WriteBatchSize: Equatable, Sendable {
    /// The number of journal rows.
    package var entries = 0
    /// The number of changed rows in tables other than the journal.
    package var rows = 0
    /// The approximate size in bytes.
    package var bytes = 0

    package init() {}

    static func += (left: inout Self, right: Self) {
        left.entries += right.entries
        left.rows += right.rows
        left.bytes += right.bytes
    }

    static func -= (left: inout Self, right: Self) {
        left.entries -= right.entries
        left.rows -= right.rows
        left.bytes -= right.bytes
    }
}
