import CLI
import ProcessSupport

/// Disconnects a store for a while, during which it sells from its allotment.
struct StoreOutageFault: Sendable {
    let store: DemoStore
    /// The store's index in `Score.stores`.
    let index: Int
    let scoreboard: Scoreboard
    /// The time from the shops' opening until the outage.
    let delay: Duration
    /// The duration of the outage.
    let length: Duration

    /// The store's sales during the outage, and the time that it took to recover.
    struct Outcome: Sendable {
        var score: StoreScore
        var length: Duration
        /// The number of facts in the agent's outbox when it reconnected.
        var outboxDepth = 0
        /// The time from reconnecting until those facts were acknowledged, or nil if they never were.
        var syncTime: Duration?
    }

    private static let limit = Duration.seconds(60)

    /// Waits for `delay` and injects the outage, or returns nil if the demo ends first.
    func run() async -> Outcome? {
        guard await !scoreboard.pause(for: delay) else { return nil }
        await store.relay.cut()
        let since = scoreboard.elapsed
        scoreboard.changeStore(index) { $0.cutOffSince = since }
        scoreboard.announce(
            "\(store.location) is cut off from the cluster; its agent keeps selling from its allotment of stock"
        )
        await scoreboard.pause(for: length)
        let score = scoreboard.current.stores[index]
        var outcome = Outcome(score: score, length: scoreboard.elapsed - since)
        if let status = await store.status() {
            outcome.outboxDepth = Int(clamping: status.outboxDepth)
            if outcome.outboxDepth < score.soldMeanwhile {
                scoreboard.reportProblem("\(store.location) synced facts although it was cut off")
            }
        } else {
            scoreboard.reportProblem("the agent of \(store.location) doesn't answer")
        }
        await connectAgain(&outcome)
        return outcome
    }

    private func connectAgain(_ outcome: inout Outcome) async {
        let connectedAt = scoreboard.elapsed
        do {
            try await store.relay.open()
        } catch {
            scoreboard.reportProblem("cannot reconnect \(store.location): \(error)")
            return
        }
        scoreboard.changeStore(index) { $0.cutOffSince = nil }
        scoreboard.announce(
            """
            \(store.location) is connected again: \(outcome.score.meanwhileText), \
            \(DemoText.number(outcome.outboxDepth)) in the outbox
            """
        )
        // The tills keep selling, so wait only for the facts that exist now, not for an empty outbox.
        guard let last = await store.status()?.sequence else { return }
        let deadline = ContinuousClock.now + Self.limit
        while ContinuousClock.now < deadline {
            if let status = await store.status(), status.acknowledged >= last {
                outcome.syncTime = scoreboard.elapsed - connectedAt
                scoreboard.announce(
                    "\(store.location) has synced its offline sales after "
                        + DemoText.seconds(scoreboard.elapsed - connectedAt)
                )
                return
            }
            await Uncancelled.sleep(for: .milliseconds(20))
        }
        scoreboard.reportProblem(
            "\(store.location) did not sync its offline sales within \(DemoText.seconds(Self.limit))"
        )
    }
}

/// Tracks the agents' outboxes, and reports an agent that exits.
struct DemoAgentMonitor: Sendable {
    let stores: [DemoStore]
    let scoreboard: Scoreboard

    /// Polls the agents until the task is cancelled.
    func run() async {
        var missing: Set<Int> = []
        while !Task.isCancelled {
            for (index, store) in stores.enumerated() where !missing.contains(index) {
                if !store.isRunning {
                    missing.insert(index)
                    scoreboard.reportProblem("the agent of \(store.location) exited unexpectedly")
                } else if let status = await store.status() {
                    scoreboard.changeStore(index) {
                        $0.outboxDepth = Int(clamping: status.outboxDepth)
                    }
                }
            }
            try? await Task.sleep(for: .milliseconds(100))
        }
    }
}
