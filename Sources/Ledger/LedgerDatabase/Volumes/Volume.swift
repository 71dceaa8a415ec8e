package import Ledger

/// A range of archived journal rows, which has the same rows and the same file name on every node.
package struct Volume: Equatable, Sendable {
    package var rows: ClosedRange<UInt64>
    /// The CRC-32C of the encoded rows, which distinguishes the volume from one of another ledger or restore.
    ///
    /// A volume with redacted recipients has the checksum of ``SealedVolume/redacted`` instead.
    package var checksum: UInt32

    package init(rows: ClosedRange<UInt64>, checksum: UInt32) {
        self.rows = rows
        self.checksum = checksum
    }

    /// The volume's file name; names sort in the order of their rows.
    package var name: String {
        func padded(_ digits: String, _ count: Int) -> String {
            String(repeating: "0", count: max(0, count - digits.count)) + digits
        }
        return "\(padded("\(rows.lowerBound)", 12))-\(padded("\(rows.upperBound)", 12))-"
            + "\(padded(String(checksum, radix: 16), 8)).volume"
    }
}

/// The sequence number, log position and log time of a journal row.
package struct JournalPoint: Equatable, Sendable {
    package var sequence: UInt64 = 0
    package var position = Position(0)
    package var logTime = LogTime(microseconds: 0)

    /// One of the three keys by which the journal is sorted.
    package enum Scale {
        case sequence
        case position
        case time
    }

    subscript(scale: Scale) -> UInt64 {
        switch scale {
        case .sequence: sequence
        case .position: position.rawValue
        case .time: logTime.microseconds
        }
    }
}

extension JournalRow {
    var point: JournalPoint {
        JournalPoint(sequence: sequence, position: position, logTime: logTime)
    }
}

/// A volume as recorded in the database, with the position and time of its last row.
package struct SealedVolume: Equatable, Sendable {
    package var volume: Volume
    package var end: JournalPoint

    /// The same rows with their recipients redacted.
    ///
    /// Some nodes seal such a volume, others rewrite an old one, and others fetch it in place of an old one that they
    /// lack. They all need the same name, so its checksum covers only what the database records about a volume.
    var redacted: Volume {
        var bytes: [UInt8] = []
        for number in [volume.rows.lowerBound, end[.sequence], end[.position], end[.time]] {
            bytes.append(littleEndian: number)
        }
        return Volume(rows: volume.rows, checksum: CRC.of(bytes))
    }

    /// Whether a directory with these file names has the volume, as it was sealed or redacted.
    func isPresent(among names: Set<String>) -> Bool {
        names.contains(volume.name) || names.contains(redacted.name)
    }
}
