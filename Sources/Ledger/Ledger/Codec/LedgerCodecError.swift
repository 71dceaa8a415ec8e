/// The reason why bytes could not be decoded as a ledger value.
///
/// A node never skips a committed entry that it can't decode; it halts. The `unknown…` cases mean that a newer release
/// wrote the bytes, and the other cases mean that the bytes are corrupt.
public enum LedgerCodecError: Error, Equatable, Sendable {
    /// The input ends in the middle of the value.
    case truncated
    /// This many unexpected bytes follow the value.
    case trailingBytes(Int)
    /// The value has a format version that this release doesn't know.
    case unknownVersion(UInt8)
    /// The input has a kind of entry, command or enumeration case that this release doesn't know.
    case unknownKind(UInt8)
    /// The value has a numbered field that this release doesn't know.
    case unknownField(UInt8)
    /// A number is outside the range of its field.
    case outOfRange
    /// The value is not in its shortest encoding, which is the only one allowed.
    case notCanonical
    /// An identifier contains a forbidden byte, or a string is not valid UTF-8.
    case badText
}
