package import Raft

/// The commands of one call, which enter the log in their order and are answered one by one.
package struct Write: Sendable {
    package enum Priority: Sendable {
        /// Bulk if the commands together cost at least ``WriteSchedulerSettings/quantumBytes``, else interactive.
        case bySize
        /// Interactive, unless a single command costs that much.
        case interactive
        case bulk
        /// Bulk work that keeps the full window while others write.
        case hurried
    }

    package let token: SubmitToken
    package var commands: [[UInt8]]
    /// Commands that are not in any log by then are refused.
    package var deadline: NodeInstant
    package var priority: Priority = .bySize
    /// A write never overtakes an earlier one with which it shares a stream.
    package var streams: [Int] = []
    /// Added to the cost of each command, for work that its bytes don't show.
    package var extraCost: Int = 0
    /// The write is refused if none of its commands has left the scheduler by then.
    ///
    /// The later writes of its streams are refused with it, because a store's next facts would only leave a gap.
    package var startDeadline: NodeInstant?

    package init(_ token: SubmitToken, commands: [[UInt8]], deadline: NodeInstant) {
        self.token = token
        self.commands = commands
        self.deadline = deadline
    }
}

/// What became of one command of a ``Write``.
package enum WriteResult<Output: Equatable & Sendable>: Equatable, Sendable {
    case answered(Output)
    /// The command was applied at this index, and has no reply.
    case applied(LogIndex)
    /// Nothing was written, because no leader is known or it could not be reached.
    case noLeader
    /// Nothing was written, because too much is waiting.
    case overloaded
    /// The command may have been written, or may still be.
    case unknown

    package init(_ refusal: WriteRefusal) { self = refusal == .noLeader ? .noLeader : .overloaded }
}

/// Why a command was certainly not written.
package enum WriteRefusal: Sendable {
    case noLeader
    case overloaded
}

/// The result of the command at `offset` in a write.
package struct WriteVerdict<Output: Equatable & Sendable>: Sendable {
    package let token: SubmitToken
    package let offset: Int
    package let result: WriteResult<Output>
}

/// The limits of the write scheduler.
package struct WriteSchedulerSettings: Sendable {
    /// The cost from which a write is bulk, and the least that a waiting write counts against the bound.
    ///
    /// While others write, it is also the window for each millisecond of a commit's round trip.
    package var quantumBytes: Int = 4 << 10
    /// The window while nobody else writes.
    package var windowBytesMax: Int = 256 << 10
    /// The bound on the bytes that wait, in each of the two classes.
    package var waitingBytesMax: Int = 128 << 20
    /// The percentage of the time that bulk commands may be in flight while others write.
    package var bulkShare: Int = 50

    package init() {}

    /// What waits takes memory beyond its bytes, however few those are.
    func charge(for bytes: Int) -> Int { max(bytes, quantumBytes) }
}
