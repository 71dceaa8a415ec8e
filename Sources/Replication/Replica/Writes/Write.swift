import Raft

/// The commands of one call, which enter the log in their order and are answered one by one.
public struct Write: Sendable {
    public enum Priority: Sendable {
        /// Bulk if the commands together cost at least ``WriteSchedulerSettings/quantumBytes``, else interactive.
        case bySize
        /// Interactive, unless a single command costs that much.
        case interactive
        case bulk
        /// Bulk work that keeps the full window while others write.
        case hurried
    }

    public let token: SubmitToken
    public var commands: [[UInt8]]
    /// Commands that are not in any log by then are refused.
    public var deadline: NodeInstant
    public var priority: Priority = .bySize
    /// A write never overtakes an earlier one with which it shares a stream.
    public var streams: [Int] = []
    /// Added to the cost of each command, for work that its bytes don't show.
    public var extraCost: Int = 0
    /// The write is refused if none of its commands has left the scheduler by then.
    ///
    /// The later writes of its streams are refused with it, because a store's next facts would only leave a gap.
    public var startDeadline: NodeInstant?

    public init(_ token: SubmitToken, commands: [[UInt8]], deadline: NodeInstant) {
        self.token = token
        self.commands = commands
        self.deadline = deadline
    }
}

/// What became of one command of a ``Write``.
public enum WriteResult<Output: Equatable & Sendable>: Equatable, Sendable {
    case answered(Output)
    /// The command was applied at this index, and has no reply.
    case applied(LogIndex)
    /// Nothing was written, because no leader is known or it could not be reached.
    case noLeader
    /// Nothing was written, because too much is waiting.
    case overloaded
    /// The command may have been written, or may still be.
    case unknown

    public init(_ refusal: WriteRefusal) { self = refusal == .noLeader ? .noLeader : .overloaded }
}

/// Why a command was certainly not written.
public enum WriteRefusal: Sendable {
    case noLeader
    case overloaded
}

/// The result of the command at `offset` in a write.
public struct WriteVerdict<Output: Equatable & Sendable>: Sendable {
    public let token: SubmitToken
    public let offset: Int
    public let result: WriteResult<Output>
}

/// The limits of the write scheduler.
public struct WriteSchedulerSettings: Sendable {
    /// The cost from which a write is bulk, and the least that a waiting write counts against the bound.
    ///
    /// While others write, it is also the window for each millisecond of a commit's round trip.
    public var quantumBytes: Int = 4 << 10
    /// The window while nobody else writes.
    public var windowBytesMax: Int = 256 << 10
    /// The bound on the bytes that wait in the scheduler, and separately on those that wait to be proposed.
    public var waitingBytesMax: Int = 128 << 20
    /// The percentage of the time that bulk commands may be in flight while others write.
    public var bulkShare: Int = 50

    public init() {}

    /// What waits takes memory beyond its bytes, however few those are.
    func charge(for bytes: Int) -> Int { max(bytes, quantumBytes) }
}
