import Foundation
import Ledger
import Raft
import RaftLog
import Replica
import TestSupport
import Testing

@testable import Backup
@testable import LedgerDatabase
@testable import Node

/// Pins the bytes of memberships, and of the small files of data directories, volumes and backups.
struct FileBytesTests {
    private let ledger = LedgerID(high: 0x0102_0304_0506_0708, low: 0x090A_0B0C_0D0E_0F10)
    private let snapshot = SnapshotDescription(
        last: LogPosition(index: 402, term: 401),
        byteCount: 404,
        checksum: 405
    )

    private func logged(_ configuration: Configuration?) throws -> LoggedConfiguration {
        LoggedConfiguration(index: 406, configuration: try #require(configuration))
    }

    @Test func `memberships keep their bytes`() throws {
        let address = try #require(MemberAddress(id: "n1", text: "10.0.0.1:7001"))
        let samples: Named<Configuration?> = [
            ("voters", Configuration(voters: ["n1", "n2"], retired: ["n0"], addresses: [address])),
            (
                "joint",
                Configuration(
                    voters: ["n1"],
                    outgoing: ["n2", "n3"],
                    learners: ["n4"],
                    learnersNext: ["n3"]
                )
            ),
            (
                "joining",
                Configuration(voters: ["n1"], learners: ["n2"], joining: Joining(node: "n2"))
            ),
            (
                "replacing",
                Configuration(
                    voters: ["n1"],
                    learners: ["n2"],
                    joining: Joining(node: "n2", replacing: "n1")
                )
            ),
            ("feature version", Configuration(voters: ["n1"], level: 9)),
            ("ledger's identity", Configuration(voters: ["n1"], retired: ["n0"], ledger: ledger)),
        ]
        try Pins.with("memberships") { pins in
            for (name, configuration) in samples {
                let value = try logged(configuration)
                try pins.check(name, value, write: Membership.encode, read: Membership.decode)
            }
        }
    }

    @Test func `archive files and the labels of backups keep their bytes`() throws {
        let entries = [
            Entry(term: 411, index: 412, kind: .noop, payload: []),
            Entry(term: 414, index: 413, kind: EntryKind(rawValue: 2), payload: [41, 42]),
        ]
        let label = try BackupLabel(
            "estoque-backup 1 position=415 digest=d1 bytes=416 crc32c=ab cluster=c1 node=n1"
        )
        let full = with(label) {
            ($0.position, $0.digest, $0.byteCount, $0.checksum) = (417, "d2", 418, 419)
            ($0.cluster, $0.node, $0.ledger, $0.droppedThrough) = ("c2", "n2", ledger, 420)
            ($0.isUnconfirmed, $0.hadRoles) = (true, true)
        }
        try Pins.with("backups") { pins in
            for (name, id) in [("archive 1", LedgerID.legacy), ("archive 2", ledger)] {
                let file = try #require(
                    ArchiveSegment(of: entries, cluster: "c1", ledger: id, node: "n1")
                )
                try pins.check(name, entries, write: file.encode, read: file.decode)
                try pins.check("name of \(name)", file) {
                    Array($0.name.utf8)
                } read: {
                    ArchiveSegment(name: String(decoding: $0, as: UTF8.self))
                }
            }
            let labels = [("label", full), ("label with TLS", with(label) { $0.hadTLS = true })]
            for (name, label) in labels {
                try pins.check(name, label) {
                    Array($0.text.utf8)
                } read: {
                    try BackupLabel(String(decoding: $0, as: UTF8.self))
                }
            }
        }
    }

    @Test func `the small files of a data directory keep their bytes`() throws {
        let directory = try TemporaryDirectory()
        let (path, files) = (directory.path("file"), PosixFileSystem())
        let url = URL(filePath: path)
        let marker = InstallMarker(
            state: snapshot,
            keepsSuffix: true,
            configuration: try logged(Configuration(voters: ["n1"]))
        )
        let progress = IncomingProgress(description: snapshot, durableBytes: 403, sequence: 408)
        let checkpoint = CheckpointMarker(salts: 421, position: Position(422), isWhole: true)
        let block = VolumeFormat.Entry(
            key: VolumeFormat.Section.leaves.key(423),
            position: 424,
            time: 425,
            offset: 426,
            packedBytes: 427,
            plainBytes: 428,
            checksum: 429
        )
        try Pins.with("files") { pins in
            try pins.check(
                "install",
                marker,
                write: { $0.encoded() },
                read: InstallMarker.init(decoding:)
            )
            try pins.check("progress of a snapshot", progress) { progress in
                // Writing counts the sequence up.
                var before = with(progress) { $0.sequence -= 1 }
                try before.write(to: files.open(path, create: true))
                return Array(try Data(contentsOf: url))
            } read: {
                try Data($0).write(to: url)
                return try IncomingProgress.read(files, path)
            }
            try FileManager.default.removeItem(at: url)
            try pins.check("checkpoint", checkpoint) {
                try $0.write(to: path)
                return Array(try Data(contentsOf: url))
            } read: {
                try Data($0).write(to: url)
                return try CheckpointMarker.read(path)
            }
            let stored = try pins.check("block of a volume", bytes: block.encoded(seed: 430))
            #expect(VolumeFormat.Entry(stored, seed: 430).map { "\($0)" } == "\(block)")
        }
        withExtendedLifetime(directory) {}
    }
}
