/// Detects that a quorum keeps committing without the leader's disk, which makes a leadership transfer worthwhile.
///
/// It is not enough that the followers are ahead. Shared disks stall and recover together, and equally slow disks take
/// turns being ahead. Nodes that are too few to commit cannot elect a leader either, because a vote needs a disk write.
struct SlowDiskDetector: Sendable {
    private var commit: LogIndex = 0
    /// The number of consecutive ticks in which entries were pending and none committed.
    private var waitedTicks = 0
    /// The number of consecutive ticks in which the commit index was ahead of this node's disk and commits were prompt.
    private var aheadTicks = 0
    private(set) var isDiskSlow = false

    mutating func tick(commit: LogIndex, last: LogIndex, durable: LogIndex, timeoutTicks: Int) {
        waitedTicks = commit == self.commit && commit < last ? waitedTicks + 1 : 0
        self.commit = commit
        aheadTicks = commit > durable && waitedTicks < timeoutTicks ? aheadTicks + 1 : 0
        isDiskSlow = aheadTicks > timeoutTicks
    }
}
