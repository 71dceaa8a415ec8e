import Ledger
package import SQLiteSupport

/// Seals the oldest journal rows into a volume; those rows never change, so short read transactions are enough.
extension DatabaseReader {
    private static let rowsPerRead = 1_024

    /// Writes the next volume's file if one is due, and returns the volume for the writer to record in the database.
    ///
    /// No file is written if the archive would drop it at once. `pause` is called between steps, and cancels the work
    /// by returning false.
    /// - Precondition: All rows of the previous volume have been cut from the database.
    package func sealVolume(pause: () -> Bool = { true }) throws(DatabaseError) -> SealedVolume? {
        let horizon = try rows.retention().horizon
        guard let (range, end) = try nextVolume(before: horizon) else { return nil }
        var sealer = try VolumeSealer(
            self,
            archive.wants(end.logTime, horizon: horizon) ? try VolumeDraft(on: archive) : nil
        )
        var next = range.lowerBound
        while next <= range.upperBound {
            try snapshot { (reader) throws(DatabaseError) in
                let found = try reader.journal(next...range.upperBound, limit: Self.rowsPerRead)
                guard found.first?.sequence == next, let last = found.last,
                    last.sequence - next == found.count - 1
                else {
                    throw DatabaseError(.corrupt, "journal rows from \(next) onwards are missing")
                }
                for row in found { try sealer.add(row) }
                next = last.sequence + 1
            }
            // Write outside the read transaction, because the archive's disk may be slow.
            try sealer.writeFullBlocks()
            guard pause() else {
                throw DatabaseError(.cancelled, "sealing the volume was cancelled")
            }
        }
        let volume = try sealer.finish(range)
        if sealer.draft == nil { try archive.drop(through: range.upperBound) }
        return SealedVolume(volume: volume, end: end)
    }

    /// Returns the rows of the next volume, if one is due.
    ///
    /// The range depends only on the journal, so every node makes identical volumes.
    private func nextVolume(
        before horizon: LogTime
    ) throws(DatabaseError) -> (ClosedRange<UInt64>, JournalPoint)? {
        try snapshot { (reader) throws(DatabaseError) in
            let first = try rows.cut().sequence + 1
            let last = try reader.header().ledger.journalSequence
            guard first <= last else { return nil }
            let day = try reader.point(of: first).logTime.midnight
            guard day < horizon else { return nil }
            let tomorrow = day.advanced(by: .days(1)).microseconds
            let ofDay = try reader.firstRow(.time, from: tomorrow, through: last) - 1
            let full = try reader.point(of: min(ofDay, first + limits.volumeRows - 1))
            let end = try reader.firstRow(after: full.position, through: last) - 1
            return (first...end, try reader.point(of: end))
        }
    }
}

/// Builds one volume from its journal rows.
private struct VolumeSealer {
    /// The file being written, or nil if only the volume's checksum is needed.
    let draft: VolumeDraft?
    private let limits: DatabaseLimits
    private let extractor: IndexTermExtractor
    private var fates: DocumentFates
    private var checksum: UInt32 = 0
    private var hasRecipients = false
    private var hasRecipientText = false
    private var indexEntries: [JournalIndexEntry] = []
    private var end = JournalPoint()
    private var blocks: [VolumeFormat.Section: (bytes: [UInt8], number: UInt64)] = [:]
    private var full: [(bytes: [UInt8], key: UInt64, end: JournalPoint)] = []

    init(_ reader: DatabaseReader, _ draft: VolumeDraft?) throws(DatabaseError) {
        self.draft = draft
        limits = reader.limits
        extractor = try IndexTermExtractor(reader.hasher, reader.rows)
        fates = try DocumentFates(reader.rows)
    }

    mutating func add(_ row: JournalRow) throws(DatabaseError) {
        let bytes = row.storedBytes
        checksum = CRC.of(bytes, after: checksum)
        end = row.point
        if !row.ordersWithRecipient.isEmpty {
            hasRecipients = true
            hasRecipientText = hasRecipientText || row.hasRecipientText
        }
        guard draft != nil else { return }
        add(bytes, to: .rows)
        for term in try extractor.terms(of: row) {
            indexEntries.append(JournalIndexEntry(term: term, sequence: row.sequence))
        }
        guard case .ends(let document, key: _) = try fates.follow(row) else { return }
        switch document {
        case .reservation: add(document.outcome.storedBytes, to: .reservations)
        case .transfer: add(document.outcome.storedBytes, to: .transfers)
        // Sales need no section of their own, because no query lists them.
        case .sale: break
        }
    }

    mutating func finish(_ rows: ClosedRange<UInt64>) throws(DatabaseError) -> Volume {
        let sealed = SealedVolume(volume: Volume(rows: rows, checksum: checksum), end: end)
        let volume = hasRecipients && !hasRecipientText ? sealed.redacted : sealed.volume
        guard let draft else { return volume }
        for section in [.rows, .reservations, .transfers] as [VolumeFormat.Section] {
            closeBlock(of: section)
        }
        try writeFullBlocks()
        IndexSort.sort(&indexEntries)
        try JournalIndexLeaf.pack(indexEntries, base: rows.lowerBound, bytesMax: limits.pageBytes) {
            (prefix, leaf) throws(DatabaseError) in
            try draft.add(leaf, key: VolumeFormat.Section.leaves.key(prefix))
        }
        try draft.finish(as: volume)
        try draft.publish(as: volume)
        return volume
    }

    mutating func writeFullBlocks() throws(DatabaseError) {
        for block in full { try draft?.add(block.bytes, key: block.key, end: block.end) }
        full = []
    }

    private mutating func add(_ record: [UInt8], to section: VolumeFormat.Section) {
        blocks[section, default: ([], 0)].bytes.append(record: record)
        if blocks[section]?.bytes.count ?? 0 >= limits.volumeBlockBytes { closeBlock(of: section) }
    }

    private mutating func closeBlock(of section: VolumeFormat.Section) {
        guard let (bytes, number) = blocks[section], !bytes.isEmpty else { return }
        full.append((bytes, section.key(section == .rows ? end.sequence : number), end))
        blocks[section] = ([], number + 1)
    }
}
