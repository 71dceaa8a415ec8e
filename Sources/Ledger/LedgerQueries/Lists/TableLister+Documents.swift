import Ledger
import LedgerDatabase
import SQLiteSupport

/// Lists every reservation or transfer exactly once: first those in volumes, then those in the database.
extension TableLister {
    /// The maximum number of journal rows that are scanned for one page of documents.
    private static let scannedRowsMax: UInt64 = 65_536
    /// The maximum number of volume blocks that are read for one page.
    private static let blocksMax = 64

    /// The point at which the next page starts, which can be packed into one number.
    private enum Bookmark {
        /// A document in a volume's block.
        ///
        /// `row` identifies both the volume and the block: the volume's first row plus the block's number.
        case archive(row: UInt64, document: Int)
        /// A journal row in the database; `stamp` detects volumes that are sealed while the client is paging.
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
        let sealed = try reader.rows.volumes.last()?.end.sequence ?? 0
        var first: UInt64 = 1
        switch Bookmark(number) {
        case .archive(let row, let document):
            let row = sealed == 0 ? 1 : max(row, try reader.archive.dropped() + 1)
            if row <= sealed {
                let (found, next) = try archived(section, from: row, document, limit, sealed)
                return (found, next.number)
            }
        case .database(let key, let stamp):
            // If a newly sealed volume includes the bookmark's row, continuing could skip or repeat documents.
            guard stamp == Bookmark.stamp(sealed) || key > sealed else {
                throw LedgerQueryError.malformed(
                    field: "page_token",
                    reason:
                        "belongs to a list whose rows have since moved into a volume: start again from the first page"
                )
            }
            first = key
        }
        let (found, next) = try stored(section, from: first, limit, sealed, header)
        return (
            found, next.map { Bookmark.database(key: $0, stamp: Bookmark.stamp(sealed)).number }
        )
    }

    /// Returns a page of documents from volumes; a volume's n-th block is addressed by its n-th row.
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

    /// Returns a page of the documents that rows in the database created, except those that a volume lists.
    private func stored(
        _ section: VolumeFormat.Section,
        from first: UInt64,
        _ limit: Int,
        _ sealed: UInt64,
        _ header: LedgerHeader
    ) throws(DatabaseError) -> ([Document], UInt64?) {
        let last = header.journalSequence
        // Only rows after the cut count against the scan limit, because few rows remain before it.
        let end = min(
            max(first, try reader.rows.cut().sequence + 1) + Self.scannedRowsMax,
            last + 1
        )
        let kinds: [JournalRow.Kind] =
            section == .transfers ? [.createTransfer] : [.reserve, .bookPaidOrder, .reopen]
        let statement = try reader.prepare(
            """
            SELECT sequence, body FROM journal WHERE sequence >= ?1 AND sequence < ?2
                AND kind IN (\(kinds.map { "\($0.rawValue)" }.joined(separator: ", "))) ORDER BY sequence
            """
        )
        statement.bind(values: first, end)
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

    /// Whether a sealed volume already lists the document, although its rows have not been cut from the database yet.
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
        return try reader.rows.volumes.isReopened(reservation, after: sequence)
    }
}
