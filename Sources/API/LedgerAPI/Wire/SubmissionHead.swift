import Bytes
package import Ledger

/// Whose facts a `SubmitFactsRequest` brings, found without reading them: that is all it takes to wait for a turn.
package enum SubmissionHead {
    /// Nil when it brings none, or the message is unusual.
    package static func storeWithFacts(in bytes: RawSpan) -> LocationID? {
        try? read(bytes)
    }

    private static func read(_ bytes: RawSpan) throws(UnusualMessage) -> LocationID? {
        var store: LocationID?
        var hasFacts = false
        var cursor = ProtobufCursor(0..<bytes.byteCount)
        while let key = try cursor.key(bytes) {
            switch key {
            case FieldKey.block(3): try setOnce(&store, cursor.identifier(bytes))
            case FieldKey.block(7):
                _ = try cursor.block(bytes)
                hasFacts = true
            case FieldKey.block(key >> 3): _ = try cursor.block(bytes)
            case FieldKey.number(key >> 3): _ = try cursor.varint(bytes)
            default: throw UnusualMessage()
            }
        }
        return hasFacts ? store : nil
    }
}
