package import Logging
package import NodeInterface

/// Warns if a ledger has access grants that this node doesn't enforce.
///
/// An operator who created grants believes that the ledger is protected. But a node may still run with
/// `--access open`, and nothing else would reveal that, because every request succeeds.
package struct OpenLedgerWarning: Sendable {
    private let grants: GrantTable
    private let enforcesRoles: Bool

    /// Logs the warning now, or when the ledger gets its first grant.
    package init(_ grants: GrantTable, enforcesRoles: Bool, logger: Logger) {
        self.grants = grants
        self.enforcesRoles = enforcesRoles
        guard !enforcesRoles else { return }
        grants.whenGranted {
            logger.warning(
                """
                THIS NODE IS OPEN: the ledger has grants, but they are not enforced here, so anyone who reaches \
                the node can read and change everything; restart it with --access roles
                """
            )
        }
    }

    /// A gauge of the number of unenforced grants, meant for alerting.
    package var sample: NodeMetrics.Sample {
        .gauge("estoque_access_grants_unenforced", enforcesRoles ? 0 : Double(grants.count))
            .help("Grants in the ledger while this node runs with --access open.")
    }
}
