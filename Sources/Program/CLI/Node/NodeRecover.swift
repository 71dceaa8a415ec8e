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
        abstract: "Go on with one node when most of the others are lost for good.",
        discussion: """
            Where a majority can still come back, start that instead: this is for disks that are gone. The node must \
            be stopped. Without --accept-loss nothing is changed, and you are told up to which position the node \
            knows the ledger; of several survivors take the one that knows most. With it the node becomes the first \
            of a new cluster, which others join as always; machines of the old cluster that turn up later are \
            turned away, and must be deleted. The old files stay in the data directory under replaced-by-ID.

            Example: estoque node recover --data /var/lib/estoque --id n1 --peer-address 10.0.0.1:7001
            """
    )

    @Option(help: "The node's data directory.")
    var data: String

    @OptionGroup var node: BootstrapOptions

    @Flag(help: "You have read what may be missing, and go on without it.")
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
                return try report(started, json: [:], "The recovery that was cut off is done.")
            }
            let survivor = try SurvivingNode(
                cluster.node,
                in: directory,
                logger: Logger(label: "recover")
            )
            let known = survivor.lastPosition
            let loss = """
                \(cluster.node) knows everything up to position \(known). What the others had acknowledged beyond \
                that without it is lost: at most the last moments, if it kept up with them.
                """
            guard acceptLoss else {
                try survivor.close()
                throw CommandFailure("\(loss) Nothing was changed; go on with --accept-loss")
            }
            let position = try survivor.found(cluster)
            let note = "\(loss) New positions begin after \(position)."
            try report(cluster, json: ["knownPosition": .number(known.rawValue)], note)
        } catch let failure as CommandFailure {
            throw failure
        } catch {
            throw CommandFailure("\(data) can't be recovered: \(error)")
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
