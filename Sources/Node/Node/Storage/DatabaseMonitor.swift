import Replica
import SQLiteSupport

/// Detects that the database has fallen behind the applied entries or has stalled, and why.
struct DatabaseMonitor {
    enum StallReason: String, CaseIterable {
        case full
        /// Another process holds a lock on the file, or a read transaction that prevents the WAL from being reset.
        case held
        /// The database accepts no writes, for an unknown reason.
        case stalled
    }

    /// The timeout is multiplied by this while the database shows activity; it stays finite in case of a retry loop.
    private static let timeoutFactorWhileActive: UInt64 = 10

    /// The reason why the database accepts no writes, or nil if it is healthy.
    private(set) var trouble: StallReason?
    /// A description of the processes that have locked the database.
    private(set) var holders: String?
    private var isFull = false
    /// The time since which changes have been waiting without any commit.
    private var waitingSince: NodeInstant?
    private var activityCount = 0
    private var workedAt = NodeInstant(nanoseconds: 0)
    private var nextHolderCheck = NodeInstant(nanoseconds: 0)
    private let timeoutNanoseconds: UInt64

    init(timeoutMilliseconds: UInt64) {
        timeoutNanoseconds = timeoutMilliseconds * 1_000_000
    }

    mutating func failed(_ error: DatabaseError) { isFull = error.code == .full }

    mutating func committed(at now: NodeInstant) {
        isFull = false
        waitingSince = now
    }

    /// Records that the database is active if its activity counter has changed, even in a long transaction.
    ///
    /// Activity doesn't end a stall, because a checkpoint can copy earlier commits while another process locks the
    /// file.
    mutating func note(activityCount: Int, at now: NodeInstant) {
        if trouble == nil, activityCount != self.activityCount { workedAt = now }
        self.activityCount = activityCount
    }

    /// Updates `trouble` from the size of the backlog of unstored entries and the time since the last commit.
    mutating func check(backlog: Int, of backlogMax: Int, at now: NodeInstant) {
        if backlog == 0 {
            waitingSince = nil
        } else if waitingSince == nil {
            waitingSince = now
        }
        let isAtWork = now.nanoseconds(since: workedAt) < timeoutNanoseconds
        let timeout = (isAtWork ? Self.timeoutFactorWhileActive : 1) * timeoutNanoseconds
        let isOverdue = waited(at: now) >= timeout
        // A slow transaction does no harm until the backlog is half full.
        let isStuck = backlog >= backlogMax / 2 && isOverdue
        trouble = isFull ? .full : !isStuck ? nil : holders == nil ? .stalled : .held
        if trouble == nil { holders = nil }
    }

    /// Returns the nanoseconds for which applied changes have been waiting without any commit.
    func waited(at now: NodeInstant) -> UInt64 { waitingSince.map(now.nanoseconds(since:)) ?? 0 }

    /// Returns whether it is time to look up which processes lock the file, which is done periodically during a stall.
    mutating func shouldFindHolders(at now: NodeInstant) -> Bool {
        guard let trouble, trouble != .full, now >= nextHolderCheck else { return false }
        nextHolderCheck = now.advanced(byNanoseconds: 2 * timeoutNanoseconds)
        return true
    }

    mutating func heldBy(_ holders: String?) { if trouble != nil { self.holders = holders } }
}
