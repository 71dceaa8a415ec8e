import Foundation
import LedgerAPI
import TestSupport
import Testing

extension ClusterTests {
    /// Tests that clients see one consistent ledger during faults, with the guarantees of each consistency level.
    @Suite struct HistoryTests {
        @Test func `five nodes stay consistent when the leader and a follower are killed together`()
            async throws
        {
            try await Cluster.run(size: 5) { cluster in
                let history = try await Load.run(on: cluster) { journal in
                    for round in 1...2 {
                        try await journal.waitForAnswers(100)
                        let leader = try await cluster.leader()
                        let follower = try #require(cluster.nodes.first { $0 != leader })
                        cluster.kill(leader)
                        cluster.kill(follower)
                        try await journal.noteFirstAnswer(after: .now, "two of five, \(round)")
                        try cluster.start(leader)
                        try cluster.start(follower)
                        try await cluster.waitUntilCaughtUp(leader)
                        try await cluster.waitUntilCaughtUp(follower)
                    }
                }
                try await Audit.check(history, on: cluster)
            }
        }

        @Test func `five nodes stay consistent when all are killed at once`() async throws {
            try await Cluster.run(size: 5) { cluster in
                let history = try await Load.run(on: cluster) { journal in
                    try await journal.waitForAnswers(150)
                    for node in cluster.nodes { cluster.kill(node) }
                    for node in cluster.nodes { try cluster.start(node) }
                    try await journal.noteFirstAnswer(after: .now, "all five killed")
                    try await journal.waitForAnswers(50)
                }
                try await Audit.check(history, on: cluster)
            }
        }

        @Test func `a paused leader that resumes after a new election breaks no read guarantee`()
            async throws
        {
            try await Cluster.run { cluster in
                let history = try await Load.run(on: cluster) { journal in
                    for round in 1...3 {
                        try await journal.waitForAnswers(50)
                        let leader = try await cluster.leader()
                        try cluster.pause(leader)
                        try await journal.noteFirstAnswer(after: .now, "leader paused, \(round)")
                        try await journal.waitForAnswers(50)
                        // The old leader first handles the requests that arrived while it was paused.
                        try cluster.resume(leader)
                    }
                    try await journal.waitForAnswers(50)
                }
                try await Audit.check(history, on: cluster)
            }
        }

        /// Set `CLUSTER_TESTS_FAULTS` for more rounds, and `CLUSTER_TESTS_SEED` for different faults.
        @Test(arguments: [3, 5]) func `the ledger stays consistent under random kills and pauses`(
            size: Int
        ) async throws {
            let environment = ProcessInfo.processInfo.environment
            let rounds = environment["CLUSTER_TESTS_FAULTS"].flatMap { Int($0) } ?? 4
            let seed = environment["CLUSTER_TESTS_SEED"].flatMap { UInt64($0) } ?? UInt64(size)
            print("seed \(seed)")
            try await Cluster.run(size: size) { cluster in
                let history = try await Load.run(on: cluster) { journal in
                    var faults = Faults(cluster: cluster, seed: seed)
                    for _ in 0..<rounds {
                        try await faults.next(journal)
                        try await journal.waitForAnswers(50)
                    }
                    try faults.healAll()
                    try await journal.waitForAnswers(50)
                }
                try await Audit.check(history, on: cluster)
            }
        }
    }
}

/// Kills, pauses and restores random nodes, and leaves a majority working after each step.
private struct Faults {
    private enum Fault: CaseIterable {
        case killed
        case asleep
    }

    private let cluster: Cluster
    private var random: SplitMix
    private var broken: [(node: Cluster.Node, fault: Fault)] = []

    init(cluster: Cluster, seed: UInt64) {
        self.cluster = cluster
        random = SplitMix(seed: seed)
    }

    /// Takes one random step: adds a fault, heals one, or restarts all nodes at once.
    mutating func next(_ journal: Journal) async throws {
        let brokenMax = (cluster.nodes.count - 1) / 2
        switch Int.random(in: 0..<10, using: &random) {
        case 0:
            try healAll()
            for node in cluster.nodes { cluster.kill(node) }
            for node in cluster.nodes { try cluster.start(node) }
        case 1..<4 where !broken.isEmpty: try healOne()
        default:
            if broken.count == brokenMax { try healOne() }
            try await breakOne()
        }
        try await journal.noteFirstAnswer(
            after: .now,
            "\(broken.count) of \(cluster.nodes.count) broken"
        )
    }

    mutating func healAll() throws {
        while !broken.isEmpty { try healOne() }
    }

    private mutating func healOne() throws {
        let (node, fault) = broken.remove(at: .random(in: broken.indices, using: &random))
        switch fault {
        case .killed: try cluster.start(node)
        case .asleep: try cluster.resume(node)
        }
    }

    /// Kills or pauses one node, which is the leader half of the time.
    private mutating func breakOne() async throws {
        let leader = try await cluster.leader()
        let others = cluster.nodes.filter { node in
            node != leader && !broken.contains { $0.node == node }
        }
        let node = Bool.random(using: &random) ? leader : others.randomElement(using: &random)
        let fault = Fault.allCases.randomElement(using: &random) ?? .killed
        guard let node else { return }
        switch fault {
        case .killed: cluster.kill(node)
        case .asleep: try cluster.pause(node)
        }
        broken.append((node, fault))
    }
}
