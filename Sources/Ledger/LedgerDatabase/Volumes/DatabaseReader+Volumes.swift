package import Ledger
package import SQLiteSupport

/// How it stands with what has left the database.
package struct RetentionReport: Equatable, Sendable {
    package var retention = Retention()
    /// Rows of the journal behind the cut.
    package var rowsLive: UInt64 = 0
    /// Rows up to the cut, and those of them that were dropped.
    package var rowsCut: UInt64 = 0
    package var rowsDropped: UInt64 = 0
    package var directory = ""
    /// Volumes on the archive.
    package var volumes = 0
    /// Those that should be there and aren't, the newest first.
    package var missing: [Volume] = []

    package init() {}
}

/// The whole journal: the database's rows behind the cut, and the volumes' up to it. All within a snapshot.
extension DatabaseReader {
    package func retentionReport() throws(DatabaseError) -> (
        report: RetentionReport, position: Position
    ) {
        try snapshot { (reader) throws(DatabaseError) in
            let header = try reader.header().ledger
            var report = RetentionReport()
            report.retention = try rows.retention()
            report.rowsCut = try rows.cut().sequence
            report.rowsLive = header.journalSequence - report.rowsCut
            report.directory = archive.directory
            let sealed = try rows.volumes?.all() ?? []
            guard !sealed.isEmpty else { return (report, header.position) }
            let dropped = try archive.dropped()
            let names = try archive.names()
            let wanted = sealed.filter { $0.end.sequence > dropped }.map(\.volume)
            report.rowsDropped = min(dropped, report.rowsCut)
            report.missing = wanted.reversed().filter { !names.contains($0.name) }
            report.volumes = wanted.count - report.missing.count
            return (report, header.position)
        }
    }

    /// Every volume that this database has sealed, oldest first, whether its file exists or not.
    package func sealedVolumes() throws(DatabaseError) -> [Volume] {
        try rows.volumes?.all().map(\.volume) ?? []
    }

    /// A document that has retired, as it last was; nil when there was none, or its rows were dropped.
    ///
    /// Newest rows first, and never past a volume that is missing: it might have a return. The horizon is the applied
    /// state's, which the database may not have yet.
    package func retired(
        _ name: Document.Name,
        by horizon: LogTime
    ) throws(DatabaseError) -> DocumentSnapshot? {
        try snapshot { (reader) throws(DatabaseError) in
            let header = try reader.header().ledger
            let range = IndexTermRange(IndexTerm(hash: hasher.hash(name)))
            guard
                let row = try reader.newestRow(
                    range,
                    before: header.journalSequence + 1,
                    where: { $0.carried?.name == name }
                )
            else { return nil }
            return row.retired(by: horizon).map {
                DocumentSnapshot($0, asOf: header.logTime)
            }
        }
    }

    /// The last row before `end` and behind `floor` that concerns something, and of which it is so.
    package func newestRow(
        _ range: IndexTermRange,
        before end: UInt64,
        behind floor: UInt64 = 0,
        where isSo: (JournalRow) -> Bool
    ) throws(DatabaseError) -> JournalRow? {
        var end = end
        // One at a time: a second one may be many volumes further back.
        while end > floor + 1,
            let sequence = try sequences(
                range,
                in: floor + 1...end - 1,
                newestFirst: true,
                limit: 1
            ).first
        {
            let row = try anyRow(sequence)
            if isSo(row) { return row }
            end = sequence
        }
        return nil
    }

