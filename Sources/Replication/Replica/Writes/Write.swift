import Raft

/// The commands of one client call, which enter the log in order and are answered individually.
public struct Write: Sendable {
    public enum Priority: Sendable {
        /// Bulk if the commands together cost at least ``WriteSchedulerSettings/quantumBytes``, else interactive.
        case bySize
        /// Interactive, unless a single command costs at least ``WriteSchedulerSettings/quantumBytes``.
        case interactive
        case bulk
        /// Bulk work that keeps the full window even while other clients write.
        case hurried
    }

    public let token: SubmitToken
    public var commands: [[UInt8]]
    /// The time at which commands that are not yet in any log are refused.
    public var deadline: NodeInstant
    public var priority: Priority = .bySize
    /// The ordered streams that this write belongs to; it never overtakes an earlier write in any of them.
    public var streams: [Int] = []
    /// An amount added to the cost of each command, for work that the command's size doesn't reflect.
    public var extraCost: Int = 0
    /// The time at which the write is refused if none of its commands has left the scheduler.
    ///
    /// The later writes of its streams are refused with it, because a store's next facts would only leave a gap.
    public var startDeadline: NodeInstant?

    public init(_ token: SubmitToken, commands: [[UInt8]], deadline: NodeInstant) {
        self.token = token
        self.commands = commands
        self.deadline = deadline
    }
}

/// The outcome of one command of a ``Write``.
public enum WriteResult<Output: Equatable & Sendable>: Equatable, Sendable {
    case answered(Output)
    /// The command was applied at this index, and has no reply.
    case applied(LogIndex)
    /// Nothing was written, because no leader is known or it could not be reached.
    case noLeader
    /// Nothing was written, because too many writes are waiting.
    case overloaded
    /// The command may have been written, or may still be.
    case unknown

    public init(_ refusal: WriteRefusal) { self = refusal == .noLeader ? .noLeader : .overloaded }
}

/// The reason why a command was definitely not written to any log.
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
    /// The cost from which a write counts as bulk, and the minimum that a waiting write counts against
    /// `waitingBytesMax`.
    ///
    /// While other clients write, it is also the size of the bulk window per millisecond of a commit's round trip.
    public var quantumBytes: Int = 4 << 10
    /// The size of the bulk window while no other client writes.
    public var windowBytesMax: Int = 256 << 10
    /// The maximum bytes that may wait in the scheduler; the same limit applies separately to those waiting to be
    /// proposed.
    public var waitingBytesMax: Int = 128 << 20
    /// The percentage of the time that bulk commands may be in flight while other clients write.
    public var bulkShare: Int = 50

    public init() {}

    /// Returns the bytes that a waiting write counts against the limit; the minimum covers its fixed memory overhead.
    func charge(for bytes: Int) -> Int { max(bytes, quantumBytes) }
}
