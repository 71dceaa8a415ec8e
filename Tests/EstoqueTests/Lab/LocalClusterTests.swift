import Foundation
import FreePorts
import Testing

@testable import CLI
@testable import Lab
@testable import ProcessSupport

@Suite(.serialized) struct LocalClusterTests {
    @Test func `a free port is handed out only once, even while nobody has bound it`() throws {
        let ports = try (0..<30).flatMap { _ in try FreePorts.take(20) }
        #expect(Set(ports).count == 600)
        #expect(ports.allSatisfy { (15_000..<65_536).contains($0) })
    }

    @Test
    func
        `processor time is parsed from the stat line even if the process name has spaces or parentheses`()
    {
        let stat = "42 (a ) b) S 1 42 42 0 -1 4194560 100 0 0 0 250 150 7 8 20 0 5 0 99 1000 200"
        #expect(ProcessorTime.parse(stat: stat, ticksPerSecond: 100) == .seconds(4))
        #expect(ProcessorTime.parse(stat: "42 (x) S 1", ticksPerSecond: 100) == nil)
        #expect(ProcessorTime.parse(stat: "nonsense", ticksPerSecond: 100) == nil)
        #expect(ProcessorTime.of(getpid()) != nil)
        #expect(ProcessorTime.own() > .zero)
    }

    @Test func `a named work directory is created and kept, and a non-empty one is refused`()
        async throws
    {
        try await LocalRig.withDirectory { directory in
            let new = try WorkDirectory(named: directory.path + "/a/b")
            new.removeIfTemporary()
            #expect(FileManager.default.fileExists(atPath: new.path))
            #expect(throws: CommandFailure.self) { try WorkDirectory(named: directory.path) }
        }
    }

    @Test func `a local cluster's node can be started, killed, restarted and stopped`() async throws
    {
        let cluster = try await LocalCluster.start(nodes: 1, executable: LocalRig.program)
        let first = try #require(cluster.pid(0))
        #expect(try await cluster.waitForLeader(within: .seconds(10)) == 0)
        #expect(cluster.processorTime() > .zero)

        await cluster.kill(0)
        #expect(cluster.pid(0) == nil)
        #expect(kill(first, 0) == -1)
        await #expect(throws: CommandFailure.self) {
            try await cluster.waitForLeader(within: .seconds(5))
        }

        try cluster.start(0)
        let second = try #require(cluster.pid(0))
        #expect(second != first)
        _ = try await cluster.waitForLeader(within: .seconds(10))
        let digests = try await DigestComparison.take(
            cluster.probe,
            startingWith: 0,
            within: .seconds(10)
        )
        #expect(digests.areEqual)

        await cluster.stop()
        #expect(cluster.pid(0) == nil)
        #expect(!FileManager.default.fileExists(atPath: cluster.directory.path))
    }

    @Test func `a local node that fails to start is reported with its exit code`() async throws {
        do {
            let cluster = try await LocalCluster.start(nodes: 1, executable: "/bin/false")
            await cluster.stop()
            Issue.record("/bin/false is no node")
        } catch let failure as CommandFailure {
            #expect(failure.description.contains("n1 ended with exit code 1"))
            let path = failure.description.firstMatch(of: /data are in (\S+)/)?.1
            try FileManager.default.removeItem(atPath: String(try #require(path)))
        }
    }

    @Test func `a node exits when its parent process is gone`() async throws {
        try await LocalRig.withDirectory { directory in
            let node = try LocalNode.plan(1, in: directory.path)[0]
            let pid = try await startAndForget(node)
            // This process started the node, so it must reap the node to see that it has exited.
            var status: Int32 = 0
            let isGone = await LocalRig.eventually { waitpid(pid, &status, WNOHANG) == pid }
            #expect(isGone)
            if !isGone { kill(pid, SIGKILL) }
        }
    }

    /// Starts a node and closes its standard input, as happens when a parent dies.
    private func startAndForget(_ node: LocalNode) async throws -> pid_t {
        let child = try ChildProcess.start(
            LocalRig.program,
            node.arguments(members: [node]),
            environment: ["SWIFT_BACKTRACE": "enable=no"],
            output: node.log
        )
        let hasStarted = await LocalRig.eventually {
            let log = try? String(contentsOfFile: node.log, encoding: .utf8)
            return log?.contains("node started") == true
        }
        #expect(hasStarted && child.isRunning)
        return child.pid
    }
}
