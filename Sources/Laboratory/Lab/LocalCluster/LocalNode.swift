import FreePorts
import LedgerClient

/// The addresses and files of one node of a local cluster.
struct LocalNode: Sendable {
    var id: String
    var peer: NodeAddress
    var rpc: NodeAddress
    var http: NodeAddress
    /// The node's data directory.
    var data: String
    /// The path of the node's log file.
    var log: String
    /// The node's certificate folder, or nil if it doesn't use TLS.
    var certificates: String?
    /// Whether the node admits only callers who have been granted a role.
    var hasRoles = false
    /// The address of the pages for staff, if the node has one.
    var staff: NodeAddress?

    static let clusterName = "estoque"

    /// Plans nodes n1, n2, … on free loopback ports, with their files under `directory`.
    static func plan(_ count: Int, in directory: String) throws -> [LocalNode] {
        let ports = try FreePorts.take(count * 3)
        return (0..<count).map { index in
            func address(_ port: Int) -> NodeAddress { NodeAddress(host: "127.0.0.1", port: port) }
            let id = "n\(index + 1)"
            return LocalNode(
                id: id,
                peer: address(ports[index * 3]),
                rpc: address(ports[index * 3 + 1]),
                http: address(ports[index * 3 + 2]),
                data: "\(directory)/\(id)",
                log: "\(directory)/\(id).log"
            )
        }
    }

    /// Returns the arguments with which `estoque` starts this node.
    func arguments(members: [LocalNode]) -> [String] {
        [
            "node", "start", "--exit-with-parent",
            "--id", id,
            "--cluster", Self.clusterName,
            "--data", data,
            "--peer-address", "\(peer)",
            "--rpc-address", "\(rpc)",
            "--http-address", "\(http)",
            "--members", members.map { "\($0.id)=\($0.peer)" }.joined(separator: ","),
        ] + (certificates.map { ["--certificates", $0] } ?? [])
            + (hasRoles ? ["--access", "roles"] : [])
            + (staff.map { ["--staff-address", "\($0)"] } ?? [])
    }
}
