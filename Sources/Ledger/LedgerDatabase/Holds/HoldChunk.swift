import Bytes
package import Ledger
package import SQLiteSupport

/// One row of the `hold` table: the open reservations that 64 consecutive journal rows created.
///
/// Each reservation is packed into these bytes:
/// ```
/// 1      the index of its creating row among the 64
/// 8      its expiry time, little-endian; all ones for a CONFIRMED reservation, which never expires
/// 1      the owner's kind
/// 1      the length of the owner's reference
/// n      the owner's reference
/// ```
package struct HoldChunk {
    struct Hold {
        var slot: UInt8
        var owner: UInt32
        var expireTime: LogTime
    }

    package static let bits: UInt64 = 6
    package static let never = LogTime(microseconds: .max)

    /// The chunk's holds, sorted by slot.
    private(set) var holds: [Hold] = []

    package static func chunk(of key: UInt64) -> UInt64 { key >> bits }
    static func slot(of key: UInt64) -> UInt8 { UInt8(key & (1 << bits - 1)) }
    static func key(chunk: UInt64, slot: UInt8) -> UInt64 { chunk << bits | UInt64(slot) }

    func hold(at slot: UInt8) -> Hold? {
        position(of: slot).found.map { holds[$0] }
    }

    /// Inserts a hold, replacing any hold in the same slot.
    mutating func put(_ hold: Hold) {
        let position = position(of: hold.slot)
        if let found = position.found {
            holds[found] = hold
        } else if position.insertion == holds.count {
            holds.append(hold)
        } else {
            holds.insert(hold, at: position.insertion)
        }
    }

    mutating func remove(at slot: UInt8) {
        if let found = position(of: slot).found { holds.remove(at: found) }
    }

    /// Finds a slot's index or insertion point, searching from the end because new holds are added there.
    private func position(of slot: UInt8) -> (found: Int?, insertion: Int) {
        var index = holds.count
        while index > 0, holds[index - 1].slot >= slot {
            index -= 1
            if holds[index].slot == slot { return (index, index) }
        }
        return (nil, index)
    }

    func pack(_ owners: HoldOwners) -> [UInt8] {
        var bytes: [UInt8] = []
        bytes.reserveCapacity(holds.count * 48)
        for hold in holds {
            let owner = owners[hold.owner]
            let reference = owner.reference.text
            bytes.append(addingCapacity: Self.headBytes + reference.utf8.count) {
                $0.append(hold.slot)
                $0.append(littleEndian: hold.expireTime.microseconds)
                $0.append(owner.kind.rawValue)
                $0.append(UInt8(reference.utf8.count))
                $0.append(units: reference)
            }
        }
        return bytes
    }

    /// A hold as decoded from the `hold` table, with its full owner.
    package struct Packed {
        /// The sequence number of the journal row that created the hold.
        package var key: UInt64
        package var expireTime: LogTime
        package var owner: Owner
    }

    package static func unpack(chunk: UInt64, _ bytes: [UInt8]) throws(DatabaseError) -> [Packed] {
        var holds: [Packed] = []
        var rest = bytes[...]
        while !rest.isEmpty {
            let head = rest.prefix(headBytes)
            rest = rest.dropFirst(headBytes)
            guard head.count == headBytes, let slot = head.first, slot < 1 << bits,
                let kind = Owner.Kind(rawValue: head[head.startIndex + 9]),
                let length = head.last.map(Int.init), length <= rest.count
            else {
                throw DatabaseError(
                    .corrupt,
                    "a chunk of open holds of \(bytes.count) bytes is damaged"
                )
            }
            let micros = head.dropFirst().prefix(8).reversed().reduce(0 as UInt64) {
                $0 << 8 | UInt64($1)
            }
            let reference = String(decoding: rest.prefix(length), as: UTF8.self)
            rest = rest.dropFirst(length)
            holds.append(
                Packed(
                    key: key(chunk: chunk, slot: slot),
                    expireTime: LogTime(microseconds: micros),
                    owner: Owner(kind: kind, reference: Reference(unchecked: reference))
                )
            )
        }
        return holds
    }

    private static let headBytes = 11
}
