package import SQLiteSupport

extension DatabaseFile {
    /// Starts verifying the page checksums of the current database file, which must not be open yet.
    package func beginChecking(report: (ChecksumGap) -> Void) throws(DatabaseError) {
        try checksumVFS?.beginChecking(
            path,
            checksumsPath: Self.checksumsPath(of: path),
            newFilePageBytes: limits.pageBytes,
            report: report
        )
    }

    /// The first damaged page that any connection has found.
    package var damage: DatabaseError? { checksumVFS?.damage }

    /// The number of writes to the file and its write-ahead log since ``beginChecking(report:)``.
    package var writes: Int { checksumVFS?.writes ?? 0 }
}

extension PageScrubber {
    /// Starts scrubbing a ledger's database, or returns nil if it has no checksums.
    package convenience init?(
        _ file: DatabaseFile,
        report: @escaping @Sendable (DatabaseError?) -> Void
    ) {
        guard let vfs = file.checksumVFS else { return nil }
        self.init(
            vfs,
            pace: Pace(
                bytesPerSecond: file.limits.scrubBytesPerSecond,
                unprotectedBytesPerSecond: file.limits.snapshotCopyBytesPerSecond,
                pause: .milliseconds(file.limits.scrubPauseMilliseconds)
            ),
            connect: { () throws(DatabaseError) in
                try file.openForReading(cacheBytes: 1 << 16, user: "scrubber")
            },
            report: report
        )
    }
}
