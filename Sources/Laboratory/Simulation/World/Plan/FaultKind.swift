/// The kinds of fault that the cluster simulation injects.
enum FaultKind: Int, CaseIterable, Sendable {
    /// The nodes are split into two groups that can't reach each other.
    case partition
    /// One node, often the leader, is cut off from all others.
    case isolation
    /// Some connections work in one direction only.
    case oneWay
    /// The nodes are split into two groups that can both still reach one remaining node.
    case bridge
    /// A random set of links is cut.
    case mesh
    /// A connection breaks, and is re-established.
    case breakage
    /// The network loses, duplicates and delays far more messages than usual.
    case storm
    /// A node's process is killed, but its machine keeps running.
    case kill
    /// A node's machine loses power, and some or all of its unsynced writes.
    case powerCut
    /// A node's machine loses power in the middle of one of its next file operations.
    case powerCutAtWork
    /// All nodes lose power.
    case blackout
    /// A node's process is suspended, and later resumes without noticing.
    case pause
    /// One write to a node's log fails.
    case failingWrite
    /// One sync of a node's log fails, although the next one would succeed.
    case failingSync
    /// A node's syncs become slow.
    case slowDisk
    /// A node's disk runs out of space.
    case fullDisk
    /// A bit flips in a node's log.
    case bitRot
    /// A node's database writes become slow, or block entirely.
    case slowState
    /// One node's wall clock is wrong by up to days for a while, or all wall clocks are set back.
    case clockJump
    /// A node shuts down gracefully, and restarts.
    case stop
    /// A node finds its database damaged.
    case stateRot
    /// A node's disk is copied, and later rolled back to that copy.
    case rewind

    /// The faults that are drawn from a separate generator, and never with a known bug, so that the bugs' seeds stay
    /// valid.
    static let drawnApart: [FaultKind] = [.stateRot, .rewind]
    /// The faults that destroy a node's data, and so may leave a cluster without a quorum for good.
    static let destructive: [FaultKind] = [.bitRot, .stateRot, .rewind]
}
