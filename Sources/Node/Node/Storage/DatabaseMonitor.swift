import Replica
import SQLiteSupport

/// Detects that the database has fallen behind the applied entries or has stalled, and why.
struct DatabaseMonitor {
    enum StallReason: String, CaseIterable {
        case full
        /// Another process holds the file: a lock, or a read transaction that keeps its log from beginning anew.
        case held
        /// It takes nothing, and nobody knows why.
        case stalled
    }

    /// A database at work gets so many times the patience: it may be trying the same again and again.
    private static let timeoutFactorWhileActive: UInt64 = 10

    /// What keeps the database from taking anything, once that is so.
    private(set) var trouble: StallReason?
    /// Who holds the database, in words.
    private(set) var holders: String?
    private var isFull = false
    /// Since when something waits and nothing was taken.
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

    /// A pulse that has changed shows a database at work, however long its transaction or checkpoint takes.
    ///
    /// It ends no trouble: what was committed earlier can be copied while another process holds the file.
    mutating func note(activityCount: Int, at now: NodeInstant) {
        if trouble == nil, activityCount != self.activityCount { workedAt = now }
        self.activityCount = activityCount
    }

    /// Judges by how much is applied and not in the database, of how much may be.
    mutating func check(backlog: Int, of backlogMax: Int, at now: NodeInstant) {
        if backlog == 0 {
            waitingSince = nil
        } else if waitingSince == nil {
            waitingSince = now
        }
        let isAtWork = now.nanoseconds(since: workedAt) < timeoutNanoseconds
        let timeout = (isAtWork ? Self.timeoutFactorWhileActive : 1) * timeoutNanoseconds
        let isOverdue = waited(at: now) >= timeout
        // With room to spare nobody need care how long a transaction takes.
        let isStuck = backlog >= backlogMax / 2 && isOverdue
        trouble = isFull ? .full : !isStuck ? nil : holders == nil ? .stalled : .held
        if trouble == nil { holders = nil }
    }

    /// How long what is applied has waited while the database took nothing.
    func waited(at now: NodeInstant) -> UInt64 { waitingSince.map(now.nanoseconds(since:)) ?? 0 }

    /// Whether to find out who holds the file, which is done now and then while it is stuck.
    mutating func shouldFindHolders(at now: NodeInstant) -> Bool {
        guard let trouble, trouble != .full, now >= nextHolderCheck else { return false }
        nextHolderCheck = now.advanced(byNanoseconds: 2 * timeoutNanoseconds)
        return true
    }

    mutating func heldBy(_ holders: String?) { if trouble != nil { self.holders = holders } }
}
