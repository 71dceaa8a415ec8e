package import Ledger

/// Hashes the ids of requests, reservations, sales and other documents to 63 bits for the identity index.
///
/// The hash has no seed, because it is stored on disk. A lookup always compares the id with the one in the journal row,
/// so a collision only costs an extra read.
package struct IdentityHasher: Sendable {
    /// The mask of the hash bits in use; it excludes the top bit, so a hash is never negative as a signed integer.
    private let mask: UInt64

    /// The lowest bit of a hash, which is set for a document, whose entry lasts while its row is in the database.
    ///
    /// It is clear for request ids, whose entries last until their volume is dropped.
    package static let permanent: UInt64 = 1

    /// Creates a hasher that uses the top `bits` of the 63 bits; tests use fewer to force collisions.
    init(bits: Int) {
        precondition((1...63).contains(bits), "a hash has 1 to 63 bits")
        let all = UInt64.max >> 1
        mask = all & ~(all >> UInt64(bits)) & ~Self.permanent
    }

    package func hash(_ id: RequestID) -> UInt64 {
        hash(id, domain: 0x9E37_79B9_7F4A_7C15)
    }

    package func hash(_ id: ReservationID) -> UInt64 {
        hash(id, domain: 0xC2B2_AE3D_27D4_EB4F) | Self.permanent
    }

    package func hash(_ id: SaleID) -> UInt64 {
        hash(id, domain: 0x1656_67B1_9E37_79F9) | Self.permanent
    }

    package func hash(_ id: TransferID) -> UInt64 {
        hash(id, domain: 0x85EB_CA77_C2B2_AE63) | Self.permanent
    }

    package func hash(_ document: Reference) -> UInt64 {
        hash(document, domain: 0x27D4_EB2F_1656_67C5) | Self.permanent
    }

    private func hash(_ id: some ClientIdentifier, domain: UInt64) -> UInt64 {
        guard let uuid = id.uuid else { return hash(id.text, domain: domain) }
        var state = Self.fold(domain ^ uuid.high, domain)
        state = Self.fold(state ^ uuid.low, state)
        return Self.fold(state, 0xD6E8_FEB8_6659_FD93) & mask
    }

    /// Hashes text by mixing in eight bytes at a time with one wide multiplication.
    private func hash(_ text: String, domain: UInt64) -> UInt64 {
        var text = text
        let state = text.withUTF8 { units in
            let bytes = UnsafeRawBufferPointer(units)
            var state = domain
            var offset = 0
            while bytes.count - offset >= 8 {
                let word = bytes.loadUnaligned(fromByteOffset: offset, as: UInt64.self)
                state = Self.fold(state ^ UInt64(littleEndian: word), state)
                offset += 8
            }
            var tail = UInt64(bytes.count)
            while offset < bytes.count {
                tail = tail << 8 | UInt64(bytes[offset])
                offset += 1
            }
            return Self.fold(state ^ tail, state)
        }
        return Self.fold(state, 0xD6E8_FEB8_6659_FD93) & mask
    }

    private static func fold(_ left: UInt64, _ right: UInt64) -> UInt64 {
        let product = left.multipliedFullWidth(by: 0x9FB2_1C65_1E98_DF25)
        // Adding the rotated state preserves earlier input even when the product is zero.
        return (product.high ^ product.low) &+ (right << 23 | right >> 41)
    }
}

/// An entry of the identity index, which maps an identifier's hash to a journal row.
package struct IdentityEntry: IndexEntry, Comparable {
    package var hash: UInt64
    /// The sequence number of the journal row that answered the request or created the document.
    package var sequence: UInt64

    package var key: UInt64 { hash }

    package var isRequest: Bool { hash & IdentityHasher.permanent == 0 }

    /// Whether the entry belongs to a request in a row up to `forgotten`.
    @inline(__always)
    package func isForgotten(through forgotten: UInt64) -> Bool {
        isRequest && sequence <= forgotten
    }

    package static func < (left: Self, right: Self) -> Bool {
        (left.hash, left.sequence) < (right.hash, right.sequence)
    }
}
