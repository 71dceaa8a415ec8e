import CLI
import Foundation
import Ledger
import LedgerAPI
import LedgerClient
import ProcessSupport
import SecureWire
import Server
import Synchronization

/// A cluster of real node processes on this machine's loopback interface, made of this very program.
///
/// The nodes end when ``stop(keepingFiles:)`` is called, and also when this process dies.
final class LocalCluster: Sendable {
    let nodes: [LocalNode]
    let directory: WorkDirectory
    /// Asks the nodes for their state.
    let probe: ClusterProbe
    private let executable: String
    private let children: Mutex<[ChildProcess?]>

    /// How long a node may take to end before it is killed.
    private static let stopTimeout = Duration.seconds(5)

    private init(
        nodes: [LocalNode],
        directory: WorkDirectory,
        certificates: ClientCertificates?,
        token: BearerToken?,
        executable: String
    ) {
        self.nodes = nodes
        self.directory = directory
        self.executable = executable
        probe = ClusterProbe(nodes.map(\.rpc), certificates: certificates, token: token)
        children = Mutex(nodes.map { _ in nil })
    }

    /// Starts the nodes and waits until one of them leads.
    ///
    /// - Parameters:
    ///   - count: How many nodes.
    ///   - directory: Where they keep their files; a temporary directory when nil.
    ///   - isSecure: Whether they speak TLS, with certificates made for them.
    ///   - hasRoles: Whether they let in nobody but `admin`, which is the name in the clients' certificate.
    ///   - executable: The program; this one by default.
    /// - Returns: The cluster, with a leader.
    /// - Throws: Why there is none, with the nodes' last words.
    static func start(
        nodes count: Int,
        directory: String? = nil,
        isSecure: Bool = false,
        hasRoles: Bool = false,
        executable: String = SiblingProgram.path(of: "estoque") ?? "estoque"
    ) async throws -> LocalCluster {
        let directory = try WorkDirectory(named: directory)
        let cluster: LocalCluster
        do {
            var nodes = try LocalNode.plan(count, in: directory.path)
            let certificates =
                isSecure ? try makeCertificates(for: &nodes, in: directory.path) : nil
            let token = hasRoles ? try shareToken(of: &nodes) : nil
            cluster = LocalCluster(
                nodes: nodes,
                directory: directory,
                certificates: certificates,
                token: token,
                // A link to ourselves means someone else in the child.
                executable: URL(fileURLWithPath: executable).resolvingSymlinksInPath().path
            )
        } catch {
            directory.removeIfTemporary()
            throw error
        }
        do {
            for index in cluster.nodes.indices { try cluster.start(index) }
            _ = try await cluster.waitForLeader(within: .seconds(30))
            if hasRoles { try await cluster.probe.letIn(clientName) }
        } catch {
            await cluster.stop(keepingFiles: true)
            throw error
        }
        return cluster
    }

    /// The name in the clients' certificate.
    private static let clientName = Ledger.Actor(unchecked: "admin")

    /// Has all nodes keep the same token for their machine, which is the same one.
    private static func shareToken(of nodes: inout [LocalNode]) throws -> BearerToken {
        let token = BearerToken()
        for index in nodes.indices {
            nodes[index].hasRoles = true
            try FileManager.default.createDirectory(
                atPath: nodes[index].data,
                withIntermediateDirectories: true
            )
            try AdminToken.save(token, in: nodes[index].data)
        }
        return token
    }

    /// Makes an authority, a folder for each node, and one for whoever asks them.
    private static func makeCertificates(
        for nodes: inout [LocalNode],
        in directory: String
    ) throws -> ClientCertificates {
        let directory = "\(directory)/certificates"
        let hosts = CertificateOrder.local
        try CertificateAuthority.make(named: "local", in: "\(directory)/authority", days: 30)
        let authority = try CertificateAuthority(in: "\(directory)/authority")
        for index in nodes.indices {
            let id = nodes[index].id
            let folder = "\(directory)/\(id)"
            try authority.issue(to: .node(id, hosts: hosts), in: folder, days: 30)
            nodes[index].certificates = folder
        }
        try authority.issue(
            to: .client(clientName.text, hosts: []),
            in: "\(directory)/admin",
            days: 30
        )
        return try ClientCertificates(folder: "\(directory)/admin")
    }

