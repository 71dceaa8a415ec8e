/// The time that a leader stamps entries with: it never goes back, and runs on whatever wall clocks do.
///
/// Apply makes a stamp that is too early `previous + 1`, so a clock that is set back would make the log's time
/// stand still, and with it every hold, until that clock has caught up. So a leader goes on from where the
/// log is:
///
/// - Where the time that counts (``ClockComparison``) is later, that is the log's at once. Time did pass
///   while no node ran, and holds that ended meanwhile have ended.
/// - Where it is earlier, the log is ahead, since a leader's clock was wrong once. Its time runs on at nine
///   tenths of its pace until it is caught up with: three days come back in thirty. What lasts for some
///   time is counted from the log's time to the log's time, so that holds and remembered answers last a
///   ninth longer until then, never shorter, and stores' ages are told a tenth too small. Times of
///   day in the journal are ahead, which the status says.
/// - Where none counts, it runs on at its own pace.
///
/// Followers keep the same clock by what they apply, so that whoever leads next goes on from there. Only a
/// start begins where the log ended: while its time is ahead, the time without any node is missing.
/// Ages of a node's state have nothing to do with it: they are measured with monotonic clocks.
struct LogClock {
    /// The log's time in microseconds, as of ``asOf``; 0 while nothing was ever stamped.
    private var time: UInt64 = 0
    private var asOf = NodeInstant(nanoseconds: 0)
    private var isSlowed = false
    private var lastApplied: UInt64 = 0

    /// Whether an entry with a time was applied.
    var hasBegun: Bool { time > 0 }

    /// The time now, in microseconds: `shared` is the time that counts, and `own` where a new log begins when
    /// there is none.
    ///
    /// Only what a leader has confirmed moves the log's time on: followers may go by what was told of clocks that have
    /// been set since, and would leap by it when they lead.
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

    /// Entries were applied, the last one at this time.
    mutating func applied(through logTime: UInt64, now: NodeInstant, isLeader: Bool) {
        guard logTime != lastApplied else { return }
        lastApplied = logTime
        // A leader's own entries come back to it later than they were stamped.
        if !isLeader || logTime > reached(now) { set(logTime, now) }
    }

    /// By how many microseconds it is ahead of the time that counts.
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
