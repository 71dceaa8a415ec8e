import Ledger
import SQLiteSupport

/// Removes the text of recipients from ``OldRows``, once the ``Migration`` has copied it into their own table.
///
/// The digest covers that text until the cluster has feature version 9, so this work can't be done before serving. No
/// reader depends on it. Each node does it once, in the background:
///
/// 1. The `journal` table is redacted, a batch of rows in each transaction.
/// 2. If it had recipients, or if rows were ever archived, the database is compacted.
/// 3. Each volume that has recipients is rewritten under its ``SealedVolume/redacted`` name.
///
/// Every step can be repeated, and its progress is in the database. So after a crash, the work continues with the batch
/// or the volume that it had reached.
struct OldRowRedaction {
    let reader: DatabaseReader
    /// Has the writer perform a task, and waits for the result.
    let perform: (TransactionWriter.MaintenanceTask) throws(DatabaseError) -> Void
    /// Yields to other work after a step, and throws if the work must stop.
    var pause: () throws(DatabaseError) -> Void = {}
    /// Waits until this node may compact a database of this many bytes.
    var waitForTurn: (Int) throws(DatabaseError) -> Void = { _ in }
    /// Whether every member has run the ``Migration``, so that none still needs the volumes in a shared directory.
    var areAllMigrated = true

    private var archive: VolumeArchive { reader.archive }

    /// Does all remaining work, except for volumes that are missing or that the migration hasn't read.
    func run() throws(DatabaseError) {
        guard try reader.rows.oldRows() != nil else { return }
        while try reader.rows.oldRows()?.isJournalRead == false {
            try perform(.redactOldRows)
            try pause()
        }
        if try reader.rows.oldRows()?.needsCompaction == true {
            try waitForTurn(try reader.connection.databaseBytes())
            try perform(.compact)
        }
        let unlisted = try reader.unlistedVolume()?.rows.upperBound ?? 0
        let volumes = try reader.oldVolumes().filter { $0.end.sequence > unlisted }
        let names = volumes.isEmpty ? [] : try archive.names()
        for sealed in volumes.reversed() where sealed.isPresent(among: names) {
            let hasRecipients = try hasRecipients(sealed.volume)
            if hasRecipients { try rewrite(sealed) }
            try perform(.finishOldVolume(hasRecipients ? sealed.redacted : sealed.volume))
        }
    }

    private func hasRecipients(_ volume: Volume) throws(DatabaseError) -> Bool {
        // The file stays open after the transaction, so a slow archive doesn't hold up the write-ahead log.
        let file = try reader.snapshot { (reader) throws(DatabaseError) in
            try reader.volume(with: volume.rows.lowerBound)
        }
        for sequence in volume.rows {
            if try !file.row(sequence).ordersWithRecipient.isEmpty { return true }
            if sequence.isMultiple(of: reader.limits.cutRows) { try pause() }
        }
        return false
    }

    /// Replaces a volume by its redacted version; readers find either file, so the record may change later.
    private func rewrite(_ sealed: SealedVolume) throws(DatabaseError) {
        let (old, new) = (sealed.volume, sealed.redacted)
        guard old != new else { return }
        guard areAllMigrated || archive.isDefaultDirectory else {
            throw DatabaseError(
                .busy,
                """
                the old volumes in \(archive.directory) keep their recipients, because another member may still need \
                to read them: start every member with this release, or remove it from the cluster
                """
            )
        }
        if !archive.isSound(new) {
            let draft = try VolumeDraft(on: archive)
            try VolumeFile(old, at: archive.path(old), by: archive.reading)
                .copyRedacted(to: draft, pause: pause)
            try draft.finish(as: new)
            try draft.publish(as: new)
        }
        try archive.removeDurably(old)
    }
}
