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
        abstract: "Run one node until it is told to stop (SIGINT or SIGTERM).",
        discussion: """
            Every setting can come from a flag, from the environment (ESTOQUE_ID, ESTOQUE_DATA, \
            ESTOQUE_PEER_ADDRESS, …) or from a JSON file given with --config, in falling \
            precedence. The file is one object with the keys id, data, peerAddress, peerListen, rpcAddress, \
            httpAddress, members, cluster, clusterID, join, watchersMax, connectionsMax, changesKept, readMemory, \
            bufferMemory, factsShare, staffAddress, certificates, allowPlaintext, access, visitorHolds, visitorShare, \
            visitorHoldsAll, trustedProxies, storefront, archive, archiveCommand, archiveSeconds, volumes, \
            volumesDays, accessLog, logLevel, logFormat.

            All nodes of a new cluster are started with the same --members and --cluster; \
            afterwards their data directories remember which cluster they belong to.

            A node that joins a cluster which runs is started with --join, the cluster's id, and some \
            members that it can reach; then it waits for 'estoque cluster add'. It is started again with \
            the same flags.

            When going on could break a promise, such as after its log's disk has failed, a node halts with \
            exit code 70, and its data directory refuses every start until 'estoque node clear-halt'.
            """
    )

    @OptionGroup var options: NodeOptions

    @Flag(help: ArgumentHelp("End when standard input does.", visibility: .hidden))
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
        abstract: "Let a node start again that has halted.",
        discussion: """
            A node halts when going on could break a promise: its log's disk has failed, something on it is \
            damaged, or its log contradicts another node's. To put a new node in its place is always safe \
            ('estoque cluster replace'). This is for when the cause is known and mended: a cable, a \
            controller, memory. The next start reads everything from the disk anew, and refuses what is damaged.

            Example: estoque node clear-halt --data /var/lib/estoque
            """
    )

    @Option(help: "The node's data directory.")
    var data: String

    func run() async throws {
        do {
            guard let note = try HaltNote(in: data) else {
                throw CommandFailure("\(data) remembers no halt")
            }
            try note.clear()
            Terminal.out("The node may start again. It had halted: \(note.reason)")
        } catch let failure as CommandFailure {
            throw failure
        } catch {
            throw CommandFailure("\(data) can't be cleared: \(error)")
        }
    }
}
