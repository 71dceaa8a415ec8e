/// Limits on scripts, so that no script, however hostile, can hang or crash the runner.
package struct ScriptLimits: Sendable {
    package var fileBytesMax = 4 << 20
    package var lineBytesMax = 1 << 20
    /// The maximum number of nodes in a scenario.
    package var nodesMax = 64
    /// The maximum for any number except a seed, which keeps the core's counters far from overflow.
    package var numberMax: UInt64 = 1_000_000_000_000_000
    /// The maximum number of ticks in one command.
    package var ticksMax: UInt64 = 1_000_000
    /// The maximum number of turns of one `converge`.
    package var turnsMax: UInt64 = 100_000
    /// The maximum number of errors reported for one file, since a file that isn't a script has one on every line.
    package var errorsMax = 20

    package init() {}
}
