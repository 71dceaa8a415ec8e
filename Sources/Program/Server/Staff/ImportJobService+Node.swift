import Node
import RaftTransport
import SecureWire

extension ImportJobService {
    /// Creates the service for a node, whose gRPC port receives the imports.
    init(of configuration: NodeConfiguration, hasRoles: Bool) {
        // A wildcard address can't be dialled, so connect through loopback.
        let rpc = configuration.rpc
        self.init(
            directory: "\(configuration.node.dataDirectory)/imports",
            node: "\(PeerAddress(host: rpc.isWildcard ? "127.0.0.1" : rpc.host, port: rpc.port))",
            certificates: configuration.wire?.folder.path,
            hasRoles: hasRoles
        )
    }
}
