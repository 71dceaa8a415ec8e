import Foundation
import ProcessSupport
import RaftTransport
import SecureWire

extension ClusterPlan {
    /// Creates `directory` with all folders in it, or leaves nothing behind.
    func write(to directory: String) throws {
        // Only this user may enter the directory, because it holds every private key.
        guard mkdir(directory, 0o700) == 0 else {
            let code = errno
            throw CommandFailure(
                code == EEXIST
                    ? "\(directory) already exists, and nothing is overwritten: name a new directory with --directory"
                    : "could not create \(directory): \(String(cString: strerror(code)))"
            )
        }
        do {
            let root = URL(filePath: directory).standardizedFileURL.path
            try writeCertificates(in: root)
            try writeSettings(in: root)
        } catch {
            try? FileManager.default.removeItem(atPath: directory)
            throw CommandFailure("could not write \(directory): \(error)")
        }
    }

    private func writeCertificates(in root: String) throws {
        try CertificateAuthority.make(
            named: CertificateForAuthority.defaultName,
            in: "\(root)/authority",
            days: CertificateForAuthority.defaultDays
        )
        let authority = try CertificateAuthority(in: "\(root)/authority")
        func issue(to holder: CertificateAuthority.Holder, in folder: String) throws {
            try authority.issue(
                to: holder,
                in: "\(root)/\(folder)",
                days: CertificateOrder.defaultDays
            )
        }
        try issue(to: .client(admin, hosts: []), in: "admin")
        for server in servers {
            let hosts = CertificateOrder.local + [server.host]
            try issue(to: .node(server.name, hosts: hosts), in: "\(server.name)/certificates")
            try issue(
                to: .client(Self.backupClient, hosts: []),
                in: "\(server.name)/backup-certificates"
            )
        }
        let prometheus = "\(root)/prometheus/estoque"
        try FileManager.default.createDirectory(
            atPath: prometheus,
            withIntermediateDirectories: true
        )
        try FileManager.default.copyItem(
            atPath: "\(root)/authority/\(CertificateFolder.authority)",
            toPath: "\(prometheus)/\(CertificateFolder.authority)"
        )
    }

    private func writeSettings(in root: String) throws {
        var files = [
            ("admin/env", adminEnvironment(certificates: "\(root)/admin")),
            ("prometheus/prometheus.yml", prometheusSettings),
        ]
        for server in servers {
            files.append(("\(server.name)/node.json", nodeSettings(of: server)))
            files.append(("\(server.name)/backup.env", backupEnvironment(of: server)))
        }
        for (name, text) in files {
            try Data((text + "\n").utf8).write(to: URL(filePath: "\(root)/\(name)"))
        }
    }

    private func nodeSettings(of server: Server) -> String {
        // On Debian a server's own host name often resolves to 127.0.1.1, which other machines can't reach.
        let listen =
            CertifiedHost.address(server.host) == nil
            ? Server(name: server.name, host: "0.0.0.0") : server
        return """
            {
              "id": "\(server.name)",
              "data": "/var/lib/estoque",
              "peerAddress": "\(server.peer)",
              "peerListen": "\(listen.peer)",
              "rpcAddress": "\(listen.rpc)",
              "httpAddress": "\(listen.http)",
              "members": "\(servers.map { "\($0.name)=\($0.peer)" }.joined(separator: ","))",
              "certificates": "/etc/estoque/certificates",
              "access": "roles",
              "archive": "/var/backups/estoque",
              "logFormat": "json"
            }
            """
    }

    private func backupEnvironment(of server: Server) -> String {
        let ownFirst = [server] + servers.filter { $0.name != server.name }
        return """
            ESTOQUE_NODE=\(ownFirst.map { "\($0.rpc)" }.joined(separator: ","))
            ESTOQUE_CERTIFICATES=/etc/estoque/backup-certificates
            # The number of backups to keep.
            KEEP=14
            """
    }

    private func adminEnvironment(certificates: String) -> String {
        """
        # Source this file to run estoque as \(admin). If you move this folder, correct the path.
        export ESTOQUE_NODE='\(servers.map { "\($0.rpc)" }.joined(separator: ","))'
        export ESTOQUE_CERTIFICATES='\(certificates.replacing("'", with: #"'\''"#))'
        """
    }

    private var prometheusSettings: String {
        func targets(_ address: (Server) -> PeerAddress) -> String {
            servers.map { "'\(address($0))'" }.joined(separator: ", ")
        }
        return """
            global:
              scrape_interval: 15s
              evaluation_interval: 15s
            rule_files: [alerts.yml]
            scrape_configs:
              - job_name: estoque
                scheme: https
                tls_config: {ca_file: estoque/authority.pem}
                authorization: {credentials_file: estoque/token}
                static_configs:
                  - targets: [\(targets(\.http))]
              # node_exporter reports each server's last backup.
              - job_name: node
                static_configs:
                  - targets: [\(targets { PeerAddress(host: $0.host, port: 9100) })]
            """
    }
}
