import Doubles
import Ledger
import LedgerMachine
import Node
import Raft
import RaftLog
import Replica
import SQLiteSupport

/// Installs snapshots with production's code, and completes at a restart the installs that a crash interrupted.
extension World {
    /// Prepares a snapshot install by dropping the old state's unwritten transactions and cached snapshots.
    func beginInstall(_ batch: PersistBatch, _ node: SimulatedNode) {
        guard let install = batch.install else { return }
        node.pendingInstall = PendingInstall(ticket: batch.ticket, last: install.last)
        node.unwritten = []
        remove(node.snapshotCache.removeAll(), node)
    }

    /// Replaces the database's files with the snapshot, as the log writer does before it writes an install batch.
    func installFiles(_ install: SnapshotInstall, _ node: SimulatedNode) throws(LogError) {
        guard let files = node.installFiles else { return }
        try files.replaceFiles(install)
        let point = PersistedPoint(
            position: Position(install.last.index.rawValue),
            term: install.last.term.rawValue,
            membership: Membership.encode(install.configuration)
        )
        node.stored = [point]
        node.base = point.position
        trace.add(now, node.slot, .exchanged(install))
    }

    /// Finishes a snapshot install, as the log writer does once the install batch is durable.
    func settleInstall(_ install: SnapshotInstall, _ node: SimulatedNode) throws(LogError) {
        guard let files = node.installFiles else { return }
        try files.settle(install)
        guard let reopened = node.signals.take() else { return }
        statistics.snapshotsInstalled += 1
        let span = node.chance.span(in: 1...Span.milliseconds(2))
        schedule(.snapshotInstalled(node.life, reopened.last), after: span)
    }

    /// Gives the core the installed state, and only then reports the writes that became durable in the meantime.
    func snapshotInstalled(_ life: Life, _ last: LogPosition) throws(Violation) {
        guard let node = node(life), let pendingInstall = node.pendingInstall,
            pendingInstall.last == last
        else {
            return
        }
        node.pendingInstall = nil
        if node.isStateDamaged { statistics.statesHealed += 1 }
        node.isStateDamaged = false
        let position = Position(last.index.rawValue)
        node.core?.finishInstall(
            LedgerMachine(try checks.milestones.state(at: position, checks.committed))
        )
        if let ticket = pendingInstall.durableTicket { stepCore(node, .storageDone(ticket)) }
        scheduleTurn(node)
    }

    // MARK: - On start

    /// Completes a snapshot install that a crash interrupted.
    /// - Returns: Whether there was one, in which case the log must be reopened.
    func completeInstall(_ node: SimulatedNode, _ log: LogStorage) throws -> Bool {
        let completion = try SnapshotInstaller.complete(node.directory, node.disk, log) {
            [disk = node.disk] path throws(DatabaseError) in try StateFile.verify(disk, path)
        }
        switch completion {
        case .nothing: return false
        case .completed(let position):
            statistics.installsCompleted += 1
            try node.record.completeInstall(position, log.hardState, checks.committed)
            return true
        case .undone(let position):
            throw Violation(.snapshots, "\(node.id) undid the install of \(position), undamaged")
        }
    }

    /// Opens the database file and detects whether it is a newly installed snapshot, or creates the file if it is
    /// missing.
    func openState(_ node: SimulatedNode) throws {
        let path = node.directory.database
        if let found = try StateFile.read(node.disk, path) {
            if found.point.position != node.base {
                // The install had already replaced the file before the crash, so start from the snapshot.
                node.base = found.point.position
                node.restartPoint = found.point
                // A power cut during this start must not bring the old database's transactions back either.
                node.stored = [found.point]
            }
        } else {
            let empty = StateFile(point: PersistedPoint(), digest: 0)
            try write(empty.encoded(byteCount: 0), to: path, node)
        }
        try checkCompanion(node)
    }

    /// Checks that the database isn't paired with another database's write-ahead log, which would corrupt it in SQLite.
    private func checkCompanion(_ node: SimulatedNode) throws {
        let path = node.directory.database + "-wal"
        let mine = Array("of \(node.base.rawValue)".utf8)
        if try node.disk.exists(path) {
            let found = try node.disk.open(path, create: false).read(at: 0, count: 64)
            guard found == mine || found.isEmpty else {
                throw Violation(
                    .snapshots,
                    "\(node.id) has '\(String(decoding: found, as: UTF8.self))' beside the state of "
                        + "\(node.base.rawValue)"
                )
            }
        }
        try write(mine, to: path, node)
    }

    /// Writes a file atomically, by syncing a draft and renaming it.
    private func write(_ bytes: [UInt8], to path: String, _ node: SimulatedNode) throws {
        let draft = DataDirectory.draft(of: path)
        let file = try node.disk.open(draft, create: true)
        try file.truncate(to: 0)
        try file.write(bytes.span.bytes, at: 0)
        try file.sync()
        try node.disk.rename(draft, to: path)
        try node.disk.syncDirectory(node.directory.path)
    }
}
