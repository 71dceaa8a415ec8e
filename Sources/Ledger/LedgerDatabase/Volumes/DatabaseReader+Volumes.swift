package import Ledger
package import SQLiteSupport

/// The status of retention: how many journal rows are live, archived or dropped, and which volumes are missing.
package struct RetentionReport: Equatable, Sendable {
    package var retention = Retention()
    /// The number of journal rows that have not been archived.
    package var rowsLive: UInt64 = 0
    /// The number of journal rows that were archived out of the database, including `rowsDropped`.
    package var rowsCut: UInt64 = 0
    package var rowsDropped: UInt64 = 0
    package var directory = ""
    /// The number of volumes that are present in the archive.
    package var volumes = 0
    /// The volumes that should be in the archive but are not, newest first.
    package var missing: [Volume] = []

    package init() {}
}

/// Reads the whole journal: rows after the cut from the database, and rows up to the cut from volumes.
///
/// The cut is the last row that was archived. Call these methods within a read transaction.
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
            let sealed = try rows.volumes.all()
            guard !sealed.isEmpty else { return (report, header.position) }
            let dropped = try archive.dropped()
            let names = try archive.names()
            let wanted = sealed.filter { $0.end.sequence > dropped }
            report.rowsDropped = min(dropped, report.rowsCut)
            report.missing = wanted.reversed().filter { !$0.isPresent(among: names) }.map(\.volume)
            report.volumes = wanted.count - report.missing.count
            return (report, header.position)
        }
    }

    /// Every volume that this database has sealed, oldest first, whether its file exists or not.
    package func sealedVolumes() throws(DatabaseError) -> [Volume] {
        try rows.volumes.all().map(\.volume)
    }

    /// Returns the final state of a retired document, or nil if none is found or its rows were dropped.
    ///
    /// The search goes from newest to oldest, and throws at a missing volume, which might contain a later return. Pass
    /// the applied state's horizon, because the database may lag behind it.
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

    /// Returns the answer to a request from the first of these rows that has it, or nil if those were dropped.
    package func answer(
        to id: RequestID,
        among sequences: [UInt64]
    ) throws(DatabaseError) -> RememberedAnswer? {
        for sequence in sequences {
            do {
                if let answer = try anyRow(sequence).answer(to: id) { return answer }
            } catch {
                guard error.code == .notKept else { throw error }
            }
        }
        return nil
    }

    /// Returns the newest journal row between `floor` and `end`, both exclusive, that matches `range` and `isSo`.
    package func newestRow(
        _ range: IndexTermRange,
        before end: UInt64,
        behind floor: UInt64 = 0,
        where isSo: (JournalRow) -> Bool
    ) throws(DatabaseError) -> JournalRow? {
        var end = end
        // Fetch one match at a time, because the next one may be many volumes further back.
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

    /// Returns the first `limit` rows within `bounds` that match `range`, or any rows if it is nil.
    ///
    /// Rows of dropped volumes are omitted.
    package func sequences(
        _ range: IndexTermRange?,
        in bounds: ClosedRange<UInt64>,
        newestFirst: Bool,
        limit: Int
    ) throws(DatabaseError) -> [UInt64] {
        let cut = try rows.cut().sequence
        // Search the database first, and don't touch the archive if that yields enough rows.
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

    /// Returns a journal row from the database or from a volume, and throws if neither has it.
    package func anyRow(_ sequence: UInt64) throws(DatabaseError) -> JournalRow {
        if let row = try journalRow(sequence) { return row }
        return try volume(with: sequence).row(sequence)
    }

    /// Returns a row's position and time from the database or from a volume, or all zeros for row 0.
    package func point(of sequence: UInt64) throws(DatabaseError) -> JournalPoint {
        if let (position, time) = try rows.journalPoint(sequence) {
            return JournalPoint(sequence: sequence, position: position, logTime: time)
        }
        let cut = try rows.cut()
        if sequence == cut.sequence { return cut }
        return sequence == 0 ? JournalPoint() : try anyRow(sequence).point
    }

    /// Returns the first archived row whose position or time is at least `value`; there must be one.
    ///
    /// If that row's volume was dropped, it returns the volume's first row.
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

    /// Opens the volume that contains a row; the file stays open until the read transaction ends or another is opened.
    package func volume(with sequence: UInt64) throws(DatabaseError) -> VolumeFile {
        if let openVolume, openVolume.volume.rows.contains(sequence) { return openVolume }
        let sealed = try sealed(with: sequence)
        do {
            return try open(sealed.volume)
        } catch {
            // The volume may have been redacted since this transaction began, or by a node that shares the directory.
            if error != .archiveTimeout, let file = try? open(sealed.redacted) { return file }
            throw sequence <= (try archive.dropped()) ? .dropped : error
        }
    }

    private func open(_ volume: Volume) throws(DatabaseError) -> VolumeFile {
        let file = try VolumeFile(volume, at: archive.path(volume), by: archive.reading)
        openVolume = file
        return file
    }

    private func sealed(with sequence: UInt64) throws(DatabaseError) -> SealedVolume {
        guard let sealed = try rows.volumes.volume(with: sequence) else {
            throw DatabaseError(.corrupt, "journal row \(sequence) is missing")
        }
        return sealed
    }
}

extension DatabaseError {
    package static let dropped = DatabaseError(.notKept, "the history of that period was dropped")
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
