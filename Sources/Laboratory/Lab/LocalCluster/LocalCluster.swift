import CLI
import Foundation
import FreePorts
import Ledger
import LedgerAPI
import LedgerClient
import ProcessSupport
import SecureWire
import Server
import Synchronization

/// A cluster of real `estoque` node processes on this machine's loopback interface.
///
/// The nodes exit when ``stop(keepingFiles:)`` is called, and also when this process dies.
final class LocalCluster: Sendable {
    let nodes: [LocalNode]
    let directory: WorkDirectory
    /// Queries the nodes' status.
    let probe: ClusterProbe
    private let executable: String
    private let children: Mutex<[ChildProcess?]>

    /// How long a node may take to shut down before it is killed.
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

    /// Starts the nodes, and waits until one of them is the leader.
    ///
    ///
    /// - Parameters:
    ///   - count: The number of nodes.
    ///   - directory: The directory for their files, or nil for a temporary one.
    ///   - isSecure: Whether the nodes use TLS, with generated certificates.
    ///   - hasRoles: Whether the nodes admit only `admin`, which is the name in the clients' certificate.
    ///   - hasOffice: Whether the nodes serve the pages for staff, which without roles need staff addresses.
    ///   - past: The commands that the ledger has received before the nodes start.
    ///   - executable: The path of the `estoque` program.
    /// - Returns: The cluster, which has a leader.
    /// - Throws: An error with the end of the nodes' logs if no leader is elected.
    static func start(
        nodes count: Int,
        directory: String? = nil,
        isSecure: Bool = false,
        hasRoles: Bool = false,
        hasOffice: Bool = false,
        past: [PastCommand] = [],
        executable: String = SiblingProgram.path(of: "estoque") ?? "estoque"
    ) async throws -> LocalCluster {
        let directory = try WorkDirectory(named: directory)
        let cluster: LocalCluster
        do {
            var nodes = try LocalNode.plan(count, in: directory.path)
            let certificates =
                isSecure ? try makeCertificates(for: &nodes, in: directory.path) : nil
            let token = hasRoles ? try shareToken(of: &nodes) : nil
            if hasOffice, !hasRoles {
                for (index, port) in try FreePorts.take(count).enumerated() {
                    nodes[index].staff = NodeAddress(host: "127.0.0.1", port: port)
                }
            }
            if !past.isEmpty {
                try nodes.writeLogs(of: past, actor: Ledger.Actor(unchecked: "shop"))
            }
            cluster = LocalCluster(
                nodes: nodes,
                directory: directory,
                certificates: certificates,
                token: token,
                // Resolve links here, because one such as /proc/self/exe would point to another program in the child.
                executable: URL(fileURLWithPath: executable).resolvingSymlinksInPath().path
            )
        } catch {
            directory.removeIfTemporary()
            throw error
        }
        do {
            for index in cluster.nodes.indices { try cluster.start(index) }
            _ = try await cluster.waitForLeader(within: .seconds(30))
            if hasRoles { try await cluster.probe.grantAdmin(clientName) }
        } catch {
            await cluster.stop(keepingFiles: true)
            throw error
        }
        return cluster
    }

    /// The name in the clients' certificate.
    private static let clientName = Ledger.Actor(unchecked: "admin")

    /// Writes one shared admin token to every node's data directory, since they all run on one machine.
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

    /// Creates a certificate authority, a certificate for each node, and one for clients.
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

    /// The nodes' gRPC addresses.
    var rpcAddresses: [NodeAddress] { nodes.map(\.rpc) }

    /// The folder with the clients' certificates, or nil if the nodes don't use TLS.
    var clientFolder: String? {
        probe.certificates.map { _ in "\(directory.path)/certificates/admin" }
    }

    /// Creates a client with the cluster's certificates, for the given addresses or else for all nodes.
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

    /// Starts a node that isn't running.
    func start(_ index: Int) throws {
        let node = nodes[index]
        let child = try launch(node.arguments(members: nodes), output: node.log)
        children.withLock { $0[index] = child }
    }

    /// Starts another `estoque` process, which the caller must stop.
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

    /// Returns a node's process id, or nil if it isn't running.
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

    /// Returns the total CPU time that the running nodes have used.
    func processorTime() -> Duration {
        nodes.indices.reduce(.zero) { sum, index in
            sum + (pid(index).flatMap(ProcessorTime.of) ?? .zero)
        }
    }

    /// Stops all nodes concurrently, and removes their directory if it is temporary.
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

    /// Waits until a leader accepts writes, and returns its index.
    func waitForLeader(within limit: Duration) async throws -> Int {
        let deadline = ContinuousClock.now + limit
        while ContinuousClock.now < deadline {
            if let leader = await probe.leader() { return leader.node }
            if let dead = nodes.indices.first(where: { pid($0) == nil }) {
                throw failure("node \(nodes[dead].id) exited", showing: [dead])
            }
            try await Task.sleep(for: .milliseconds(20))
        }
        throw failure("no leader was elected within \(limit)", showing: Array(nodes.indices))
    }

    /// Builds an error that names the logs' directory, and quotes the end of the given nodes' logs.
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
