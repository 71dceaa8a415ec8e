import ArgumentParser

/// The command-line options for seeded simulation runs.
struct SeedOptions: ParsableArguments {
    @Option(
        name: .long,
        help: "The seed of the simulation (default with --seeds: a random seed, which is printed)."
    )
    var seed: UInt64?

    @Option(
        name: .long,
        help: "The number of runs, with consecutive seeds starting at --seed (default: 1)."
    )
    var seeds: UInt64?

    @Option(
        name: .long,
        help:
            "The initial number of nodes, from 1 to 5 (default: chosen by the seed; with --agents, none)."
    )
    var nodes: Int?

    @Option(
        name: .long,
        help: "The number of client operations to start before the faults stop (default: 300)."
    )
    var operations: Int?

    @Option(
        name: .long,
        help: "The maximum number of events before the faults stop (default: 2000000)."
    )
    var steps: Int?

    @Flag(
        name: .long,
        help:
            "Simulate store agents instead of a cluster, with long outages and cloned or lost databases."
    )
    var agents = false

    @Option(
        name: .long,
        help: "With --agents: the number of stores, from 10 to 1000 (default: one to three)."
    )
    var stores: Int?

    /// Whether the user asked for a seeded simulation.
    var isSelected: Bool { seed != nil || seeds != nil }

    /// Throws if a value is out of range, or if the options contradict each other.
    func validateTogether() throws {
        if let seeds, !(1...1_000_000_000).contains(seeds) {
            throw ValidationError("--seeds must be between 1 and 1000000000.")
        }
        if let seed, seed > UInt64.max - (seeds ?? 1) {
            throw ValidationError("--seed is too large: --seed plus --seeds must fit in 64 bits.")
        }
        if nodes != nil, stores != nil {
            throw ValidationError(
                "--nodes cannot be used with --stores, whose runs would take too long."
            )
        }
        if let stores, !agents || !(10...1_000).contains(stores) {
            throw ValidationError("--stores requires --agents, and must be between 10 and 1000.")
        }
        if let nodes, !(1...5).contains(nodes) {
            throw ValidationError("--nodes must be between 1 and 5.")
        }
        if agents, operations != nil || steps != nil {
            throw ValidationError(
                "--operations and --steps cannot be used with --agents, where the seed decides the length."
            )
        }
        if let operations, !(1...1_000_000).contains(operations) {
            throw ValidationError("--operations must be between 1 and 1000000.")
        }
        if let steps, !(1...1_000_000_000).contains(steps) {
            throw ValidationError("--steps must be between 1 and 1000000000.")
        }
    }
}
