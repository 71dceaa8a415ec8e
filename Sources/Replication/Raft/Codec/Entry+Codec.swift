public import Bytes

/// The encoding of a single entry: kind (1), term (8), index (8), payload length (4), payload.
extension Entry {
    public func encode(into bytes: inout [UInt8]) {
        bytes.append(kind.rawValue)
        bytes.appendCounter(term)
        bytes.appendCounter(index)
        bytes.appendPayload(payload)
    }

    /// Decodes an entry at the cursor, and advances the cursor past it.
    ///
    /// An unknown entry kind is preserved. Throws `CodecError` for any input that `encode(into:)` would not write, or
    /// that exceeds `limits`.
    public init(
        decoding bytes: RawSpan,
        at cursor: inout ByteCursor,
        limits: CodecLimits = CodecLimits()
    ) throws(CodecError) {
        let kind = EntryKind(rawValue: try cursor.byte(bytes))
        let term: Term = try cursor.readCounter(from: bytes)
        let index: LogIndex = try cursor.readCounter(from: bytes)
        self.init(
            term: term,
            index: index,
            kind: kind,
            payload: try cursor.readPayload(from: bytes, limits: limits)
        )
    }
}
