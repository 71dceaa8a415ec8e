import Ledger
import SQLiteSupport

/// Tracks the HELD and CONFIRMED reservations: their order of expiry, and each owner's count.
///
/// All of them are in memory, at 16 bytes each. On disk they are packed into chunks, so that startup can load them
/// without reading the reservations.
struct OpenHolds {
    private var tree = HoldTree()
    private(set) var owners = HoldOwners()

    /// The time and key of the next hold to expire, or nil if no reservation is HELD.
    var firstExpiry: Expiry? { tree.first.time == HoldChunk.never ? nil : tree.first }

    /// Returns the state of the reservation that journal row `key` created, or nil unless that reservation is open.
    func state(of key: UInt64) -> Reservation.State? {
        tree.hold(key).map { $0.expireTime == HoldChunk.never ? .confirmed : .held }
    }

    mutating func count(of owner: Owner) -> Int { owners.count(of: owner) }

    /// Records a reservation's change; `key` is the sequence number of the journal row that created it.
    mutating func update(_ reservation: Reservation, previous: Reservation?, key: UInt64) {
        let owner = previous?.isOpen == true ? tree.hold(key)?.owner : nil
        if reservation.isOpen {
            let hold = HoldChunk.Hold(
                slot: HoldChunk.slot(of: key),
                owner: owner ?? owners.add(reservation.owner),
                expireTime: reservation.state == .held ? reservation.expireTime : HoldChunk.never
            )
            tree.set(hold, for: key)
        } else if let owner {
            owners.remove(owner)
            tree.set(nil, for: key)
        }
    }

    /// Returns the packed chunks that changed since the last call, in order; an emptied chunk has no bytes.
    mutating func takeChanges() -> [WriteBatch.HoldRow] {
        var rows: [WriteBatch.HoldRow] = []
        tree.takeChanges { [owners] number, chunk in
            rows.append(WriteBatch.HoldRow(chunk: number, bytes: chunk.pack(owners)))
        }
        return rows
    }

    /// Loads a chunk from the database at startup, without marking it as changed.
    mutating func load(chunk number: UInt64, _ bytes: [UInt8]) throws(DatabaseError) {
        for packed in try HoldChunk.unpack(chunk: number, bytes) {
            let hold = HoldChunk.Hold(
                slot: HoldChunk.slot(of: packed.key),
                owner: owners.add(packed.owner),
                expireTime: packed.expireTime
            )
            tree.set(hold, for: packed.key, isChange: false)
        }
    }
}
