import CLIArguments
package import Ledger
import LedgerAPI
package import LedgerClient

/// The section `[cluster]`: where the nodes are, and how the connector identifies itself to them.
package struct ClusterSettings: Sendable {
    package var nodes: [NodeAddress] = []
    /// The client's options, with the connector's token and certificates.
    package var options = ClientOptions()

    package init(nodes: [NodeAddress]) { self.nodes = nodes }

    package init(_ table: SettingsTable) throws(SettingsError) {
        for text in try table.required("nodes", table.texts) {
            guard let node = NodeAddress(text) else {
                throw table.error("nodes", #"must list gRPC addresses, such as "10.0.0.1:7011""#)
            }
            nodes.append(node)
        }
        guard !nodes.isEmpty else { throw table.error("nodes", "must list at least one node") }
        try readCredentials(from: table)
    }

    /// Replaces the token and the certificates with those that the table names, if it names any.
    package mutating func readCredentials(from table: SettingsTable) throws(SettingsError) {
        if let text = try table.secret(inFile: "tokenFile") {
            guard let token = BearerToken(text) else {
                throw table.error("tokenFile", "must contain one token of 16 to 256 characters")
            }
            options.token = token
        }
        if let folder = try table.path("certificates") {
            do {
                options.certificates = try ClientCertificates(folder: folder)
            } catch {
                throw table.error("certificates", "can't be used: \(error)")
            }
        }
    }

    /// Creates a client, which the caller must close.
    package func client(actor: Ledger.Actor = Ledger.Actor(unchecked: "connect")) -> EstoqueClient {
        EstoqueClient(nodes: nodes, actor: actor, options: options)
    }

    /// Runs `body` with a client, and then closes the client.
    package func withClient<Value>(
        _ body: (EstoqueClient) async throws -> Value
    ) async throws -> Value {
        try await client().closing(after: body)
    }
}
