import Ledger
import LedgerDatabase
import SQLiteSupport

/// All reservations or transfers, each once: those that ended in volumes, and then those of the database.
extension TableLister {
    /// Rows of the journal that one page looks at when it looks for what they have made.
    private static let scannedRowsMax: UInt64 = 65_536
    /// Blocks of volumes that one page looks for.
    private static let blocksMax = 64

    /// Where a list goes on, in one number.
    private enum Bookmark {
        /// A document of a block of the volume that has a row; the two make one number, since a block has a row's worth.
        case archive(row: UInt64, document: Int)
        /// From a row on, while the volumes end where this stamp says.
        case database(key: UInt64, stamp: UInt64)

        static let archiveBit: UInt64 = 1 << 63

        init(_ number: UInt64) {
            let (low, high) = (number & (1 << 48 - 1), number >> 48 & 0x7FFF)
            self =
                number == 0 || number & Self.archiveBit != 0
                ? .archive(row: low, document: Int(high)) : .database(key: low, stamp: high)
        }

        var number: UInt64 {
            switch self {
            case .archive(let row, let document): Self.archiveBit | UInt64(document) << 48 | row
            case .database(let key, let stamp): stamp << 48 | key
            }
        }

        static func stamp(_ sealed: UInt64) -> UInt64 { sealed == 0 ? 0 : 1 + sealed % 32_749 }
    }

    func documents(
        _ section: VolumeFormat.Section,
        from number: UInt64,
        _ limit: Int,
        _ header: LedgerHeader
    ) throws -> ([Document], UInt64?) {
        let sealed = try reader.rows.volumes?.last()?.end.sequence ?? 0
        var first: UInt64 = 1
        switch Bookmark(number) {
        case .archive(let row, let document):
            let row = sealed == 0 ? 1 : max(row, try reader.archive.dropped() + 1)
            if row <= sealed {
                let (found, next) = try archived(section, from: row, document, limit, sealed)
                return (found, next.number)
            }
        case .database(let key, let stamp):
            // What was sealed since may be before the bookmark or behind it.
            guard stamp == Bookmark.stamp(sealed) || key > sealed else {
                throw LedgerQueryError.malformed(
                    field: "page_token",
                    reason: "is of a list whose rows have moved into a volume since: begin it again"
                )
            }
            first = key
        }
        let (found, next) = try stored(section, from: first, limit, sealed, header)
        return (
            found, next.map { Bookmark.database(key: $0, stamp: Bookmark.stamp(sealed)).number }
        )
    }

    /// A volume's n-th block is named by its n-th row.
    private func archived(
        _ section: VolumeFormat.Section,
        from row: UInt64,
        _ document: Int,
        _ limit: Int,
        _ sealed: UInt64
    ) throws(DatabaseError) -> ([Document], Bookmark) {
        var (row, skipped) = (row, document)
        var page = PageRows<Document>(limit, reader.limits)
        for _ in 0..<Self.blocksMax where row <= sealed {
            let file = try reader.volume(with: row)
            let end = file.volume.rows.upperBound
            let block = try file.documents(section, block: row - file.volume.rows.lowerBound)
            for (index, document) in (block ?? []).enumerated().dropFirst(skipped) {
                guard !page.isFull else { return (page.rows, .archive(row: row, document: index)) }
                if try !isReopened(document, after: end) { page.append(document) }
            }
            (row, skipped) = (block == nil ? end + 1 : row + 1, 0)
        }
        return (page.rows, .archive(row: row, document: 0))
    }

    /// Those that rows of the database have made, but for what a volume has.
    private func stored(
        _ section: VolumeFormat.Section,
        from first: UInt64,
        _ limit: Int,
        _ sealed: UInt64,
        _ header: LedgerHeader
    ) throws(DatabaseError) -> ([Document], UInt64?) {
        let last = header.journalSequence
        // Up to the cut there are few rows, however far apart.
        let end = min(
            max(first, try reader.rows.cut().sequence + 1) + Self.scannedRowsMax,
            last + 1
        )
        let kinds: [JournalRow.Kind] =
            section == .transfers ? [.createTransfer] : [.reserve, .reopen]
        let statement = try reader.prepare(
            """
            SELECT sequence, body FROM journal WHERE sequence >= ?1 AND sequence < ?2
                AND kind IN (\(kinds.map { "\($0.rawValue)" }.joined(separator: ", "))) ORDER BY sequence
            """
        )
        statement.bind(1, first)
        statement.bind(2, end)
        var page = PageRows<Document>(limit, reader.limits)
        while try statement.step() {
            let key = statement.unsigned(0)
            guard !page.isFull else { return (page.rows, key) }
            let made = try statement.journalRow(key, in: 1)
            guard made.changedSale == nil, let now = try reader.rows.newest(madeBy: made) else {
                continue
            }
            guard try !isSealed(now, through: sealed),
                try !isReopened(now.document, after: now.carrier ?? key)
            else { continue }
            page.append(now.document)
        }
        return (page.rows, end <= last ? end : nil)
    }

    /// Whether it ends in the last volume, whose rows are still being cut out.
    private func isSealed(
        _ now: NewestDocument,
        through sealed: UInt64
    ) throws(DatabaseError) -> Bool {
        guard !now.document.isOpen, now.key <= sealed else { return false }
        if let carrier = now.carrier { return carrier <= sealed }
        let name = now.document.name
        let last = try reader.header().ledger.journalSequence
        let later = try reader.newestRow(
            IndexTermRange(IndexTerm(hash: reader.hasher.hash(name))),
            before: last + 1,
            behind: sealed
        ) {
            $0.carried?.name == name && $0.carried?.version == now.document.version - 1
        }
        return later == nil
    }

    private func isReopened(
        _ document: Document,
        after sequence: UInt64
    ) throws(DatabaseError) -> Bool {
        guard case .reservation(let reservation) = document else { return false }
        return try reader.rows.volumes?.isReopened(reservation, after: sequence) == true
    }
}
