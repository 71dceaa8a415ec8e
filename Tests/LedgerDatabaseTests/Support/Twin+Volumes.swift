import LedgerQueries
import Testing

@testable import Ledger
@testable import LedgerDatabase

/// Imitates a node's retention work: attaching document snapshots to returns, and archiving rows into volumes.
extension Twin {
    mutating func withCopies(_ entry: LedgerEntry, _ reader: DatabaseReader) throws -> LedgerEntry {
        guard case .request(var request, _) = entry.content else { return entry }
        for name in request.command.returnedTo {
            switch try state.copyNeed(of: name, now: entry.stamp) {
            case .none: break
            case .this(let copy): request.copies.append(copy)
            case .search:
                let copy = try reader.retired(name, by: state.retention().horizon)
                request.copies += [copy].compactMap { $0 }
            }
        }
        // Encode and decode the entry, as the log would.
        var bytes: [UInt8] = []
        LedgerEntry.encode(request, stamp: entry.stamp, into: &bytes)
        return try LedgerEntry.decode(bytes.span.bytes)
    }

    /// Runs one step of ``VolumeManager``'s archiving, and returns false if there was nothing to do.
    @discardableResult
    func keep(_ reader: DatabaseReader) throws -> Bool {
        if try reader.rows.cut().sequence < reader.rows.volumes.last()?.end.sequence ?? 0 {
            try writer.perform(.cut)
            return true
        }
        guard let sealed = try reader.sealVolume() else { return false }
        try writer.perform(.record(sealed))
        return true
    }
}

extension DatabaseReader {
    func wholeHistory(_ query: HistoryQuery) throws -> [JournalRow] {
        var query = query
        var rows: [JournalRow] = []
        repeat {
            let page = try HistoryReader(self).history(query).page
            rows += page.entries.map(\.row)
            query.pageToken = page.nextPageToken
        } while query.pageToken != nil
        return rows
    }

    func wholeList(_ table: LedgerTable, pageSize: Int) throws -> [Document] {
        var found: [Document] = []
        var token: String?
        repeat {
            let page = try TableLister(self).list(table, pageSize: pageSize, pageToken: token).list
            if case .reservations(let rows) = page.rows { found += rows.map(Document.reservation) }
            if case .transfers(let rows) = page.rows { found += rows.map(Document.transfer) }
            token = page.nextPageToken
        } while token != nil
        return found
    }

    /// Looks up a retired sale in the history.
    func sold(_ id: String) throws -> Sale? {
        let copy = try retired(.sale(SaleID(unchecked: id)), by: rows.retention().horizon)
        guard case .sale(let sale)? = copy?.document else { return nil }
        return sale
    }
}
