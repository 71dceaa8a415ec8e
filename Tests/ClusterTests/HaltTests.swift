import Foundation
import TestSupport
import Testing

extension ClusterTests {
    @Suite struct HaltTests {
        /// Makes all of a process's writes beyond the first 4,096 bytes of a file fail from now on.
        private func failWrites(
            of process: ChildProcess,
            in directory: TemporaryDirectory
        ) async throws {
            let limiting = try ChildProcess(
                "/usr/bin/prlimit",
                ["--pid", "\(process.pid)", "--fsize=4096"],
                output: directory.path("prlimit.log")
            )
            #expect(try await limiting.end() == .exited(0), "\(limiting.output)")
        }

        @Test func `a node whose disk fails stays halted until an admin runs clear-halt`()
            async throws
        {
            // The nodes inherit this. Otherwise an oversized write would kill them instead of returning an error.
            signal(SIGXFSZ, SIG_IGN)
            try await Cluster.run { cluster in
                let history = try await Load.run(on: cluster) { try await $0.waitForAnswers(150) }
                let node = cluster.nodes[2]
                let failing = try cluster.process(node)
                try await failWrites(of: failing, in: cluster.directory)
                // A digest adds a log entry, which gives the node something to write.
                _ = try await cluster.digest(cluster.nodes[0])
                #expect(try await failing.end() == .exited(70))

                try cluster.start(node)
                let refused = try cluster.process(node)
                #expect(try await refused.end() == .exited(70))
                #expect(refused.output.contains("estoque node clear-halt --data \(node.data)"))
                try await Audit.check(history, on: cluster, without: node)

                func clear() async throws -> (ending: ChildProcess.Ending, output: String) {
                    let arguments = ["node", "clear-halt", "--data", node.data]
                    return try await Estoque.run(arguments, in: cluster.directory)
                }
                let cleared = try await clear()
                #expect(cleared.ending == .exited(0), "\(cleared.output)")
                #expect(try await clear().ending == .exited(1))
                try cluster.start(node)
                try await Audit.check(history, on: cluster)
            }
        }
    }
}
