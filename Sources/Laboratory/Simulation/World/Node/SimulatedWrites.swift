import Raft
import Replica

/// The commands that wait in one node's process, grouped into writes as a gateway would send them.
struct SimulatedWrites {
    struct Command {
        let call: ClientCall
        let stream: Int
        /// The command's number in the order of arrival.
        let number: Int
        /// The node's term when it submitted the command, if it was the leader then.
        var leaderTerm: Term?
    }

    private var gathered: [(command: Command, entry: [UInt8])] = []
    private var submitted: [SubmitToken: [Command?]] = [:]
    private var count = 0
    /// For each stream, the number of the last command that this node submitted and applied as the leader.
    private var lastApplied: [Int: Int] = [:]

    var waitingAttempts: [Attempt] {
        let commands = submitted.values.joined().compactMap { $0 } + gathered.map(\.command)
        return commands.sorted { $0.number < $1.number }.map(\.call.attempt)
    }

    mutating func gather(_ call: ClientCall, _ entry: [UInt8]) {
        count += 1
        gathered.append(
            (Command(call: call, stream: Int(call.attempt.client) % 3, number: count), entry)
        )
    }

    /// Returns the gathered commands as one write, or nil if there are none.
    mutating func takeWrite(deadline: NodeInstant, leaderTerm: Term?) -> Write? {
        guard !gathered.isEmpty else { return nil }
        defer { gathered = [] }
        var write = Write(
            SubmitToken(rawValue: UInt64(count)),
            commands: gathered.map(\.entry),
            deadline: deadline
        )
        write.streams = gathered.map(\.command.stream)
        for index in gathered.indices { gathered[index].command.leaderTerm = leaderTerm }
        submitted[write.token] = gathered.map(\.command)
        return write
    }

    /// Removes and returns the command that a verdict is for.
    mutating func finish(_ token: SubmitToken, _ offset: Int) throws(Violation) -> Command {
        guard let command = submitted[token]?[offset].take() else {
            throw Violation(.scheduling, "a command got a second verdict")
        }
        if submitted[token]?.allSatisfy({ $0 == nil }) == true { submitted[token] = nil }
        return command
    }

    /// Checks that a stream's commands apply in order within one leader's term, where no forwarding can reorder them.
    mutating func checkOrder(ofApplied command: Command, leaderTerm: Term?) throws(Violation) {
        guard leaderTerm != nil, command.leaderTerm == leaderTerm else { return }
        if let last = lastApplied.updateValue(command.number, forKey: command.stream),
            last > command.number
        {
            throw Violation(.scheduling, "\(command.call.intent) was overtaken within its stream")
        }
    }
}
