import ArgumentParser
import Backup
import ImportExport
import Ledger
import LedgerAPI
import LedgerClient
import ProcessSupport

/// The options that read one node's data when no majority is available.
struct QuorumBypassOptions: ParsableArguments {
    @Flag(help: "Take what the node has, although no majority confirms that it is everything.")
    var withoutQuorum = false

    @Option(
        help: ArgumentHelp(
            "Ask no node, and read the data directory of one that is stopped; $TMPDIR needs room for a copy.",
            valueName: "directory"
        ),
        completion: .directory
    )
    var data: String?

    private var isUnconfirmed: Bool { withoutQuorum || data != nil }

    /// Returns the position that a node must have applied before it is read, or 0 if the quorum is bypassed.
    func position(at client: EstoqueClient) async throws(EstoqueError) -> Position {
        guard !isUnconfirmed else { return Position(0) }
        do {
            return try await client.position()
        } catch {
            if [.unavailable, .deadlineExceeded].contains(error.code) {
                Terminal.err(
                    "If most nodes are lost, --without-quorum or --data takes what one of them knows."
                )
            }
            throw error
        }
    }

    func warn() { if isUnconfirmed { Terminal.err(BackupLabel.unconfirmedNote) } }
}
