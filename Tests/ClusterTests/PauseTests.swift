import Foundation
import LedgerAPI
import Testing

extension ClusterTests {
    /// Tests in which nodes are paused, or shut down gracefully.
    @Suite struct PauseTests {
        @Test func `a paused follower catches up after it resumes`() async throws {
            try await Cluster.run { cluster in
                let history = try await Load.run(on: cluster) { journal in
                    try await journal.waitForAnswers(50)
                    let leader = try await cluster.leader()
                    let sleeper = try #require(cluster.nodes.first { $0 != leader })
                    try cluster.pause(sleeper)
                    try await journal.waitForAnswers(300)
                    try cluster.resume(sleeper)
                    try await cluster.waitUntilCaughtUp(sleeper)
                }
                try await Audit.check(history, on: cluster)
            }
        }

        @Test func `a paused leader is replaced, and moves to the new term after it resumes`()
            async throws
        {
            try await Cluster.run { cluster in
                let history = try await Load.run(on: cluster) { journal in
                    try await journal.waitForAnswers(50)
                    let old = try await cluster.leader()
                    let oldTerm = try await cluster.status(old).term
                    try cluster.pause(old)
                    try await journal.noteFirstAnswer(after: .now, "the leader is paused")
                    try await journal.waitForAnswers(100)
                    try cluster.resume(old)
                    try await cluster.waitUntilCaughtUp(old)
                    #expect(try await cluster.status(old).term > oldTerm)
                }
                try await Audit.check(history, on: cluster)
            }
        }

        @Test
        func
            `in a rolling restart, each node exits with 0 on SIGTERM and the cluster keeps serving`()
            async throws
        {
            try await Cluster.run { cluster in
                let history = try await Load.run(on: cluster) { journal in
                    for node in cluster.nodes {
                        try await journal.waitForAnswers(50)
                        let process = try cluster.process(node)
                        let reportedAt = ContinuousClock.now
                        process.send(SIGTERM)
                        try await journal.noteFirstAnswer(
                            after: reportedAt,
                            "\(node.name) sent SIGTERM"
                        )
                        #expect(try await process.end() == .exited(0))
                        print(
                            "\(node.name) ended \(ContinuousClock.now - reportedAt) after SIGTERM"
                        )
                        try cluster.start(node)
                        try await cluster.waitUntilCaughtUp(node)
                    }
                }
                try await Audit.check(history, on: cluster)
            }
        }
    }
}
