import Foundation
import LedgerAPI
import TestSupport
import Testing

extension ClusterTests {
    /// Tests of data directories with which a node must refuse to start.
    @Suite struct DirectoryTests {
        @Test
        func
            `a node refuses a damaged or foreign data directory with an explanation, and the others keep serving`()
            async throws
        {
            try await Cluster.run { cluster in
                let history = try await Load.run(on: cluster) { try await $0.waitForAnswers(150) }
                let node = cluster.nodes[2]
                let process = try cluster.process(node)
                process.send(SIGTERM)
                #expect(try await process.end() == .exited(0))
                let stopped = StoppedNode(cluster: cluster, node: node)

                try await stopped.expectRefusal { data in
                    let (file, offset) = try Segment.middle(of: data + "/log")
                    try Segment.flip(file, at: offset)
                    return ["damaged log", file, "at byte", "keep this data directory aside"]
                }
                let id = try await cluster.status(cluster.nodes[0]).clusterID
                try await stopped.expectRefusal(flags: ["--cluster": "another"]) { data in
                    [
                        data, "belongs to another cluster", "nothing was changed",
                        "start each node with --cluster-id \(id)",
                    ]
                }
                try await stopped.expectRefusal(flags: ["--id": "n1"]) { _ in
                    ["belongs to node n3, not to n1"]
                }
                let used = cluster.nodes[0]
                try await stopped.expectRefusal(flags: ["--id": used.name, "--data": used.data]) {
                    _ in ["another process uses the data directory", used.data]
                }
                try await stopped.expectRefusal { data in
                    try FileManager.default.removeItem(atPath: data + "/log")
                    return ["the log and the database don't match", "copied while its node ran"]
                }
                try await stopped.expectRefusal { data in
                    for suffix in ["-wal", "-shm"] {
                        try? FileManager.default.removeItem(
                            atPath: data + "/ledger.sqlite" + suffix
                        )
                    }
                    // Remove the list of peers, or the node would fetch a snapshot from them instead of refusing.
                    try FileManager.default.removeItem(atPath: data + "/peers")
                    let garbage = Data(repeating: 0x5A, count: 8_192)
                    try garbage.write(to: URL(fileURLWithPath: data + "/ledger.sqlite"))
                    return ["the database can't be opened"]
                }
                try await stopped.expectRefusal { data in
                    try Data("no such line".utf8).write(to: URL(fileURLWithPath: data + "/peers"))
                    return [data + "/peers is damaged"]
                }

                try await Audit.check(history, on: cluster, without: node)
                // Each refusal used a copy of the directory, so the real node still starts.
                try cluster.start(node)
                try await Audit.check(history, on: cluster)
            }
        }

        @Test func `a node discards a torn log write and starts normally`() async throws {
            try await Cluster.run { cluster in
                let history = try await Load.run(on: cluster) { try await $0.waitForAnswers(100) }
                let node = cluster.nodes[2]
                cluster.kill(node)
                // Append a partial frame after the last complete one.
                try Segment.appendTornFrame(to: node.data + "/log")
                try cluster.start(node)
                try await Audit.check(history, on: cluster)
            }
        }

        @Test
        func `a node whose data directory was wiped halts instead of rejoining under its old name`()
            async throws
        {
            try await Cluster.run { cluster in
                let history = try await Load.run(on: cluster) { try await $0.waitForAnswers(100) }
                let wiped = cluster.nodes[2]
                cluster.kill(wiped)
                try FileManager.default.removeItem(atPath: wiped.data)
                try cluster.start(wiped)
                // The node must neither vote nor follow, because it may have forgotten a vote or an acknowledged entry.
                let process = try cluster.process(wiped)
                #expect(try await process.end() == .exited(70))
                #expect(process.output.contains("this data directory was wiped"))
                try await Audit.check(history, on: cluster, without: wiped)
            }
        }
    }
}

/// A stopped node, whose files a test copies and then damages.
private struct StoppedNode {
    let cluster: Cluster
    let node: Cluster.Node

    /// Damages a copy of the node's files or gives it wrong flags, and expects every text that `spoil` returns.
    ///
    /// The node must exit with 70 after damage, and with 1 after wrong flags.
    func expectRefusal(
        flags: [String: String] = [:],
        sourceLocation: SourceLocation = #_sourceLocation,
        after spoil: (_ data: String) throws -> [String]
    ) async throws {
        let copy = cluster.directory.path("spoilt")
        defer { try? FileManager.default.removeItem(atPath: copy) }
        try FileManager.default.copyItem(atPath: node.data, toPath: copy)
        let words = try spoil(copy)
        var arguments = cluster.arguments(node)
        for (flag, value) in ["--data": copy].merging(flags, uniquingKeysWith: { $1 }) {
            if let index = arguments.firstIndex(of: flag) {
                arguments[index + 1] = value
            } else {
                arguments += [flag, value]
            }
        }
        let (ending, output) = try await Estoque.run(arguments, in: cluster.directory)
        let expectedCode: Int32 = flags.isEmpty ? 70 : 1
        #expect(ending == .exited(expectedCode), "\(output)", sourceLocation: sourceLocation)
        for word in words {
            #expect(output.contains(word), "\(output)", sourceLocation: sourceLocation)
        }
    }
}
