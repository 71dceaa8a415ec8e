import Bytes
package import Ledger

/// A key by which a ``SlotIndex`` can look up elements.
protocol SlotKey: Equatable {
    /// The key's hash, which is stable only within this process; its lower 32 bits must be evenly distributed.
    var slotHash: UInt64 { get }
}

/// Fast hash functions for the keys of a ``SlotIndex``.
package enum SlotHash {
    /// A random seed for hashing strings, so that clients can't choose identifiers that collide.
    private static let seed = UInt64.random(in: .min ... .max)

    /// Hashes a number that the ledger assigned, which needs no secret seed.
    package static func of(_ number: UInt64) -> UInt64 {
        fold(number ^ 0x9E37_79B9_7F4A_7C15)
    }

    /// Hashes an identifier's text, eight bytes at a time.
    package static func of(_ text: String) -> UInt64 {
        let units = text.utf8
        let hash = units.withContiguousStorageIfAvailable { of(UnsafeRawBufferPointer($0)) }
        return hash ?? Array(units).withUnsafeBytes { of($0) }
    }

    private static func of(_ bytes: UnsafeRawBufferPointer) -> UInt64 {
        var state = seed ^ UInt64(bytes.count)
        var offset = 0
        while bytes.count - offset >= 8 {
            state = fold(state ^ bytes.loadUnaligned(fromByteOffset: offset, as: UInt64.self))
            offset += 8
        }
        return fold(state ^ bytes.tail)
    }

    private static func fold(_ word: UInt64) -> UInt64 {
        let product = word.multipliedFullWidth(by: 0xD6E8_FEB8_6659_FD93)
        return product.high ^ product.low
    }
}

extension SKU: SlotKey {
    package var slotHash: UInt64 { SlotHash.of(text) }
}

extension LocationID: SlotKey {
    var slotHash: UInt64 { SlotHash.of(text) }
}

extension Owner: SlotKey {
    var slotHash: UInt64 { SlotHash.of(reference.text) ^ UInt64(kind.rawValue) }
}

extension ItemKey: SlotKey {
    package var slotHash: UInt64 { SlotHash.of(UInt64(rawValue)) }
}

extension LocationKey: SlotKey {
    var slotHash: UInt64 { SlotHash.of(UInt64(rawValue)) }
}

extension LevelKey: SlotKey {
    var slotHash: UInt64 { SlotHash.of(rawValue) }
}

extension StoreRecordKey: SlotKey {
    var slotHash: UInt64 {
        let low = sequence &* 0x9FB2_1C65_1E98_DF25 &+ UInt64(line)
        return SlotHash.of(SlotHash.of(place << 4 ^ UInt64(kind.rawValue)) &+ low)
    }
}

/// Lets a journal sequence number, which is the key of a cached document, be used in a ``SlotIndex``.
extension UInt64: SlotKey {
    var slotHash: UInt64 { SlotHash.of(self) }
}

extension ItemCode: SlotKey {
    var slotHash: UInt64 { SlotHash.of(text) }
}
