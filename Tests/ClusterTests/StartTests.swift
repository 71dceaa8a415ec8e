import Foundation
import TestSupport
import Testing

extension ClusterTests {
    /// Tests of how a node reads its flags, environment and settings file.
    @Suite struct StartTests {
        /// A valid set of flags.
        private static let right = [
            "--id", "n1", "--data", "/nowhere", "--peer-address", "127.0.0.1:1",
            "--rpc-address", "127.0.0.1:2", "--http-address", "127.0.0.1:3",
            "--members", "n1=127.0.0.1:1",
        ]

        /// Returns the valid flags with one of them replaced, or left out if `value` is nil.
        private static func settings(_ flag: String, _ value: String?) -> [String] {
            guard let index = right.firstIndex(of: flag) else {
                return right + [flag] + (value.map { [$0] } ?? [])
            }
            var settings = right
            settings.replaceSubrange(index...(index + 1), with: value.map { [flag, $0] } ?? [])
            return settings
        }

        @Test(
            arguments: [
                ("--id", nil), ("--id", ""), ("--id", "two words"), ("--id", "n9"),
                ("--id", String(repeating: "n", count: 65)),
                ("--data", nil),
                ("--peer-address", nil), ("--peer-address", "127.0.0.1"), ("--peer-address", ":1"),
                ("--peer-address", "127.0.0.1:65536"), ("--peer-address", "127.0.0.1:-1"),
                ("--rpc-address", nil), ("--rpc-address", "127.0.0.1:port"),
                ("--http-address", nil), ("--http-address", "http://127.0.0.1:1/"),
                ("--members", nil), ("--members", "n1"), ("--members", "n1=127.0.0.1:0"),
                ("--members", "n1=127.0.0.1:1,"), ("--members", "n1=127.0.0.1:1,n1=127.0.0.1:2"),
                ("--members", "n1=127.0.0.1:1,n2=127.0.0.1:1"),
                ("--members", (1...6).map { "n\($0)=127.0.0.1:\($0)" }.joined(separator: ",")),
                ("--cluster", "two words"), ("--cluster-id", "xyz"), ("--log-level", "loud"),
                ("--watchers-max", "0"), ("--changes-kept", "few"), ("--facts-share", "0"),
                ("--facts-share", "101"), ("--facts-share", "20%"), ("--read-memory", "1G"),
                ("--buffer-memory", "0"),
                ("--visitor-holds", "0"), ("--visitor-holds", "100001"),
                ("--visitor-share", "101"), ("--visitor-share", "half"),
                ("--visitor-holds-all", "many"), ("--trusted-proxies", "nginx"),
                ("--trusted-proxies", "10.0.0.0/33"), ("--trusted-proxies", "10.0.0.1, ::1"),
                ("--log-format", "xml"), ("--config", "/no/such/file"), ("--no-such-flag", nil),
            ] as [(String, String?)]
        )
        func `an invalid node setting exits with 2 and names the flag`(
            flag: String,
            value: String?
        ) async throws {
            let directory = try TemporaryDirectory()
            let arguments = Self.settings(flag, value)
            let (ending, output) = try await Estoque.run(
                ["node", "check-config"] + arguments,
                in: directory
            )
            #expect(ending == .exited(2), "\(output)")
            #expect(output.contains(flag), "\(output)")
        }

        @Test(
            arguments: [
                ([], "20 holds per address, 50 % of an item, 10000 holds in total", "none"),
                (
                    [
                        "--visitor-holds", "none", "--visitor-share", "none", "--visitor-holds-all",
                        "none",
                    ],
                    "no limits", "none"
                ),
                (
                    ["--access", "roles"],
                    "20 holds per address, 50 % of an item, 10000 holds in total", "none"
                ),
                (
                    ["--access", "roles", "--visitor-holds", "none", "--visitor-holds-all", "7"],
                    "50 % of an item, 7 holds in total", "none"
                ),
                (
                    ["--visitor-share", "30", "--trusted-proxies", "10.0.0.0/8,::1"],
                    "20 holds per address, 30 % of an item, 10000 holds in total", "10.0.0.0/8,::1"
                ),
            ] as [([String], String, String)]
        )
        func
            `anonymous callers' holds are limited with or without roles, unless a flag lifts a limit`(
                flags: [String],
                visitors: String,
                proxies: String
            ) async throws
        {
            let directory = try TemporaryDirectory()
            let (ending, output) = try await Estoque.run(
                ["node", "check-config"] + Self.right + flags,
                in: directory
            )
            #expect(ending == .exited(0), "\(output)")
            #expect(output.contains("\nvisitors      \(visitors)\n"), "\(output)")
            #expect(output.contains("\nproxies       \(proxies)\n"), "\(output)")
        }

