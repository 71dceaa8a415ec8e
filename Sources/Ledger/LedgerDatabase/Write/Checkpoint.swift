import Ledger
import SQLiteSupport

/// Copies what is in the write-ahead log into the database file: the one way in which that happens.
///
/// # Why something is held meanwhile
///
/// A checkpoint of SQLite before 3.51.3 looks at the log's header, and relies on it a moment later. If the
/// log had been copied whole before, a commit may begin it anew in between; SQLite then takes frames of the
/// new log for copied, and never copies them: the database is corrupt. So another connection holds one of two
/// things from before a checkpoint until after it:
///
/// * **the log**, by a read transaction. While somebody reads from the log, no commit can begin it anew. And
///   should the reader find everything copied, so that it reads from the file alone, then nothing is written
///   into the file until it is done.
/// * **the writer**, by a write transaction in which nothing is written. Then there are no commits at all.
///
/// SQLite's own locks see to that, so it holds for commits of other processes too. Nothing else copies the
/// log: see ``Connection/leaveLogAlone()``.
final class Checkpoint {
    /// What is held while pages are copied.
    enum Hold: String {
        /// The writer goes on, and what it commits meanwhile isn't copied.
        case log = "BEGIN"
        /// The writer waits, and everything is copied unless a reader still needs the file as it was.
        case writer = "BEGIN IMMEDIATE"
    }

    /// How far a checkpoint got.
    struct Extent: Equatable {
        /// What was committed when it began, and survives a loss of power since.
        var position: Position
        /// All of the log is in the file: the next transaction begins it anew, unless somebody reads from it.
        var isComplete: Bool
    }

    private let holder: Connection
    let copier: Connection
    private let file: DatabaseFile
    private var marker: CheckpointMarker?
    /// SQLite's number for what the file held when all of the log was in it; it changes with each commit.
    private var copiedVersion: Int64?

    init(_ file: DatabaseFile) throws(DatabaseError) {
        self.file = file
        holder = try file.openForWriting(user: "checkpoint")
        copier = try file.openForWriting(user: "checkpoint")
        holder.setBusyTimeout(milliseconds: file.limits.holdMilliseconds)
    }

    /// Nothing was copied yet, so nobody knows whether the log has anything at all: the writer must be held.
    var isFirst: Bool { copiedVersion == nil }

    /// Copies what is committed; the first time the writer is held in any case.
    ///
    /// - Throws: `.busy` when the writer, or another process, doesn't end its transaction in time.
    func copy(holding hold: Hold) throws(DatabaseError) -> Extent {
        let hold = isFirst ? .writer : hold
        return try holder.transaction(hold.rawValue) { () throws(DatabaseError) in
            // The snapshot is taken by the first read, not by BEGIN.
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

    /// Copies pages; true when all of them are in the file.
    private func copyLog(through position: Position) throws(DatabaseError) -> Bool {
        let log = try WALPrefix(of: file.logPath)
        if isFirst, try log?.hasTransaction() != true { return true }
        guard let log else {
            throw DatabaseError(.io, "\(file.logPath) was removed while the database is in use")
        }
        // Before the note, which promises that the log has all this. And so what is durable doesn't depend on
        // readers that keep pages from being copied.
        try holder.syncLog()
        let marker = CheckpointMarker(salts: log.salts ?? 0, position: position, isWhole: false)
        try marker.write(to: file.markerPath)
        self.marker = marker
        return try copier.checkpoint()
    }

    /// Copies everything, and removes the log once this is gone, unless somebody else has the file open.
    func removeLog() throws(DatabaseError) {
        guard try copy(holding: .writer).isComplete else { return }
        // SQLite does it with the last one.
        for connection in [holder, copier] { connection.removeLogOnClose() }
    }
}
