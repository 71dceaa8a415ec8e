import ArgumentParser
import CLIOutput
import Node
import Raft
import RaftTransport

/// The options that name the first node of a restored or recovered cluster.
struct BootstrapOptions: ParsableArguments {
    @Option(help: "The node's name, such as n1.")
    var id: String

    @Option(help: "The HOST:PORT at which other nodes will reach this node.")
    var peerAddress: String

    @Option(help: "The output format: table for people, json for programs.")
    var output: OutputFormat = .table

    func cluster() throws -> ClusterBootstrap {
        guard let node = NodeID(id) else {
            throw ValidationError(
                "--id \(id) is not a valid node name. Use 1 to 64 printable ASCII characters without spaces"
            )
        }
        guard let address = PeerAddress(peerAddress) else {
            throw ValidationError(
                "--peer-address \(peerAddress) must be HOST:PORT, such as 10.0.0.1:7001"
            )
        }
        return ClusterBootstrap(node: node, address: address)
    }
}
