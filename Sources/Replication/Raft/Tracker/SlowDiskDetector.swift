/// Detects that a quorum keeps committing without the leader's disk, which makes a leadership transfer worthwhile.
///
/// It is not enough that the followers are ahead. Shared disks stall and recover together, and equally slow disks take
/// turns being ahead. Nodes that are too few to commit cannot elect a leader either, because a vote needs a disk write.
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
