import Foundation
import Ledger
import LedgerDatabase
import Node
import Raft
import RaftLog
import Replica
import Testing

extension ClusterTests {
    /// Tests of what a node's files contain after it was killed at a random moment.
    @Suite struct PrefixTests {
        /// The number of kills.
        ///
        /// Set `CLUSTER_TESTS_KILLS` for more.
        private static var kills: Int {
            let setting = ProcessInfo.processInfo.environment["CLUSTER_TESTS_KILLS"]
            return setting.flatMap { Int($0) } ?? 6
        }

        @Test
        func
            `rule 20: after each SIGKILL the database equals the result of applying a prefix of the log`()
            async throws
        {
            try await Cluster.run { cluster in
                var positions: [UInt64] = []
                let history = try await Load.run(on: cluster) { journal in
                    for round in 1...Self.kills {
                        try await journal.waitForAnswers(20)
                        let node = cluster.nodes[round % cluster.nodes.count]
                        cluster.kill(node)
                        positions.append(try Self.checkPrefix(of: node))
                        try cluster.start(node)
                        try await cluster.waitUntilCaughtUp(node)
                    }
                }
                #expect((positions.max() ?? 0) > 20)
                try await Audit.check(history, on: cluster)
            }
        }

        /// Replays the node's log up to its database's position, expects the same state, and returns that position.
        private static func checkPrefix(of node: Cluster.Node) throws -> UInt64 {
            let directory = DataDirectory(path: node.data)
            let fileSystem = PosixFileSystem()
            let identity = try #require(
                try LogStorage.identity(fileSystem: fileSystem, directory: directory.log)
            )
            let log = try LogStorage.open(
                fileSystem: fileSystem,
                directory: directory.log,
                cluster: identity.cluster,
                node: identity.node,
                newIncarnation: 0
            )
            let file = DatabaseFile(path: directory.database, cluster: "\(identity.cluster)")
            // Recover what the kill interrupted, as the node does when it starts.
            let header = try file.prepare()
            let position = header.ledger.position
            var ledger = InMemoryLedgerState()
            var changes = LedgerChanges()
            var configuration = LogIndex(0)
            var term = Term(0)
            for index in 1..<position.rawValue + 1 {
                let entry = try #require(
                    try log.reader.entries(
                        from: LogIndex(index),
                        through: LogIndex(index),
                        payloadBytesMax: .max
                    ).first
                )
                term = entry.term
                switch entry.kind {
                case .command:
                    _ = LedgerRules.apply(
                        try LedgerEntry.decode(entry.payload.span.bytes),
                        at: Position(index),
                        to: &ledger,
                        changes: &changes
                    )
                case .configuration:
                    configuration = entry.index
                    ledger.header.position = Position(index)
                default:
                    ledger.header.position = Position(index)
                }
            }
            try log.close()
            #expect(ledger.header == header.ledger, "\(node.name)")
            #expect(try file.openReader().digest() == ledger.digest(), "\(node.name)")
            // The database's term and configuration must belong to the same log prefix as its position.
            #expect(header.term == term.rawValue)
            #expect(
                (Membership.decode(header.membership)?.index ?? 0) == configuration,
                "\(node.name)"
            )
            return position.rawValue
        }
    }
}
