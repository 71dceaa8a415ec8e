package import Ledger

/// What a backup is of.
package struct BackupDescription: Sendable {
    /// Everything up to it is in there.
    package var position: Position
    /// Of the ledger, as nodes tell it of that position.
    package var digest: LedgerDigest
    package var byteCount: UInt64
    /// CRC-32C of all bytes.
    package var checksum: UInt32

    package init(position: Position, digest: LedgerDigest, byteCount: UInt64, checksum: UInt32) {
        self.position = position
        self.digest = digest
        self.byteCount = byteCount
        self.checksum = checksum
    }
}

/// What a node tells whoever takes a backup out of it.
package enum BackupEvent: Sendable {
    case begun(BackupDescription)
    /// The next bytes of the database.
    case chunk([UInt8], isLast: Bool)
    /// There is no backup, or no more of it; the last event.
    case failed(QueryFailure)
}

/// A backup in progress, which its receiver paces.
package protocol BackupRun: AnyObject, Sendable {
    /// Requests one more chunk.
    func next()
    func cancel()
}
