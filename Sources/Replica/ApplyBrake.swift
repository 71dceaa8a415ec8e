/// Slows applying down to the pace of SQLite's writer.
///
/// At the bound of what may be unstored, applying stops until half of it is written, and every caller waits for that.
/// Short waits from half of the bound on keep a node away from it, and leave the writer their processor.
enum ApplyBrake {
    /// At the bound: enough for a writer of 25,000 entries a second.
    private static let microsecondsPerEntry = 40
    /// Far less than it takes for others to think that this node can't apply.
    private static let microsecondsMax = 20_000

    /// How long nothing is applied after a turn that has applied so many entries.
    static func microseconds(after entries: Int, unstored: Int, of unstoredMax: Int) -> Int {
        let half = max(unstoredMax / 2, 1)
        guard entries > 0, unstored > half else { return 0 }
        let atBound = min(entries * microsecondsPerEntry, microsecondsMax)
        return atBound * min(unstored - half, half) / half
    }
}
