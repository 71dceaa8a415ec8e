import LedgerDatabase
import SQLiteSupport

extension DatabaseFile {
    /// Starts verifying pages, and returns the gaps in the checksums that were reported.
    @discardableResult
    func reopenChecksums() throws -> [ChecksumGap] {
        var gaps: [ChecksumGap] = []
        try beginChecking { gaps.append($0) }
        return gaps
    }
}
