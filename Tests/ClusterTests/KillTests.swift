import Foundation
import LedgerAPI
import TestSupport
import Testing

extension ClusterTests {
    /// Tests in which nodes are killed under load.
    @Suite struct KillTests {
        /// The number of kills.
        ///
        /// Set `CLUSTER_TESTS_KILLS` for more.
        private static var kills: Int {
            let setting = ProcessInfo.processInfo.environment["CLUSTER_TESTS_KILLS"]
            return setting.flatMap { Int($0) } ?? 3
        }

        @Test
        func `killing the leader repeatedly neither loses nor duplicates a write`() async throws {
            try await Cluster.run { cluster in
                let history = try await Load.run(on: cluster) { journal in
                    for round in 1...Self.kills {
                        try await journal.waitForAnswers(150)
                        let leader = try await cluster.leader()
                        let killedAt = ContinuousClock.now
                        cluster.kill(leader)
                        try await journal.noteFirstAnswer(after: killedAt, "kill \(round)")
                        try cluster.start(leader)
                        try await cluster.waitUntilCaughtUp(leader)
                    }
                    try await journal.waitForAnswers(50)
                }
                try await Audit.check(history, on: cluster)
            }
        }

        @Test func `killing all nodes at once neither loses nor duplicates a write`() async throws {
            try await Cluster.run { cluster in
                let history = try await Load.run(on: cluster) { journal in
                    for round in 1...2 {
                        try await journal.waitForAnswers(200)
                        for node in cluster.nodes { cluster.kill(node) }
                        let killedAt = ContinuousClock.now
                        for node in cluster.nodes { try cluster.start(node) }
                        try await journal.noteFirstAnswer(after: killedAt, "all killed, \(round)")
                    }
                    try await journal.waitForAnswers(50)
                }
                try await Audit.check(history, on: cluster)
            }
        }

        @Test func `a write that only the leader has is not acknowledged`() async throws {
            try await Cluster.run { cluster in
                let history = try await Load.run(on: cluster) { journal in
                    for _ in 1...2 {
                        try await journal.waitForAnswers(100)
                        let leader = try await cluster.leader()
                        let followers = cluster.nodes.filter { $0 != leader }
                        for follower in followers { try cluster.pause(follower) }
                        try await eventually("the leader steps down", within: .seconds(30)) {
                            try await !cluster.status(leader).hasLeaderID
                        }
                        // The leader's unread messages are in the followers' sockets, and are lost when those are
                        // killed.
                        for node in cluster.nodes { cluster.kill(node) }
                        for follower in followers { try cluster.start(follower) }
                        try await journal.noteFirstAnswer(
                            after: .now,
                            "the followers restart without the leader"
                        )
                        try cluster.start(leader)
                        try await cluster.waitUntilCaughtUp(leader)
                    }
                }
                try await Audit.check(history, on: cluster)
            }
        }

        @Test func `a restarted follower catches up, and can then form a quorum`() async throws {
            try await Cluster.run { cluster in
                let history = try await Load.run(on: cluster) { journal in
                    try await journal.waitForAnswers(50)
                    let leader = try await cluster.leader()
                    let away = try #require(cluster.nodes.first { $0 != leader })
                    cluster.kill(away)
                    try await journal.waitForAnswers(400)
                    try cluster.start(away)
                    try await cluster.waitUntilCaughtUp(away)
                    // With the leader gone, every quorum needs the restarted follower.
                    cluster.kill(leader)
                    try await journal.noteFirstAnswer(
                        after: .now,
                        "the quorum needs the restarted follower"
                    )
                    try await journal.waitForAnswers(50)
                    try cluster.start(leader)
                }
                try await Audit.check(history, on: cluster)
            }
        }
    }
}