        @Test func `node start refuses invalid settings just as check-config does`() async throws {
            let directory = try TemporaryDirectory()
            let (ending, output) = try await Estoque.run(
                ["node", "start"] + Self.settings("--members", "n1"),
                in: directory
            )
            #expect(ending == .exited(2), "\(output)")
            #expect(output.contains("--members"), "\(output)")
        }

        @Test func `an unknown ESTOQUE_ environment variable is refused and named`() async throws {
            let directory = try TemporaryDirectory()
            let (ending, output) = try await Estoque.run(
                ["node", "check-config"] + Self.right,
                environment: ["ESTOQUE_PEER_ADRESS": "127.0.0.1:1"],
                in: directory
            )
            #expect(ending == .exited(2), "\(output)")
            #expect(output.contains("ESTOQUE_PEER_ADRESS"), "\(output)")
            #expect(output.contains("ESTOQUE_PEER_ADDRESS"), "\(output)")
        }

        @Test func `flags override the environment, which overrides the settings file`()
            async throws
        {
            let directory = try TemporaryDirectory()
            let file = directory.path("node.json")
            let settings = [
                "id": "from-file", "data": "/file", "peerAddress": "127.0.0.1:1",
                "rpcAddress": "127.0.0.1:2", "httpAddress": "127.0.0.1:3", "cluster": "file",
                "members": "from-flag=127.0.0.1:9", "logLevel": "info",
            ]
            try JSONEncoder().encode(settings).write(to: URL(fileURLWithPath: file))
            let (ending, output) = try await Estoque.run(
                ["node", "check-config", "--config", file, "--id", "from-flag"],
                environment: ["ESTOQUE_ID": "from-environment", "ESTOQUE_DATA": "/environment"],
                in: directory
            )
            #expect(ending == .exited(0), "\(output)")
            let facts = ["from-flag", "/environment", "127.0.0.1:2", "cluster       file"]
            for fact in facts { #expect(output.contains(fact), "\(output)") }
        }

        @Test(arguments: [
            (#"{"id": "n1", "peerAdress": "127.0.0.1:1"}"#, "peerAdress"),
            (#"{"id": 7}"#, "'id' must be a string"),
            (#"["id"]"#, "one JSON object"),
            (#"{"id": "n1""#, "--config"),
        ])
        func `an invalid settings file is refused with an explanation`(
            content: String,
            words: String
        ) async throws {
            let directory = try TemporaryDirectory()
            let file = directory.path("node.json")
            try Data(content.utf8).write(to: URL(fileURLWithPath: file))
            let (ending, output) = try await Estoque.run(
                ["node", "check-config", "--config", file] + Self.right,
                in: directory
            )
            #expect(ending == .exited(2), "\(output)")
            #expect(output.contains(words) && output.contains(file), "\(output)")
        }

        @Test func `a node whose address is in use exits and names the address`() async throws {
            try await Cluster.run(size: 1) { cluster in
                let node = cluster.nodes[0]
                var arguments = cluster.arguments(node)
                let data = try #require(arguments.firstIndex(of: node.data))
                arguments[data] = cluster.directory.path("another")
                let (ending, output) = try await Estoque.run(arguments, in: cluster.directory)
                #expect(ending == .exited(1), "\(output)")
                #expect(output.contains("can't listen on 127.0.0.1:\(node.peerPort)"), "\(output)")
            }
        }

        @Test
        func `a single-node cluster serves, and serves again after it is killed and restarted`()
            async throws
        {
            try await Cluster.run(size: 1) { cluster in
                let history = try await Load.run(on: cluster) { journal in
                    try await journal.waitForAnswers(100)
                    cluster.kill(cluster.nodes[0])
                    try cluster.start(cluster.nodes[0])
                    try await journal.noteFirstAnswer(after: .now, "a single node killed")
                }
                try await Audit.check(history, on: cluster)
            }
        }
    }
}
