import CLI
import LedgerAPI
import ProcessSupport

/// Kills the leader with SIGKILL while the shops sell, and restarts it later.
struct LeaderKillFault: Sendable {
    let cluster: LocalCluster
    let scoreboard: Scoreboard
    /// The time from the shops' opening until the leader is killed.
    let delay: Duration
    /// The time from the kill until the node is restarted.
    let absence: Duration

    /// The timings of the failover and of the node's recovery.
    struct Outcome: Sendable {
        var killed: String
        var at: Duration
        /// The time until another node became the leader, or nil if none did.
        var election: Duration?
        /// The time from the restart until the node had caught up, or nil if it never did.
        var catchingUp: Duration?
    }

    private static let limit = Duration.seconds(30)

    /// Waits for `delay` and injects the fault, or returns nil if the demo ends first or there is no leader.
    func run() async -> Outcome? {
        guard await !scoreboard.pause(for: delay) else { return nil }
        guard let leader = await cluster.probe.leader() else {
            scoreboard.reportProblem("there is no leader to kill")
            return nil
        }
        let node = leader.node
        let name = cluster.nodes[node].id
        scoreboard.watchPauses()
        scoreboard.change { score in
            score.killed.insert(node)
            score.leader = nil
            score.readings[node] = .down
        }
        let killedAt = scoreboard.elapsed
        await cluster.kill(node)
        scoreboard.announce("leader \(name) killed with SIGKILL")
        var outcome = Outcome(killed: name, at: killedAt)
        if let next = await waitForLeader(after: leader.term, without: node) {
            let election = scoreboard.elapsed - killedAt
            outcome.election = election
            scoreboard.announce(
                "\(cluster.nodes[next.node].id) is the new leader (term \(next.term)) after "
                    + DemoText.seconds(election)
            )
        }
        await scoreboard.pause(for: absence - (scoreboard.elapsed - killedAt))
        await restartNode(node, &outcome)
        return outcome
    }

    private func waitForLeader(
        after term: UInt64,
        without node: Int
    ) async -> (node: Int, term: UInt64)? {
        let others = cluster.nodes.indices.filter { $0 != node }
        // A cluster of one or two nodes has no majority until the killed node is back.
        guard others.count > cluster.nodes.count / 2 else { return nil }
        let deadline = ContinuousClock.now + Self.limit
        while ContinuousClock.now < deadline {
            if let leader = await cluster.probe.leader(among: others), leader.term > term {
                scoreboard.change { score in
                    score.leader = leader.node
                    score.term = leader.term
                }
                return leader
            }
            await Uncancelled.sleep(for: .milliseconds(5))
        }
        scoreboard.reportProblem("no leader was elected within \(DemoText.seconds(Self.limit))")
        return nil
    }

    private func restartNode(_ node: Int, _ outcome: inout Outcome) async {
        let name = cluster.nodes[node].id
        let restartedAt = scoreboard.elapsed
        do {
            try cluster.start(node)
        } catch {
            scoreboard.reportProblem("cannot restart \(name): \(error)")
            return
        }
        scoreboard.change { $0.killed.remove(node) }
        scoreboard.announce("\(name) is restarting")
        let deadline = ContinuousClock.now + Self.limit
        while ContinuousClock.now < deadline {
            if await isCaughtUp(node) {
                let took = scoreboard.elapsed - restartedAt
                outcome.catchingUp = took
                scoreboard.announce("\(name) is back, caught up after \(DemoText.seconds(took))")
                return
            }
            await Uncancelled.sleep(for: .milliseconds(20))
        }
        scoreboard.reportProblem("\(name) did not catch up within \(DemoText.seconds(Self.limit))")
    }

    /// Returns whether the node has applied everything that the other nodes had committed a moment ago.
    private func isCaughtUp(_ node: Int) async -> Bool {
        let statuses = await cluster.probe.statuses()
        let committed = statuses.indices.filter { $0 != node }
            .compactMap { statuses[$0]?.commitPosition }.max()
        guard let status = await cluster.probe.status(node), status.ready else { return false }
        return status.appliedPosition >= committed ?? 1
    }
}
