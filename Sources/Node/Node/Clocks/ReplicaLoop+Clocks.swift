import Ledger
import Logging
import NodeInterface
import Raft
import Replica

/// What the loop says of clocks.
extension ReplicaLoop {
    var clockStatus: ClockStatus {
        let verdict = core.clocks.verdict
        let ahead = core.logTimeLead
        var status = ClockStatus()
        status.wrong = verdict.wrong
        status.isDisputed = verdict.isDisputed
        status.ledgerMicrosecondsAhead = ahead > ClockComparison.tolerance ? ahead : 0
        status.ledgerTime = LogTime(microseconds: core.stamp)
        return status
    }

    /// One line for each change, not for each moment.
    func noteClocks(_ clocks: ClockStatus) {
        let before = shared.status().clocks
        for clock in clocks.wrong where !before.wrong.contains(where: { $0.node == clock.node }) {
            logger.warning(
                "a clock is wrong; entries aren't stamped with it",
                metadata: [
                    "raft.node": "\(clock.node)",
                    "seconds.ahead": "\(clock.microsecondsAhead / 1_000_000)",
                ]
            )
        }
        for clock in before.wrong where !clocks.wrong.contains(where: { $0.node == clock.node }) {
            logger.notice("a clock is right again", metadata: ["raft.node": "\(clock.node)"])
        }
        if clocks.isDisputed != before.isDisputed {
            logger.warning(
                clocks.isDisputed
                    ? "no majority of clocks agrees; the ledger's time runs on without them"
                    : "a majority of clocks agrees again"
            )
        }
        let isAhead = clocks.ledgerMicrosecondsAhead > 0
        if isAhead != (before.ledgerMicrosecondsAhead > 0) {
            logger.notice(
                isAhead
                    ? "the ledger's time is ahead of the clocks, and comes back slowly"
                    : "the ledger's time is right again",
                metadata: ["seconds.ahead": "\(clocks.ledgerMicrosecondsAhead / 1_000_000)"]
            )
        }
    }

    func clockSamples() -> [NodeMetrics.Sample] {
        let clocks = clockStatus
        let own = clocks.wrong.first { $0.node == core.id }?.microsecondsAhead ?? 0
        return [
            NodeMetrics.Sample(
                "estoque_clock_seconds_ahead",
                .gauge,
                Double(own) / 1e6,
                help:
                    "How far this node's clock is ahead of the others', below 0 behind; 0 within a second."
            ),
            NodeMetrics.Sample(
                "estoque_clocks_disputed",
                .gauge,
                clocks.isDisputed ? 1 : 0,
                help: "1 while no majority of the voters' clocks agrees."
            ),
            NodeMetrics.Sample(
                "estoque_ledger_time_seconds_ahead",
                .gauge,
                Double(clocks.ledgerMicrosecondsAhead) / 1e6,
                help: "How far the ledger's time is ahead of the clocks; 0 within a second."
            ),
        ]
    }
}
