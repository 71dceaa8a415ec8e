package import Ledger

/// The position, digest, size and checksum of a backup.
package struct BackupDescription: Sendable {
    /// The position of the last entry that the backup includes.
    package var position: Position
    /// The ledger's digest, equal to the one that any node computes at that position.
    package var digest: LedgerDigest
    package var byteCount: UInt64
    /// The CRC-32C of the whole file.
    package var checksum: UInt32

    package init(position: Position, digest: LedgerDigest, byteCount: UInt64, checksum: UInt32) {
        self.position = position
        self.digest = digest
        self.byteCount = byteCount
        self.checksum = checksum
    }
}

/// An event that a node sends to the receiver of a backup.
package enum BackupEvent: Sendable {
    case begun(BackupDescription)
    /// The next chunk of the database file.
    case chunk([UInt8], isLast: Bool)
    /// The backup couldn't start or was aborted; no further events follow.
    case failed(QueryFailure)
}

/// A backup in progress, whose receiver controls the pace by requesting each chunk.
package protocol BackupRun: AnyObject, Sendable {
    /// Requests one more chunk.
    func next()
    func cancel()
}
