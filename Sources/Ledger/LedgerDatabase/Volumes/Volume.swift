package import Ledger

/// A stretch of the journal that has left the database: the same rows under the same name on every node.
package struct Volume: Equatable, Sendable {
    package var rows: ClosedRange<UInt64>
    /// CRC-32C of the rows' bytes: it tells a volume from that of another ledger, or of another restore.
    package var checksum: UInt32

    package init(rows: ClosedRange<UInt64>, checksum: UInt32) {
        self.rows = rows
        self.checksum = checksum
    }

    /// Of its file; names sort as the rows do.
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

    /// By what the journal is in order.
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

/// A volume as the database lists it.
package struct SealedVolume: Equatable, Sendable {
    package var volume: Volume
    package var end: JournalPoint
}
