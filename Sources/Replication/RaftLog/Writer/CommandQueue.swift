/// The commands that are waiting for the log writer's thread, with the writer's metrics and lifecycle flags.
struct CommandQueue: Sendable {
    private var commands: [LogCommand] = []
    var metrics = LogMetrics()
    /// Whether the writer should stop once the queue is empty.
    var isClosing = false
    /// Whether the writer has stopped, after which new commands are dropped.
    private(set) var hasEnded = false

    /// Adds commands at the end.
    mutating func append(_ new: some Collection<LogCommand>) {
        guard !hasEnded else { return }
        commands.append(contentsOf: new)
    }

    /// Moves all queued commands into `taken` by swapping the arrays; returns false if there are none.
    mutating func take(into taken: inout [LogCommand]) -> Bool {
        taken.removeAll(keepingCapacity: true)
        guard !commands.isEmpty else { return false }
        swap(&commands, &taken)
        return true
    }

    /// Drops the queued commands, and any that are added later.
    mutating func end() {
        hasEnded = true
        commands = []
    }
}
