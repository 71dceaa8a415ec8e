package import CLIOutput
package import JSON
package import Node
import Raft

/// The settings with which the first node of a restored or recovered cluster must be started.
package struct StartSettings {
    var hasRoles = false
    var hasTLS = false
    var volumes: String?
    package var archive: String?

    package init(hasRoles: Bool, hasTLS: Bool = false, volumes: String?) {
        self.hasRoles = hasRoles
        self.hasTLS = hasTLS
        self.volumes = volumes
    }

    /// The certificate folder that the production guide uses.
    ///
    /// If the certificates are elsewhere, the suggested command fails instead of starting the node without TLS.
    private static let certificates = "/etc/estoque/certificates"

    /// Returns the report of a restore or a recovery, which ends with the command that starts the node.
    package func report(
        starting cluster: ClusterBootstrap,
        in data: String,
        json: JSONValue,
        notes: [String]
    ) -> Report {
        let member = "\(cluster.node)=\(cluster.address)"
        var arguments = [
            "estoque", "node", "start", "--id", "\(cluster.node)", "--data", data,
            "--cluster-id", "\(cluster.id)", "--members", member,
            "--peer-address", "\(cluster.address)",
        ]
        if hasRoles { arguments += ["--access", "roles"] }
        if hasTLS { arguments += ["--certificates", Self.certificates] }
        if let volumes { arguments += ["--volumes", volumes] }
        if let archive { arguments += ["--archive", archive] }
        let command = arguments.map(Self.quoted).joined(separator: " ")
        let lacking = [hasTLS ? nil : "--certificates", archive == nil ? "--archive" : nil]
            .compactMap(\.self)
        let advice = """
            If the node has a settings file, set "clusterID": "\(cluster.id)" and "members": "\(member)" there, and \
            remove "join". Otherwise start it as below, and add its other settings, such as \
            \((["--rpc-address", "--http-address"] + lacking).joined(separator: ", ")):
            """
        let identity: JSONValue = [
            "clusterId": .string(cluster.id.description), "startCommand": .string(command),
        ]
        return Report(json: identity + json, tables: [], notes: notes + [advice, command])
    }

    /// Quotes a word for the shell, if it contains special characters.
    private static func quoted(_ word: String) -> String {
        let isPlain = word.allSatisfy { $0.isLetter || $0.isNumber || "-_=:/.,+@".contains($0) }
        return isPlain ? word : "'\(word.replacing("'", with: #"'\''"#))'"
    }
}