    /// The first `limit` rows within bounds that concern something, or anything; those that were dropped are left out.
    package func sequences(
        _ range: IndexTermRange?,
        in bounds: ClosedRange<UInt64>,
        newestFirst: Bool,
        limit: Int
    ) throws(DatabaseError) -> [UInt64] {
        let cut = try rows.cut().sequence
        // The archive is left alone while the database has enough.
        if newestFirst, bounds.lowerBound <= cut, cut < bounds.upperBound {
            var found: [UInt64] = []
            for part in [cut + 1...bounds.upperBound, bounds.lowerBound...cut]
            where found.count < limit {
                found += try sequences(
                    range,
                    in: part,
                    newestFirst: true,
                    limit: limit - found.count
                )
            }
            return found
        }
        let dropped = bounds.lowerBound > cut ? 0 : min(try archive.dropped(), cut)
        var (first, last) = (max(bounds.lowerBound, dropped + 1), bounds.upperBound)
        guard let range else {
            let count = first > last ? 0 : min(UInt64(limit), last - first + 1)
            return (0..<count).map { newestFirst ? last - $0 : first + $0 }
        }
        var found: [UInt64] = []
        while first <= last, found.count < limit {
            let part: ClosedRange<UInt64>
            if (newestFirst ? last : first) > cut {
                part = max(first, cut + 1)...last
                found += try journalIndex().find(
                    range,
                    in: part,
                    newestFirst: newestFirst,
                    limit: limit - found.count
                )
            } else {
                let file = try volume(with: newestFirst ? last : first)
                part = file.volume.rows.clamped(to: first...min(last, cut))
                let all = try file.sequences(range, in: part)
                found += (newestFirst ? all.reversed() : all).prefix(limit - found.count)
            }
            if newestFirst { last = part.lowerBound - 1 } else { first = part.upperBound + 1 }
        }
        return found
    }

    /// A row that must be there, in the database or in a volume.
    package func anyRow(_ sequence: UInt64) throws(DatabaseError) -> JournalRow {
        if let row = try journalRow(sequence) { return row }
        return try volume(with: sequence).row(sequence)
    }

    /// The same for its place alone; all zeros before the first row.
    package func point(of sequence: UInt64) throws(DatabaseError) -> JournalPoint {
        if let (position, time) = try rows.journalPoint(sequence) {
            return JournalPoint(sequence: sequence, position: position, logTime: time)
        }
        let cut = try rows.cut()
        if sequence == cut.sequence { return cut }
        return sequence == 0 ? JournalPoint() : try anyRow(sequence).point
    }

    /// The first row at a place or behind it, where that is no later than the cut; in a dropped volume, its first.
    func firstCutRow(
        _ scale: JournalPoint.Scale,
        from value: UInt64
    ) throws(DatabaseError) -> UInt64 {
        var (low, high) = (UInt64(1), try rows.cut().sequence)
        var found = try sealed(with: high)
        while low < high {
            let middle = try sealed(with: low + (high - low) / 2)
            if middle.end[scale] < value {
                low = middle.end.sequence + 1
            } else {
                (found, high) = (middle, middle.volume.rows.lowerBound)
            }
        }
        guard found.end.sequence > (try archive.dropped()) else {
            return found.volume.rows.lowerBound
        }
        return try volume(with: found.end.sequence).firstRow(scale, from: value).sequence
    }

    /// The file that has a row; it stays open until the snapshot ends, or another is needed.
    package func volume(with sequence: UInt64) throws(DatabaseError) -> VolumeFile {
        if let openVolume, openVolume.volume.rows.contains(sequence) { return openVolume }
        let volume = try sealed(with: sequence).volume
        do {
            let file = try VolumeFile(volume, at: archive.path(volume), by: archive.reading)
            openVolume = file
            return file
        } catch {
            throw sequence <= (try archive.dropped()) ? .dropped : error
        }
    }

    private func sealed(with sequence: UInt64) throws(DatabaseError) -> SealedVolume {
        guard let sealed = try rows.volumes?.volume(with: sequence) else {
            throw DatabaseError(.corrupt, "the journal's row \(sequence) is missing")
        }
        return sealed
    }
}

extension DatabaseError {
    package static let dropped = DatabaseError(.notKept, "the history of that time was dropped")
}

extension IdentityHasher {
    package func hash(_ name: Document.Name) -> UInt64 {
        switch name {
        case .reservation(let id): hash(id)
        case .sale(let id): hash(id)
        case .transfer(let id): hash(id)
        }
    }
}
