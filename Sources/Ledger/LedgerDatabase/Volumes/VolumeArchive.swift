import Glibc
import Ledger
package import SQLiteSupport
import Threads

/// The directory that holds a node's volumes, and how long they are retained there.
///
/// Volumes never change, so several nodes may share a directory. The file `dropped` holds the last row that is no
/// longer wanted: a volume up to that row was dropped on purpose, and any later one that is absent must be fetched.
/// That file's name ends with the ledger's identity, so that ledgers which share a directory do not affect each other.
package struct VolumeArchive: Sendable {
    package var directory: String
    /// Days beyond the horizon that a volume is kept for; nil: for good.
    package var days: UInt32?
    /// Whose drafts these are.
    package var owner = "node"
    /// Volumes are read, and none is written or dropped.
    package var isReadOnly = false
    /// A directory that somebody has named isn't made: a disk that isn't mounted must not be stood in for.
    private var isMade = false
    /// Two, so that no question waits behind a sync.
    private(set) var (reading, writing) = (VolumeIO(), VolumeIO())

    /// Shared by all copies of this value, because a new node learns its ledger only after it has opened its files.
    private let ledgerSuffix = Monitor<String?>("")

    package init(directory: String) { self.directory = directory }

    /// Sets what this ledger appends to the names of its own files: empty for a ledger without an identity.
    ///
    /// While it is nil the ledger is unknown, and no volume is sealed or dropped.
    package func setLedgerSuffix(_ suffix: String?) { ledgerSuffix.update { $0 = suffix } }

    var isLedgerKnown: Bool { ledgerSuffix.current != nil }

    /// In the directory of a database.
    package init(beside database: String) {
        directory = FileOperations.parent(of: database) + "/volumes"
        isMade = true
    }

    /// For use: a directory that somebody has named may be another machine's, and is waited for within limits.
    func opened(_ limits: DatabaseLimits) -> VolumeArchive {
        guard !isMade else { return self }
        var archive = self
        archive.reading.worker = IOWorker(name: "shelf-reader", timeout: limits.volumeReadTimeout)
        archive.writing.worker = IOWorker(name: "shelf-writer", timeout: limits.volumeWriteTimeout)
        return archive
    }

    func path(_ volume: Volume) -> String { "\(directory)/\(volume.name)" }

    /// Where a volume is until it is whole and durable.
    var draft: String {
        let writer = CRC.of(Array((owner + (ledgerSuffix.current ?? "")).utf8))
        return "\(directory)/\(String(writer, radix: 16)).draft"
    }
    var droppedMarker: String { directory + "/dropped" + (ledgerSuffix.current ?? "") }

    /// The last row that was dropped.
    package func dropped() throws(DatabaseError) -> UInt64 {
        guard isLedgerKnown else { return 0 }
        let bytes = try read(droppedMarker, at: 0, count: 32) ?? []
        return UInt64(String(decoding: bytes.prefix { $0 != 10 }, as: UTF8.self)) ?? 0
    }

    /// The note comes first: a volume that is gone without it would be missed.
    package func drop(through sequence: UInt64) throws(DatabaseError) {
        guard sequence > (try dropped()) else { return }
        try prepare()
        try writing.call { () throws(DatabaseError) in
            try FileOperations.write(Array("\(sequence)\n".utf8), to: droppedMarker)
        }
    }

    /// Removes a file without waiting for the disk.
    func remove(_ path: String) { writing.later { unlink(path) } }

    /// Whether a volume that ends at a time is kept, with the horizon where it is.
    func wants(_ end: LogTime, horizon: LogTime) -> Bool {
        days.map { end >= horizon.earlier(by: .days($0)) } ?? true
    }

    func prepare() throws(DatabaseError) {
        guard isMade, access(directory, F_OK) != 0 else { return }
        guard mkdir(directory, 0o750) == 0 else { throw FileOperations.failure("mkdir", directory) }
        try FileOperations.sync(containing: directory)
    }

    /// The names of the files that are there.
    package func names() throws(DatabaseError) -> Set<String> {
        try reading.call { Self.names(in: directory) }
    }

    private static func names(in directory: String) -> Set<String> {
        guard let listing = opendir(directory) else { return [] }
        defer { closedir(listing) }
        var names: Set<String> = []
        while let entry = readdir(listing) {
            // An entry ends with its name, however long the type says that is.
            let offset = MemoryLayout<dirent>.offset(of: \.d_name) ?? 0
            let name = (UnsafeRawPointer(entry) + offset).assumingMemoryBound(to: CChar.self)
            names.insert(String(cString: name))
        }
        return names
    }

    /// Gives the draft a volume's name, durably.
    func publish(_ volume: Volume) throws(DatabaseError) {
        try writing.call { [draft] () throws(DatabaseError) in
            try FileOperations.syncContents(of: draft)
            guard rename(draft, path(volume)) == 0 else {
                throw FileOperations.failure("rename", draft)
            }
            try FileOperations.sync(containing: draft)
        }
    }

    /// Checks every byte of a volume.
    ///
    /// A damaged file is renamed, so that it counts as missing from then on.
    package func isSound(_ volume: Volume) -> Bool {
        (try? VolumeFile(volume, at: path(volume), by: reading).check()) != nil
    }

    /// A piece of a volume's file for another node, empty at its end; nil when it isn't here.
    package func chunk(of volume: Volume, at offset: Int, count: Int) -> [UInt8]? {
        try? read(path(volume), at: offset, count: count)
    }

    /// Whatever fails here, the database is sound, and another node may answer.
    private func read(_ path: String, at offset: Int, count: Int) throws(DatabaseError) -> [UInt8]?
    {
        do {
            return try reading.call { () throws(DatabaseError) in
                try FileOperations.read(path, at: offset, count: count)
            }
        } catch {
            throw DatabaseError(.volumeMissing, error.message)
        }
    }
}
