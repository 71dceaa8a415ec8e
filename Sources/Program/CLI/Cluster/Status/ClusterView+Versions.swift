import LedgerAPI

/// The versions of Estoque that the members run.
extension ClusterView {
    /// Returns a node's program version, or nil if the node is unreachable.
    func version(of node: String) -> String? { reports.compactMap { $0.versions[node] }.first }

    var versionNote: String? {
        let versions = Set(members.map { version(of: $0.node) })
        guard versions.count > 1 else {
            return versions.first?.map { "All nodes run version \($0)." }
        }
        let each = members.map { "\($0.node) \(version(of: $0.node) ?? "unknown")" }
        return "Versions: \(each.joined(separator: ", "))."
    }
}
