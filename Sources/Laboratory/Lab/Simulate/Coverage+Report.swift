import LedgerModel
import ProcessSupport

extension Coverage {
    /// The number of worlds in which everything is expected to occur.
    private static let longRun = 1_000

    /// Prints the counts, and returns false if the run was long and yet something never occurred.
    func report(worlds: Int) -> Bool {
        for line in lines { Terminal.out(line) }
        guard worlds >= Self.longRun, !missing.isEmpty else { return true }
        Terminal.out("never occurred: \(missing.joined(separator: ", "))")
        return false
    }
}