    /// The addresses for gRPC.
    var rpcAddresses: [NodeAddress] { nodes.map(\.rpc) }

    /// Where a client finds what it needs to come in; nil: it needs nothing.
    var clientFolder: String? {
        probe.certificates.map { _ in "\(directory.path)/certificates/admin" }
    }

    /// A client that is let in; of all nodes, if none are named.
    func client(
        _ actor: Ledger.Actor = LoadNames.actor,
        of addresses: [NodeAddress]? = nil,
        options: ClientOptions = ClientOptions()
    ) -> EstoqueClient {
        var options = options
        options.certificates = probe.certificates
        return EstoqueClient(nodes: addresses ?? rpcAddresses, actor: actor, options: options)
    }

    // MARK: Processes

    /// Starts a node that does not run.
    func start(_ index: Int) throws {
        let node = nodes[index]
        let child = try launch(node.arguments(members: nodes), output: node.log)
        children.withLock { $0[index] = child }
    }

    /// Starts another process of the same program; whoever asks for it ends it.
    func launch(_ arguments: [String], output: String) throws -> ChildProcess {
        var environment = ProcessInfo.processInfo.environment
            .filter { !$0.key.hasPrefix("ESTOQUE_") }
        // A node that is killed on purpose needs no backtrace.
        environment["SWIFT_BACKTRACE"] = "enable=no"
        // Measured nodes use the allocator as estoque.service configures it.
        if arguments.first == "node", environment["GLIBC_TUNABLES"] == nil {
            environment["GLIBC_TUNABLES"] = "glibc.malloc.tcache_count=1024"
        }
        return try ChildProcess.start(
            executable,
            arguments,
            environment: environment,
            output: output
        )
    }

    /// The process id of a node; nil when it does not run.
    func pid(_ index: Int) -> pid_t? {
        children.withLock { children in
            guard let child = children[index], child.isRunning else { return nil }
            return child.pid
        }
    }

    /// Kills a node with SIGKILL, and returns when it is gone.
    func kill(_ index: Int) async {
        guard let child = children.withLock({ $0[index] }) else { return }
        child.send(SIGKILL)
        _ = await child.waitForExit(within: Self.stopTimeout)
    }

    /// The processor time that all nodes that run have used.
    func processorTime() -> Duration {
        nodes.indices.reduce(.zero) { sum, index in
            sum + (pid(index).flatMap(ProcessorTime.of) ?? .zero)
        }
    }

    /// Ends all nodes, together, and removes a temporary directory.
    func stop(keepingFiles: Bool = false) async {
        await probe.close()
        let running = children.withLock { $0.compactMap { $0 } }
        await withTaskGroup { group in
            for child in running {
                group.addTask { await child.stop(within: Self.stopTimeout) }
            }
        }
        if !keepingFiles { directory.removeIfTemporary() }
    }

    // MARK: State

    /// Waits until a node leads and takes writes; gives its index.
    func waitForLeader(within limit: Duration) async throws -> Int {
        let deadline = ContinuousClock.now + limit
        while ContinuousClock.now < deadline {
            if let leader = await probe.leader() { return leader.node }
            if let dead = nodes.indices.first(where: { pid($0) == nil }) {
                throw failure("node \(nodes[dead].id) ended", showing: [dead])
            }
            try await Task.sleep(for: .milliseconds(20))
        }
        throw failure("no node leads after \(limit)", showing: Array(nodes.indices))
    }

    /// A failure that says where the nodes' logs are, with the last lines of some.
    func failure(_ what: String, showing indices: [Int]) -> CommandFailure {
        var text = "\(what); the nodes' logs and data are in \(directory.path)"
        for index in indices {
            let log = (try? String(contentsOfFile: nodes[index].log, encoding: .utf8)) ?? ""
            let last = log.split(separator: "\n").suffix(5).map { "\n    \($0)" }.joined()
            let code = children.withLock { $0[index]?.exitCode }
            if let code { text += "\n  \(nodes[index].id) ended with exit code \(code)" }
            if !last.isEmpty { text += "\n  \(nodes[index].log):\(last)" }
        }
        return CommandFailure(text)
    }
}
