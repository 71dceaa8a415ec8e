/// Slows applying down to the pace of SQLite's writer.
///
/// At the bound of what may be unstored, applying stops until half of it is written, and every caller waits for that.
/// Short waits from half of the bound on keep a node away from it, and leave the writer their processor.
enum ApplyBrake {
    /// At the bound, of a wait that grows evenly: enough for a writer of 25,000 entries a second.
    private static let microsecondsPerEntry = 40
    /// And of one that begins at seven eighths, for a writer that takes seconds for a transaction.
    private static let lastMicrosecondsPerEntry = 1_000
    /// Far less than it takes for others to think that this node can't apply.
    private static let microsecondsMax = 200_000

    /// How long nothing is applied after a turn that has applied so many entries.
    static func microseconds(after entries: Int, unstored: Int, of unstoredMax: Int) -> Int {
        guard entries > 0 else { return 0 }
        func wait(_ atBound: Int, overLast part: Int) -> Int {
            let length = max(unstoredMax / part, 1)
            return entries * atBound * min(max(unstored - unstoredMax + length, 0), length) / length
        }
        let sum =
            wait(microsecondsPerEntry, overLast: 2) + wait(lastMicrosecondsPerEntry, overLast: 8)
        return min(sum, microsecondsMax)
    }
}
