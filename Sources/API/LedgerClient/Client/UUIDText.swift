import Ledger

/// Generates random lower-case UUIDs (version 4), which the ledger stores in 16 bytes.
enum UUIDText {
    static func mint(using random: inout some RandomNumberGenerator) -> String {
        // RFC 9562, section 5.4: four bits hold the version, and two the variant.
        let bits: (UInt64, UInt64) = (random.next(), random.next())
        let high = bits.0 & 0xFFFF_FFFF_FFFF_0FFF | 0x0000_0000_0000_4000
        let low = bits.1 & 0x3FFF_FFFF_FFFF_FFFF | 0x8000_0000_0000_0000
        return PackedUUID(high: high, low: low).text
    }
}
