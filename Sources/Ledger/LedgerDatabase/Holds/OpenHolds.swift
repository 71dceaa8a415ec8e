import Ledger
import SQLiteSupport

/// The reservations that hold stock (HELD and CONFIRMED): their order of expiry, and how many each
/// owner has.
///
/// All of them are in memory, in 16 bytes each; on disk they are packed by chunks, so that
/// a start finds them without reading the reservations.
struct OpenHolds {
    private var tree = HoldTree()
    private(set) var owners = HoldOwners()

    /// The next hold to expire.
    var firstExpiry: Expiry? { tree.first.time == HoldChunk.never ? nil : tree.first }

    /// Of the reservation that a row of the journal has created; nil unless it is open.
    func state(of key: UInt64) -> Reservation.State? {
        tree.hold(key).map { $0.expireTime == HoldChunk.never ? .confirmed : .held }
    }

    mutating func count(of owner: Owner) -> Int { owners.count(of: owner) }

    /// Follows a reservation's change; `key` is the sequence of the row that created it.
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

    /// The chunks that changed since the last time, packed, in order; an empty one has no bytes.
    mutating func takeChanges() -> [WriteBatch.HoldRow] {
        var rows: [WriteBatch.HoldRow] = []
        tree.takeChanges { [owners] number, chunk in
            rows.append(WriteBatch.HoldRow(chunk: number, bytes: chunk.pack(owners)))
        }
        return rows
    }

    /// Puts a chunk as it was read at start.
    mutating func load(chunk number: UInt64, _ bytes: [UInt8]) throws(DatabaseError) {
        for packed in try HoldChunk.unpack(bytes) {
            let hold = HoldChunk.Hold(
                slot: packed.slot,
                owner: owners.add(packed.owner),
                expireTime: packed.expireTime
            )
            tree.set(hold, for: HoldChunk.key(chunk: number, slot: hold.slot), isChange: false)
        }
    }
}
