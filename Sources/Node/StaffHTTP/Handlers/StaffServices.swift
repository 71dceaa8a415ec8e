package import Access
package import Reports

/// The services of a node's process that the routes for staff use, at both addresses.
package struct StaffServices: Sendable {
    /// Runs the imports of uploaded files; nil with `--access open` and no staff address.
    package var imports: (any ImportService)?
    /// The ledger's grants, which exist even if this node doesn't enforce them.
    package var grants = GrantTable()
    /// The one-time codes that this node has made, shared with gRPC.
    package var tillCodes: TillCodes?
    package var reports: ReportService?

    package init() {}
}
