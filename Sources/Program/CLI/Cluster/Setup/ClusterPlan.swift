import ArgumentParser
import Foundation
import Ledger
import LedgerClient
import ProcessSupport
import Raft
import RaftTransport
import SecureWire

/// The validated servers and first admin of a new cluster.
struct ClusterPlan {
    /// A node, and the machine that it runs on.
    struct Server {
        let name: String
        let host: String

        var peer: PeerAddress { PeerAddress(host: host, port: 7001) }
        var rpc: PeerAddress { PeerAddress(host: host, port: 7011) }
        var http: PeerAddress { PeerAddress(host: host, port: 7021) }
    }

    /// The name in the certificates with which the servers take backups.
    static let backupClient = "backup"

    let servers: [Server]
    let admin: String

    /// Parses and validates node arguments of the form `ID=HOST`, and the admin's name.
    init(nodes: [String], admin: String) throws {
        servers = try nodes.map(Self.server)
        self.admin = admin
        guard (1...5).contains(servers.count) else {
            throw ValidationError("name one to five nodes; three are usual")
        }
        for (index, server) in servers.enumerated() {
            guard !servers[..<index].contains(where: { $0.name == server.name }) else {
                throw ValidationError("\(server.name) is named twice: give each node its own name")
            }
            guard !servers[..<index].contains(where: { $0.host == server.host }) else {
                throw ValidationError(
                    "\(server.host) is named twice: give each node its own server"
                )
            }
        }
        // A certificate's name decides its role, so the admin must not share one with a server or a service.
        let taken = servers.map(\.name) + [Self.backupClient, "prometheus", "anonymous"]
        guard Ledger.Actor(admin) != nil, Self.isPlain(admin), !taken.contains(admin) else {
            throw ValidationError(
                "--admin '\(Printable.text(admin))' must be a name of \(Self.plainNames), other than "
                    + taken.joined(separator: ", ")
            )
        }
    }

    private static let plainNames =
        "up to 64 ASCII letters, digits and . - _ that starts with a letter or digit"

    /// Whether a name is safe as a folder's name and as a word in a shell.
    private static func isPlain(_ name: String) -> Bool {
        name.wholeMatch(of: /[A-Za-z0-9][A-Za-z0-9._-]{0,63}/) != nil
    }

    private static func server(_ text: String) throws -> Server {
        let parts = text.split(separator: "=", maxSplits: 1).map(String.init)
        let shown = Printable.text(text)
        guard parts.count == 2 else {
            throw ValidationError("'\(shown)' must be ID=HOST, such as n1=10.0.0.1")
        }
        let server = Server(name: parts[0], host: parts[1].lowercased())
        let taken = ["admin", "authority", "prometheus", backupClient]
        guard isPlain(server.name), !taken.contains(server.name) else {
            throw ValidationError(
                "'\(shown)': a node needs a name of \(plainNames), other than \(taken.joined(separator: ", "))"
            )
        }
        // The last label of a host name is never a number, which catches a mistyped address.
        let isName = server.host.wholeMatch(of: /([a-z0-9-]+\.)*[a-z0-9-]*[a-z][a-z0-9-]*/) != nil
        guard isName || CertifiedHost.address(server.host) != nil, !server.peer.isWildcard else {
            throw ValidationError(
                "'\(shown)': give the IP address or host name at which the other servers reach this one, without a port"
            )
        }
        return server
    }
}
