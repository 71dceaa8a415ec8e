import Foundation
import Synchronization

/// Binds an agent to the first ledger that it meets, by a file with that ledger's identity.
///
/// Without it, an agent of a pilot would send its test sales to the ledger that replaced the pilot. A restored ledger
/// keeps its identity, so agents still send it the sales that it lacks.
package final class LedgerBinding: Sendable {
    /// The error for a cluster that holds a different ledger from the one that this agent is bound to.
    package struct Mismatch: Error, CustomStringConvertible {
        package let description: String
    }

    private let path: String
    private let bound: Mutex<String?>

    /// Reads the binding in an agent's data directory.
    package init(in directory: String) {
        path = directory + "/ledger-id"
        let text = try? String(contentsOfFile: path, encoding: .utf8)
        bound = Mutex(text?.split(whereSeparator: \.isWhitespace).first.map(String.init))
    }

    /// Forgets the ledger, because the agent has a new database.
    package func reset() {
        bound.withLock { $0 = nil }
        unlink(path)
    }

    /// Binds the agent if it is not bound yet.
    ///
    /// An empty identity, as a node reports for a ledger that has none, is accepted.
    ///
    /// - Throws: ``Mismatch`` if the agent is bound to another ledger.
    package func check(_ ledger: String) throws(Mismatch) {
        guard !ledger.isEmpty else { return }
        guard let known = bound.withLock({ $0 }) else { return bind(to: ledger) }
        guard known != ledger else { return }
        throw Mismatch(
            description: """
                this agent's database belongs to ledger \(known), but the cluster holds ledger \(ledger). If the \
                nodes were wiped on purpose, stop the agent and run `estoque store reprovision`. To send its sales to \
                the new ledger instead, stop the agent and delete \(path)
                """
        )
    }

    private func bind(to ledger: String) {
        bound.withLock { $0 = ledger }
        // On a full disk the binding lasts until the agent stops, and is written after the next start.
        try? "\(ledger)\n".write(toFile: path, atomically: true, encoding: .utf8)
    }
}
