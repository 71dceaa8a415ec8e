import Ledger
import SQLiteSupport

/// Copies the write-ahead log into the database file; no other code may checkpoint.
///
/// # Why a second connection holds a lock
///
/// Before version 3.51.3, SQLite's checkpoint reads the log's header and relies on it a moment later. If the whole log
/// had already been copied, a commit may restart the log in between. SQLite then treats frames of the new log as copied
/// and never copies them, which corrupts the database. To prevent that, a second connection holds one of these for the
/// whole checkpoint:
///
/// * **The log**, with a read transaction. No commit can restart the log while a reader uses it. If everything was
///   already copied, the reader uses only the database file, and then nothing is written to that file until the reader
///   ends.
/// * **The writer**, with an empty write transaction, which prevents all commits.
///
/// These are SQLite's own locks, so they also stop commits from other processes. Automatic checkpoints are turned off
/// by ``Connection/leaveLogAlone()``.
final class Checkpoint {
    /// The kind of transaction that a second connection keeps open during a checkpoint.
    enum Hold: String {
        /// A read transaction: the writer continues, and its new commits are not copied.
        case log = "BEGIN"
        /// A write transaction: the writer waits, and everything is copied unless a reader still needs the old pages.
        case writer = "BEGIN IMMEDIATE"
    }

    /// The result of a checkpoint.
    struct Extent: Equatable {
        /// The position that was committed when the checkpoint began, and that is now safe from a power loss.
        var position: Position
        /// Whether the whole log was copied, so that the next transaction restarts it unless a reader is using it.
        var isComplete: Bool
    }

    private let holder: Connection
    let copier: Connection
    private let file: DatabaseFile
    private var marker: CheckpointMarker?
    /// SQLite's `data_version` at the last complete checkpoint; a different value means that there were commits since.
    private var copiedVersion: Int64?

    init(_ file: DatabaseFile) throws(DatabaseError) {
        self.file = file
        holder = try file.openForWriting(user: "checkpoint")
        copier = try file.openForWriting(user: "checkpoint")
        holder.setBusyTimeout(milliseconds: file.limits.holdMilliseconds)
        // The writer is paused while a truncation waits for readers, so it waits only for short ones.
        copier.setBusyTimeout(milliseconds: file.limits.holdMilliseconds / 10)
    }

    /// Whether no checkpoint has completed since the log was opened or truncated; the log may then be empty, so the writer must be paused.
    var isFirst: Bool { copiedVersion == nil }

    /// Checkpoints all committed transactions; the first checkpoint pauses the writer whatever `hold` is.
    /// - Throws: `.busy` if the writer or another process doesn't end its transaction in time.
    func copy(holding hold: Hold) throws(DatabaseError) -> Extent {
        let hold = isFirst ? .writer : hold
        return try holder.transaction(hold.rawValue) { () throws(DatabaseError) in
            // SQLite takes its snapshot at the first read, not at BEGIN.
            let position = try DatabaseHeader.read(holder).ledger.position
            let version = try holder.integer("PRAGMA data_version")
            if version != copiedVersion {
                guard try copyLog(through: position) else {
                    return Extent(position: position, isComplete: false)
                }
                copiedVersion = version
            }
            if hold == .writer, var marker, !marker.isWhole {
                marker.isWhole = true
                try marker.write(to: file.markerPath)
                self.marker = marker
            }
            return Extent(position: position, isComplete: true)
        }
    }

    /// Copies the write-ahead log's pages into the database file, and returns true if all were copied.
    private func copyLog(through position: Position) throws(DatabaseError) -> Bool {
        // Ask SQLite, because on disk a log whose first transaction is damaged looks like an empty one.
        if isFirst, try holder.logFrames() == 0 { return true }
        guard let log = try WriteAheadLog(of: file.logPath) else {
            throw DatabaseError(.io, "\(file.logPath) was removed while the database is in use")
        }
        // Sync before writing the marker, which promises that the log holds this position. That also makes the position
        // durable even if readers block the copy.
        try holder.syncLog()
        let marker = CheckpointMarker(salts: log.salts ?? 0, position: position, isWhole: false)
        try marker.write(to: file.markerPath)
        self.marker = marker
        return try copier.checkpoint()
    }

    /// Truncates the log, whose old frames would otherwise stay in its file; returns false if a reader is using it.
    /// - Precondition: The last checkpoint was complete, and nothing has been committed since or will be meanwhile.
    func truncateLog() throws(DatabaseError) -> Bool {
        // A connection opens the log with its first read.
        _ = try copier.integer("PRAGMA data_version")
        guard try copier.truncateLog() else { return false }
        copiedVersion = nil
        return true
    }

    /// Checkpoints everything, and has the log removed when this object closes its connections, unless others are open.
    func removeLog() throws(DatabaseError) {
        guard try copy(holding: .writer).isComplete else { return }
        // SQLite removes the log when the last connection closes, which may be either one.
        for connection in [holder, copier] { connection.removeLogOnClose() }
    }
}
