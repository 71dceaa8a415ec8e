import Synchronization

/// Collects the lines whose costs have more decimal places than the ledger keeps, so that the import can report them.
final class RoundedLines: Sendable {
    private let lines = Mutex(Set<Int>())

    func add(_ line: Int) { lines.withLock { _ = $0.insert(line) } }

    var note: String? {
        lines.withLock { lines in
            guard let first = lines.min() else { return nil }
            let which =
                lines.count == 1 ? "line \(first)" : "\(lines.count) lines, from line \(first)"
            return """
                The cost was rounded on \(which): a line's total has the decimal places of its currency, and the cost \
                of a unit or a pack has four more.
                """
        }
    }
}
