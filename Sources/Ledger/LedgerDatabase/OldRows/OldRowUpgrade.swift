import Ledger
import SQLiteSupport

/// Moves the recipients of ``OldRows`` into their own table, and lists the receipt numbers of those rows.
///
/// Each node does this once, in the background, after the cluster has adopted feature version 9:
///
/// 1. The `journal` table is read and redacted, a batch of rows in each transaction.
/// 2. If it had recipients, or if rows were ever archived, the database is compacted.
/// 3. Each volume is read. One that has recipients is rewritten under its ``SealedVolume/redacted`` name.
///
/// Every step can be repeated, and its progress is in the database. So after a crash, the upgrade continues with the
/// batch or the volume that it had reached.
struct OldRowUpgrade {
    let reader: DatabaseReader
    /// Has the writer perform a task, and waits for the result.
    let perform: (TransactionWriter.MaintenanceTask) throws(DatabaseError) -> Void
    /// Yields to other work after a step, and throws if the upgrade must stop.
    var pause: () throws(DatabaseError) -> Void = {}
    /// Waits until this node may compact a database of this many bytes.
    var waitForTurn: (Int) throws(DatabaseError) -> Void = { _ in }

    private var archive: VolumeArchive { reader.archive }

    /// Does all remaining work, except for volumes that are missing.
    func run() throws(DatabaseError) {
        guard try reader.rows.oldRows() != nil else { return try announceUnreadVolumes() }
        while try reader.rows.oldRows()?.isJournalRead == false {
            try perform(.redactOldRows)
            try pause()
        }
        if try reader.rows.oldRows()?.needsCompaction == true {
            try waitForTurn(try reader.connection.databaseBytes())
            try perform(.compact)
        }
        for (sealed, isRead) in try presentVolumes() where !isRead { try read(sealed.volume) }
        try announceUnreadVolumes()
        for (sealed, isRead) in try presentVolumes() where isRead { try rewrite(sealed) }
    }

    private func announceUnreadVolumes() throws(DatabaseError) {
        guard try reader.rows.volumes?.last() != nil else { return }
        try archive.setHasUnreadVolumes(try !reader.unreadVolumes().isEmpty)
    }

    private func presentVolumes() throws(DatabaseError) -> [(sealed: SealedVolume, isRead: Bool)] {
        let volumes = try reader.oldVolumes()
        guard !volumes.isEmpty else { return [] }
        let names = try archive.names()
        return volumes.filter { $0.sealed.isPresent(among: names) }
    }

    private func read(_ volume: Volume) throws(DatabaseError) {
        // The file stays open after the transaction, so a slow archive doesn't hold up the write-ahead log.
        let file = try reader.snapshot { (reader) throws(DatabaseError) in
            try reader.volume(with: volume.rows.lowerBound)
        }
        var hasRecipients = false
        var wanted: [JournalRow] = []
        for sequence in volume.rows {
            let row = try file.row(sequence)
            let hasRecipient = !row.ordersWithRecipient.isEmpty
            hasRecipients = hasRecipients || hasRecipient
            if hasRecipient || row.receipt != nil { wanted.append(row) }
            guard
                sequence.isMultiple(of: reader.limits.cutRows) || sequence == volume.rows.upperBound
            else { continue }
            if !wanted.isEmpty { try perform(.adoptOldRows(wanted)) }
            wanted = []
            try pause()
        }
        try perform(hasRecipients ? .markOldVolumeRead(volume) : .finishOldVolume(volume))
    }

    /// Replaces a volume by its redacted version; readers find either file, so the record may change last.
    private func rewrite(_ sealed: SealedVolume) throws(DatabaseError) {
        let (old, new) = (sealed.volume, sealed.redacted)
        if old != new {
            try archive.requireAllNodesHaveRead()
            if !archive.isSound(new) {
                let draft = try VolumeDraft(on: archive)
                try VolumeFile(old, at: archive.path(old), by: archive.reading)
                    .copyRedacted(to: draft, pause: pause)
                try draft.finish(as: new)
                try draft.publish(as: new)
            }
            try archive.removeDurably(old)
        }
        try perform(.finishOldVolume(new))
    }
}
