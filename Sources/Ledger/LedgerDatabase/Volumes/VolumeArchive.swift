import Glibc
import Ledger
package import SQLiteSupport
import Threads

/// The directory that holds a node's volumes, and how long they are retained there.
///
/// A name always stands for the same rows, so several nodes may share a directory. The file `dropped` holds the last row that is no
/// longer wanted: a volume up to that row was dropped on purpose, and any later one that is absent must be fetched.
/// That file's name ends with the ledger's identity, so that ledgers which share a directory do not affect each other.
package struct VolumeArchive: Sendable {
    package var directory: String
    /// The number of days beyond the horizon for which a volume is retained, or nil to retain it forever.
    package var days: UInt32?
    /// The name of the node that writes here, which gives each node its own draft file in a shared directory.
    package var owner = "node"
    /// Whether volumes are only read, and never written or dropped.
    package var isReadOnly = false
    /// Whether this is the default directory, which is created on demand.
    ///
    /// A configured directory is never created, because that would hide a disk that isn't mounted.
    private(set) var isDefaultDirectory = false
    /// Separate I/O queues for reading and writing, so that no query waits for a sync.
    private(set) var (reading, writing) = (VolumeIO(), VolumeIO())

    /// The suffix for this ledger's own files.
    ///
    /// All copies of this value share it, because a new node learns its ledger's identity only after it has opened its
    /// files.
    private let ledgerSuffix = Monitor<String?>("")

    package init(directory: String) { self.directory = directory }

    /// Sets what this ledger appends to the names of its own files: empty for a ledger without an identity.
    ///
    /// While it is nil the ledger is unknown, and no volume is sealed or dropped.
    package func setLedgerSuffix(_ suffix: String?) { ledgerSuffix.update { $0 = suffix } }

    var isLedgerKnown: Bool { ledgerSuffix.current != nil }
    var ownSuffix: String { ledgerSuffix.current ?? "" }

    /// Creates the default archive, a `volumes` directory next to the database file.
    package init(beside database: String) {
        directory = FileOperations.parent(of: database) + "/volumes"
        isDefaultDirectory = true
    }

    /// Returns the archive ready for use; a configured directory may be remote, so it gets I/O workers with timeouts.
    func opened(_ limits: DatabaseLimits) -> VolumeArchive {
        guard !isDefaultDirectory else { return self }
        var archive = self
        archive.reading.worker = IOWorker(name: "shelf-reader", timeout: limits.volumeReadTimeout)
        archive.writing.worker = IOWorker(name: "shelf-writer", timeout: limits.volumeWriteTimeout)
        return archive
    }

    func path(_ volume: Volume) -> String { "\(directory)/\(volume.name)" }

    /// The temporary path to which a volume is written until it is complete and durable.
    var draft: String {
        let writer = CRC.of(Array((owner + ownSuffix).utf8))
        return "\(directory)/\(String(writer, radix: 16)).draft"
    }
    var droppedMarker: String { directory + "/dropped" + ownSuffix }

    /// Returns the last journal row that was dropped from the archive, or 0 if none was.
    package func dropped() throws(DatabaseError) -> UInt64 {
        guard isLedgerKnown else { return 0 }
        let bytes = try read(droppedMarker, at: 0, count: 32) ?? []
        return UInt64(String(decoding: bytes.prefix { $0 != 10 }, as: UTF8.self)) ?? 0
    }

    /// Records that the rows up to `sequence` are dropped.
    ///
    /// Call it before deleting their volumes, which would otherwise count as missing.
    package func drop(through sequence: UInt64) throws(DatabaseError) {
        guard sequence > (try dropped()) else { return }
        try prepare()
        try writing.call { () throws(DatabaseError) in
            try FileOperations.write(Array("\(sequence)\n".utf8), to: droppedMarker)
        }
    }

    /// Removes a file without waiting for the disk.
    func remove(_ path: String) { writing.later { unlink(path) } }

    /// Deletes a volume and any damaged copy of it, and waits until the deletion is durable.
    func removeDurably(_ volume: Volume) throws(DatabaseError) {
        try writing.call { [path = path(volume)] () throws(DatabaseError) in
            for path in [path, path + ".damaged"] where unlink(path) != 0 && errno != ENOENT {
                throw FileOperations.failure("unlink", path)
            }
            try FileOperations.sync(containing: path)
        }
    }

    /// Whether a volume whose last row has the time `end` must still be retained.
    func wants(_ end: LogTime, horizon: LogTime) -> Bool {
        days.map { end >= horizon.earlier(by: .days($0)) } ?? true
    }

    func prepare() throws(DatabaseError) {
        guard isDefaultDirectory, access(directory, F_OK) != 0 else { return }
        guard mkdir(directory, 0o750) == 0 else { throw FileOperations.failure("mkdir", directory) }
        try FileOperations.sync(containing: directory)
    }

    /// Returns the names of the files in the archive's directory.
    package func names() throws(DatabaseError) -> Set<String> {
        try reading.call { Self.names(in: directory) }
    }

    private static func names(in directory: String) -> Set<String> {
        guard let listing = opendir(directory) else { return [] }
        defer { closedir(listing) }
        var names: Set<String> = []
        while let entry = readdir(listing) {
            // A directory entry ends after its name, so don't copy the full declared size of `d_name`.
            let offset = MemoryLayout<dirent>.offset(of: \.d_name) ?? 0
            let name = (UnsafeRawPointer(entry) + offset).assumingMemoryBound(to: CChar.self)
            names.insert(String(cString: name))
        }
        return names
    }

    /// Syncs the draft file and durably renames it to the volume's name.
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

    /// Reads a chunk of a volume's file for another node; it is empty at the end, and nil if the file can't be read.
    package func chunk(of volume: Volume, at offset: Int, count: Int) -> [UInt8]? {
        try? read(path(volume), at: offset, count: count)
    }

    /// Reads part of a file, and reports any failure as `volumeMissing`.
    ///
    /// The database itself is unharmed in that case, and another node may be able to answer.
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
