import ArgumentParser
import CLIOutput
import Node
import Raft
import RaftTransport

/// The options that name the first node of a restored or recovered cluster.
struct BootstrapOptions: ParsableArguments {
    @Option(help: "The node's name, such as n1.")
    var id: String

    @Option(help: "HOST:PORT on which other nodes will reach it.")
    var peerAddress: String

    @Option(help: "table for people, json for programs.")
    var output: OutputFormat = .table

    func cluster() throws -> ClusterBootstrap {
        guard let node = NodeID(id) else { throw ValidationError("--id \(id) is no node's name") }
        guard let address = PeerAddress(peerAddress) else {
            throw ValidationError("--peer-address \(peerAddress) is not HOST:PORT")
        }
        return ClusterBootstrap(node: node, address: address)
    }
}
