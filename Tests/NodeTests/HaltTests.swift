import LedgerDatabase
import Raft
import RaftLog
import Replica
import SQLiteSupport
import Testing

@testable import Node

@Suite struct `Remedies and explanations for a halt` {
    @Test(arguments: [
        (ReplicaHalt.consensus(.storageFailed(.zero)), ReplicaHalt.Remedy.admin),
        (.consensus(.truncationBelowCommit(4, commit: 5)), .admin),
        (.missingEntry(7), .admin),
        (ReplicaHalt(DatabaseError(.io, sqliteCode: 10, "disk I/O error")), .admin),
        (ReplicaHalt(DatabaseError(.corrupt, sqliteCode: 11, "malformed")), .admin),
        (ReplicaHalt(DatabaseError(.io, sqliteCode: 14, "unable to open")), .restart),
        (ReplicaHalt(DatabaseError(.sqlite, sqliteCode: 7, "out of memory")), .restart),
        (ReplicaHalt(DatabaseError(.tooManyFiles, "open ledger.sqlite-wal")), .restart),
        (ReplicaHalt(FileSystemError(.open, "peers", .tooManyFiles)), .restart),
        (ReplicaHalt(LogError.disk(FileSystemError(.open, "log", .tooManyFiles))), .restart),
        (ReplicaHalt(LogError.disk(FileSystemError(.sync, "log", .other("I/O error")))), .admin),
        (ReplicaHalt(LogError.noSpace(FileSystemError(.sync, "log", .noSpace))), .restart),
        (ReplicaHalt(LogError.disk(FileSystemError(.remove, "install", .noSpace))), .restart),
        (ReplicaHalt(DatabaseError(.fullAtSync, "fsync ledger.sqlite-wal")), .restart),
        (.unreadableEntry(9, "kind 200"), .upgrade),
        (.consensus(.unreadableConfiguration(9)), .upgrade),
    ])
    func `each reason for a halt maps to the right remedy`(
        halt: ReplicaHalt,
        remedy: ReplicaHalt.Remedy
    ) {
        #expect(halt.remedy == remedy)
    }

    @Test(arguments: [
        (ReplicaHalt.unreadableEntry(9, "kind 200"), "this version can't read entry 9"),
        (.consensus(.truncationBelowCommit(4, commit: 5)), "the leader's log differs"),
        (.wentBackInTime("an older copy"), "an older copy"),
        (ReplicaHalt(DatabaseError(.io, "read-only")), "the database failed: io: read-only"),
    ])
    func `each reason for a halt has a readable explanation`(halt: ReplicaHalt, beginning: String) {
        #expect(halt.explanation.hasPrefix(beginning))
    }
}
