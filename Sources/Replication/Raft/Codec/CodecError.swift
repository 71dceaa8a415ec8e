/// The reason why bytes could not be decoded; malformed input throws this error and never traps.
public enum CodecError: Error, Hashable, Sendable {
    /// The input ends in the middle of a value.
    case truncated(at: Int)
    /// The input has extra bytes after the value.
    case trailingBytes(at: Int)
    /// This release does not support the encoding's version.
    case unknownVersion(UInt8)
    /// A message of an unknown kind.
    case unknownMessage(UInt8)
    /// A Boolean field is neither 0 nor 1.
    case badFlag(UInt8)
    /// A node name is not a valid `NodeID`.
    case badNodeID(at: Int)
    /// The configuration is invalid: for example, its members are unsorted, repeated, or in two lists at once.
    case badConfiguration(at: Int)
    /// A term or an index is larger than any real log reaches, so adding to it could overflow.
    case numberTooLarge(UInt64)
    /// More bytes, entries or members than allowed.
    case limitExceeded(CodecLimit, found: Int)
}

/// The limits that a decoder checks before it allocates.
public enum CodecLimit: Hashable, Sendable {
    /// The limit `CodecLimits.payloadBytesMax`.
    case payloadBytes
    /// The limit `CodecLimits.appendEntriesMax`.
    case appendEntries
    /// The limit `CodecLimits.membersMax`.
    case members
}

/// The maximum sizes that a decoder accepts, whatever lengths the input declares.
public struct CodecLimits: Hashable, Sendable {
    /// The maximum size of one entry's payload, in bytes.
    public var payloadBytesMax = 16 << 20
    public var appendEntriesMax = 65_536
    /// The maximum number of nodes in each list of a configuration.
    public var membersMax = 64
    /// The maximum number of retired node names in a configuration.
    public var retiredMax = 4096

    public init() {}
}
