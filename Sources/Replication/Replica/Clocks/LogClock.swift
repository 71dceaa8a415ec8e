/// The time with which a leader stamps entries, which never goes back and keeps running whatever the wall clocks do.
///
/// Applying an entry raises a stamp that is too early to `previous + 1`. So a wall clock that is set back would freeze
/// the log's time, and with it the expiry of every hold, until that clock caught up. Instead, a leader continues from
/// the log's time:
///
/// - If the agreed time (``ClockComparison``) is later, the log's time jumps to it. Real time passed while no node ran,
///   and holds that were due meanwhile have expired.
/// - If the agreed time is earlier, the log is ahead because some leader's clock was once wrong. The log's time then
///   runs at 90% speed until real time catches up, so three days take thirty to correct. Durations are measured in the
///   log's time, so meanwhile holds and stored answers last a ninth longer, never shorter, and the ages reported for
///   stores are a tenth too small. Timestamps in the journal are ahead, which the status reports.
/// - If no time is agreed, the log's time runs on at normal speed.
///
/// Followers keep the same clock from the entries that they apply, so the next leader continues from it. After a
/// restart the clock resumes at the log's last stamp, so a log that is ahead does not count the downtime. Staleness
/// bounds don't depend on this clock; they use monotonic clocks.
struct LogClock {
    /// The log's time in microseconds at the instant ``asOf``; 0 until an entry has been stamped.
    private var time: UInt64 = 0
    private var asOf = NodeInstant(nanoseconds: 0)
    private var isSlowed = false
    private var lastApplied: UInt64 = 0

    /// Whether an entry with a timestamp has been applied.
    var hasBegun: Bool { time > 0 }

    /// Returns the log's current time in microseconds.
    ///
    /// `shared` is the agreed time, and `own` is the time at which a new log starts if none is agreed. Only a confirmed
    /// leader's reading moves the clock forward. A follower's readings may predate a change of the clocks, and would
    /// make the time jump when it becomes leader.
    mutating func reading(
        now: NodeInstant,
        shared: UInt64?,
        own: UInt64,
        isConfirmed: Bool = true
    ) -> UInt64 {
        guard hasBegun else { return shared ?? own }
        let reached = reached(now)
        if let shared, shared >= reached {
            if isConfirmed { set(shared, now) }
            return shared
        }
        if isSlowed != (shared != nil) {
            set(reached, now)
            isSlowed = shared != nil
        }
        return reached
    }

    /// Updates the clock from the timestamp of the last applied entry.
    mutating func applied(through logTime: UInt64, now: NodeInstant, isLeader: Bool) {
        guard logTime != lastApplied else { return }
        lastApplied = logTime
        // A leader applies its entries some time after it stamped them, so they must not set its clock back.
        if !isLeader || logTime > reached(now) { set(logTime, now) }
    }

    /// Returns the microseconds by which the log's time is ahead of the agreed time, or 0 if it is not ahead.
    func lead(over shared: UInt64, now: NodeInstant) -> UInt64 {
        let reached = reached(now)
        return reached > shared ? reached - shared : 0
    }

    private func reached(_ now: NodeInstant) -> UInt64 {
        let passed = now.nanoseconds(since: asOf) / 1_000
        return time + (isSlowed ? passed / 10 * 9 : passed)
    }

    private mutating func set(_ time: UInt64, _ now: NodeInstant) {
        self.time = time
        asOf = now
    }
}
