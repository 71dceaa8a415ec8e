package import NIOCore

/// A strong ETag (RFC 9110, 8.8.3), computed as a hash of the response body.
///
/// Bodies contain no staleness bounds or node positions, so the same data has the same tag on every node, whatever else
/// has changed in the ledger. The exception is an availability's `knownThrough`, which advances with the stores'
/// heartbeats.
package struct EntityTag: Equatable, Sendable {
    let digest: UInt64

    /// Computes the tag of a body.
    ///
    /// The hash mixes in 8 bytes at a time with a 128-bit multiplication. It isn't cryptographic, because an attacker
    /// gains nothing from a collision between their own responses.
    package init(of body: ByteBuffer) {
        var state = UInt64(body.readableBytes) ^ 0x9E37_79B9_7F4A_7C15
        body.withUnsafeReadableBytes { bytes in
            var offset = 0
            while offset + 8 <= bytes.count {
                let word = bytes.loadUnaligned(fromByteOffset: offset, as: UInt64.self)
                state = Self.mix(state, UInt64(littleEndian: word))
                offset += 8
            }
            var tail: UInt64 = 0
            while offset < bytes.count {
                tail = tail << 8 | UInt64(bytes[offset])
                offset += 1
            }
            state = Self.mix(state, tail)
        }
        digest = Self.mix(state, 0xD6E8_FEB8_6659_FD93)
    }

    private static func mix(_ state: UInt64, _ word: UInt64) -> UInt64 {
        let product = (state ^ word ^ 0xA076_1D64_78BD_642F)
            .multipliedFullWidth(by: 0xE703_7ED1_A0B4_28DB)
        return product.high ^ product.low ^ (state << 23 | state >> 41)
    }

    /// The tag as it appears in the header, including the quotes.
    package var text: String { text(isCompressed: false) }

    /// Returns the header value; the gzip form is a different representation, and so has its own tag.
    package func text(isCompressed: Bool) -> String {
        var buffer = ByteBuffer()
        write(into: &buffer, isCompressed: isCompressed)
        return String(buffer: buffer)
    }

    /// Writes ``text(isCompressed:)``.
    package func write(into buffer: inout ByteBuffer, isCompressed: Bool) {
        buffer.writeHex("\"", digest)
        buffer.writeLiteral(isCompressed ? "-gzip\"" : "\"")
    }

    /// The representation that a client has cached.
    package enum Match: Equatable {
        case plain
        case compressed
        /// The wildcard `*`, which matches any representation.
        case any
    }

    /// Returns whether an `If-None-Match` list has this body's plain tag, its gzip tag or `*`; nil if none.
    ///
    /// A `W/` prefix is ignored (RFC 9110, 13.1.2). The plain and gzip bodies have the same content, so either
    /// tag matches, and the response repeats the client's tag.
    package func match(ifNoneMatch field: String) -> Match? {
        let plain = text(isCompressed: false)
        let compressed = text(isCompressed: true)
        for part in field.split(separator: ",") {
            let trimmed = part.drop { $0 == " " || $0 == "\t" }
                .reversed().drop { $0 == " " || $0 == "\t" }.reversed()
            let whole = String(trimmed)
            let tag = whole.hasPrefix("W/") ? String(whole.dropFirst(2)) : whole
            if whole == "*" { return .any }
            if tag == plain { return .plain }
            if tag == compressed { return .compressed }
        }
        return nil
    }
}
