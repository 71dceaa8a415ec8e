/// Whether a quorum does well without a leader's disk: then, and only then, another leader is worth an election.
///
/// Being ahead shows too little. Disks that are shared stall together and come back nearly so, and of equally slow ones
/// now this is ahead and now that. And who are too few to commit can elect nobody, since a vote needs a disk too.
struct SlowDiskDetector: Sendable {
    private var commit: LogIndex = 0
    /// For so long entries have waited and none was committed.
    private var waitedTicks = 0
    /// For so long the others have been ahead without such a wait being long.
    private var aheadTicks = 0
    private(set) var isDiskSlow = false

    mutating func tick(commit: LogIndex, last: LogIndex, durable: LogIndex, timeoutTicks: Int) {
        waitedTicks = commit == self.commit && commit < last ? waitedTicks + 1 : 0
        self.commit = commit
        aheadTicks = commit > durable && waitedTicks < timeoutTicks ? aheadTicks + 1 : 0
        isDiskSlow = aheadTicks > timeoutTicks
    }
}
