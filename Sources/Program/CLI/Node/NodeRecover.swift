import ArgumentParser
import Backup
import CLIOutput
import Foundation
import JSON
import Ledger
import LedgerDatabase
import Logging
import Node
import ProcessSupport
import Threads

/// Turns one surviving node into a new single-node cluster, after a majority has been lost.
struct NodeRecover: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "recover",
        abstract: "Continue with one node after a majority of the nodes is permanently lost.",
        discussion: """
            Use this only if the other nodes' disks are gone. If a majority can still be started, do that instead. \
            The node must be stopped.

            Without --accept-loss, the command changes nothing and only prints the last position that the node has. \
            If several nodes survived, choose the one with the highest position. With --accept-loss, the node becomes \
            the first node of a new cluster, which other nodes join as usual. Nodes of the old cluster that reappear \
            later are rejected, and their data must be deleted. The old files stay in the data directory, under \
            replaced-by-ID.

            Example: estoque node recover --data /var/lib/estoque --id n1 --peer-address 10.0.0.1:7001
            """
    )

    @Option(help: "The node's data directory.")
    var data: String

    @OptionGroup var node: BootstrapOptions

    @Flag(help: "Recover the node, and accept that writes after its last position are lost.")
    var acceptLoss = false

    func run() async throws {
        PrivateFiles.restrictNewFiles()
        let cluster = try node.cluster()
        let directory = DataDirectory(path: data)
        do {
            if try SurvivingNode.finish(in: directory) {
                let started = try ClusterBootstrap(
                    in: directory,
                    node: cluster.node,
                    cluster.address
                )
                return try report(started, json: [:], "The interrupted recovery is now complete.")
            }
            let survivor = try SurvivingNode(
                cluster.node,
                in: directory,
                logger: Logger(label: "recover")
            )
            let known = survivor.lastPosition
            let loss = """
                \(cluster.node) has everything up to position \(known). Later writes that the other nodes \
                acknowledged without it are lost. If it was keeping up, those are at most the writes of the last \
                moments.
                """
            guard acceptLoss else {
                try survivor.close()
                throw CommandFailure(
                    "\(loss) Nothing was changed. To recover, run the command again with --accept-loss"
                )
            }
            let position = try survivor.found(cluster)
            let note = "\(loss) New positions begin after \(position)."
            try report(cluster, json: ["knownPosition": .number(known.rawValue)], note)
        } catch {
            throw error as? CommandFailure ?? CommandFailure("could not recover \(data): \(error)")
        }
    }

    private func report(_ cluster: ClusterBootstrap, json: JSONValue, _ note: String) throws {
        let directory = DataDirectory(path: data)
        let reader = try DatabaseFile(path: directory.database, cluster: cluster.id.description)
            .openSnapshotReader()
        let time = try reader.header().ledger.logTime.text
        let settings = StartSettings(
            hasRoles: try reader.hasGrants(),
            volumes: try? String(contentsOfFile: directory.shelf, encoding: .utf8)
        )
        settings.report(
            starting: cluster,
            in: data,
            json: json + ["knownTime": .string(time)],
            notes: [note, "Its last write was at \(time)."]
        ).print(as: node.output)
    }
}
