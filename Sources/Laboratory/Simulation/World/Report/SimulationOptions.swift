package import LedgerModel
package import Raft

/// The options of one run of the cluster simulation.
package struct SimulationOptions: Sendable {
    /// The seed, which determines every random choice in the run.
    package var seed: UInt64
    /// The initial number of nodes, or nil to draw it from the seed.
    package var nodes: Int?
    /// The number of operations that the clients start before the faults end.
    package var operations: Int
    /// The maximum number of steps before the faults end.
    package var steps: Int
    /// A known bug to switch on, in debug builds only, to test that the checks find it.
    package var knownBug: KnownBug?
    /// A wrong rule to switch on, in a run whose clients send every kind of command.
    package var ledgerBug: LedgerBug?
    /// Whether the cluster has no clients of its own, and serves an ``AgentWorld`` instead.
    var servesStores = false
    /// Receives each line of the trace as it happens, or is nil to keep only the last lines for a failure report.
    package var trace: (@Sendable (String) -> Void)?

    package init(
        seed: UInt64,
        nodes: Int? = nil,
        operations: Int = 300,
        steps: Int = 2_000_000,
        knownBug: KnownBug? = nil,
        trace: (@Sendable (String) -> Void)? = nil
    ) {
        self.seed = seed
        self.nodes = nodes
        self.operations = operations
        self.steps = steps
        self.knownBug = knownBug
        self.trace = trace
    }
}
