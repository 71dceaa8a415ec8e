import ArgumentParser
import Backup
import ImportExport
import Ledger
import LedgerAPI
import LedgerClient
import ProcessSupport

/// The options that read one node's data when no majority is available.
struct QuorumBypassOptions: ParsableArguments {
    @Flag(help: "Read the node's data even though no majority confirms that it is up to date.")
    var withoutQuorum = false

    @Option(
        help: ArgumentHelp(
            """
            Read the data directory of a stopped node instead of contacting a node. $TMPDIR needs free space for a \
            copy.
            """,
            valueName: "directory"
        ),
        completion: .directory
    )
    var data: String?

    var isUnconfirmed: Bool { withoutQuorum || data != nil }

    /// Returns the position that a node must have applied before it is read, or 0 if the quorum is bypassed.
    func position(at client: EstoqueClient) async throws(EstoqueError) -> Position {
        guard !isUnconfirmed else { return Position(0) }
        do {
            return try await client.position()
        } catch {
            if [.unavailable, .deadlineExceeded].contains(error.code) {
                Terminal.err(
                    "If a majority of the nodes is lost, use --without-quorum or --data to read one node's data."
                )
            }
            throw error
        }
    }

    func warn() { if isUnconfirmed { Terminal.err(BackupLabel.unconfirmedNote) } }
}
