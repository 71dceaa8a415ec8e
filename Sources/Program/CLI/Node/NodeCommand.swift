import ArgumentParser
import Node
import ProcessSupport
import Server
import Threads

struct NodeCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "node",
        abstract: "Run a node of the cluster.",
        subcommands: [NodeStart.self, NodeCheckConfig.self, NodeClearHalt.self, NodeRecover.self]
    )
}

struct NodeStart: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "start",
        abstract: "Run one node until it receives SIGINT or SIGTERM.",
        discussion: """
            Each setting can come from a flag, from the environment (ESTOQUE_ID, ESTOQUE_DATA, ESTOQUE_PEER_ADDRESS, \
            …) or from a JSON file given with --config. A flag overrides the environment, which overrides the file. \
            The file is one object with the keys id, data, peerAddress, peerListen, rpcAddress, httpAddress, members, \
            cluster, clusterID, join, watchersMax, connectionsMax, changesKept, readMemory, bufferMemory, factsShare, \
            staffAddress, certificates, allowPlaintext, access, hostNames, visitorHolds, visitorShare, \
            visitorHoldsAll, trustedProxies, storefront, archive, archiveCommand, archiveSeconds, volumes, \
            volumesDays, accessLog, logLevel, logFormat.

            Start all nodes of a new cluster with the same --members and --cluster. After the first start, each data \
            directory records which cluster it belongs to.

            To join a running cluster, start the node with --join, the cluster id, and some members that it can \
            reach. It then waits for 'estoque cluster add'. Use the same flags when you restart it.

            If continuing could lose or corrupt acknowledged writes, for example after its log's disk has failed, the \
            node halts with exit code 70. It then refuses to start until you run 'estoque node clear-halt'.
            """
    )

    @OptionGroup var options: NodeOptions

    @Flag(help: ArgumentHelp("Exit when standard input is closed.", visibility: .hidden))
    var exitWithParent = false

    func run() async throws {
        PrivateFiles.restrictNewFiles()
        let configuration = try options.resolve()
        if exitWithParent { ParentWatch.begin() }
        try await NodeProcess(configuration).run()
    }
}

struct NodeCheckConfig: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "check-config",
        abstract: "Check the settings of a node without starting it, and print them."
    )

    @OptionGroup var options: NodeOptions

    func run() async throws {
        Terminal.out(try options.resolve().summary)
    }
}

struct NodeClearHalt: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "clear-halt",
        abstract: "Allow a halted node to start again.",
        discussion: """
            A node halts when continuing could lose or corrupt acknowledged writes: its log's disk has failed, its \
            data is damaged, or its log contradicts another node's. Replacing the node is always safe ('estoque \
            cluster replace'). Use this command only if you have found and fixed the cause, such as a cable, a \
            controller or memory. The next start reads everything from the disk again, and refuses damaged data.

            Example: estoque node clear-halt --data /var/lib/estoque
            """
    )

    @Option(help: "The node's data directory.")
    var data: String

    func run() async throws {
        do {
            guard let note = try HaltNote(in: data) else {
                throw CommandFailure(
                    "\(data) has no record of a halt, so there is nothing to clear"
                )
            }
            try note.clear()
            Terminal.out("The node may start again. It had halted because: \(note.reason)")
        } catch {
            throw error as? CommandFailure
                ?? CommandFailure("could not clear the halt in \(data): \(error)")
        }
    }
}
