import Bytes
import Raft
import RaftLog
import Replica

/// A marker file that records the decision to replace the database with a received snapshot.
///
/// The marker is written once the snapshot is complete and verified, and removed when the install is done. A node that
/// finds the marker at startup finishes the interrupted install (see ``SnapshotInstaller``).
struct InstallMarker: Hashable {
    /// The snapshot that is being installed.
    var state: SnapshotDescription
    /// Whether the log contains the snapshot's last entry, and therefore keeps the entries after it.
    var keepsSuffix: Bool
    var configuration: LoggedConfiguration

    private static let magic: UInt32 = 0x5349_5145  // "EQIS"
    private static let version: UInt8 = 1

    var install: SnapshotInstall {
        SnapshotInstall(
            last: state.last,
            configuration: configuration,
            keepsSuffix: keepsSuffix
        )
    }

    /// Writes the marker file atomically and durably.
    func write(
        to directory: DataDirectory,
        _ fileSystem: any FileSystem
    ) throws(FileSystemError) {
        let draft = DataDirectory.draft(of: directory.marker)
        let file = try fileSystem.open(draft, create: true)
        try file.truncate(to: 0)
        try file.write(encoded().span.bytes, at: 0)
        try file.sync()
        try fileSystem.rename(draft, to: directory.marker)
        try fileSystem.syncDirectory(directory.path)
    }

    /// Removes the marker file durably.
    static func remove(
        from directory: DataDirectory,
        _ fileSystem: any FileSystem
    ) throws(FileSystemError) {
        try fileSystem.remove(directory.marker)
        try fileSystem.syncDirectory(directory.path)
    }

    /// Reads the marker file, or returns nil if there is none.
    ///
    /// An invalid marker throws `NodeStartError.damaged`. It can't be a torn write, because markers are written
    /// atomically.
    static func read(
        _ directory: DataDirectory,
        _ fileSystem: any FileSystem
    ) throws -> InstallMarker? {
        guard try fileSystem.exists(directory.marker) else { return nil }
        let file = try fileSystem.open(directory.marker, create: false)
        let bytes = try file.read(at: 0, count: bytesMax)
        guard let marker = InstallMarker(decoding: bytes) else {
            throw NodeStartError.damaged(
                path: directory.marker,
                reason: "its checksum or format is invalid"
            )
        }
        return marker
    }

    private static let bytesMax = 1 << 20

    func encoded() -> [UInt8] {
        var payload: [UInt8] = [Self.version, keepsSuffix ? 1 : 0]
        state.append(to: &payload)
        payload.append(contentsOf: Membership.encode(configuration))
        return CheckedRecord.encode(Self.magic, payload)
    }

    init?(decoding bytes: [UInt8]) {
        guard let payload = CheckedRecord.decode(Self.magic, bytes),
            bytes.count == CheckedRecord.encode(Self.magic, payload).count
        else { return nil }
        var reader = ByteReader(payload)
        guard reader.integer() == Self.version, let keepsSuffix: UInt8 = reader.integer(),
            keepsSuffix <= 1, let state = SnapshotDescription(&reader),
            let configuration = Membership.decode(reader.rest())
        else { return nil }
        self.init(
            state: state,
            keepsSuffix: keepsSuffix == 1,
            configuration: configuration
        )
    }

    init(state: SnapshotDescription, keepsSuffix: Bool, configuration: LoggedConfiguration) {
        self.state = state
        self.keepsSuffix = keepsSuffix
        self.configuration = configuration
    }
}
