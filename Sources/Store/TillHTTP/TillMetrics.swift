import AgentCore
import HTTPCommon
import Ledger
import NIOCore
import NodeInterface

/// Formats an agent's metrics for Prometheus.
enum TillMetrics {
    /// Returns the body of `/metrics`.
    static func text(
        _ status: AgentStatus,
        units: Quantity,
        now: LogTime,
        beside samples: [NodeMetrics.Sample]
    ) -> ByteBuffer {
        var text = PrometheusText()
        text.write(gauges(status, units, now) + counters(status.counts) + samples)
        text.write([delays(status.counts.delays)])
        return text.buffer
    }

    private static func gauges(
        _ status: AgentStatus,
        _ units: Quantity,
        _ now: LogTime
    ) -> [NodeMetrics.Sample] {
        [
            .gauge("estoque_agent_connected", status.isCutOff ? 0 : 1)
                .help("Whether the agent is connected to the cluster."),
            .gauge("estoque_agent_frozen", status.head.frozen != nil)
                .help("Whether the agent is frozen, and so has stopped selling."),
            .gauge("estoque_agent_epoch", status.head.epoch).help("The store's epoch."),
            .gauge("estoque_agent_cut_off_seconds", seconds(since: status.cutOffSince, now))
                .help("Time since the agent lost contact with the cluster; 0 while connected."),
            .gauge("estoque_agent_outbox_facts", status.head.outboxDepth)
                .help("Facts that the cluster has not acknowledged yet."),
            .gauge("estoque_agent_outbox_bytes", status.outboxBytes)
                .help("Total payload size of the unacknowledged facts."),
            .gauge(
                "estoque_agent_oldest_unacknowledged_seconds",
                seconds(since: status.oldestUnacknowledged, now)
            )
            .help("Age of the oldest unacknowledged fact."),
            .gauge("estoque_agent_units_allotted", units)
                .help("Allotted units that the store may sell without contacting the cluster."),
            .gauge("estoque_agent_tills_waiting", status.waiting)
                .help("Till requests that are waiting for an allotment."),
            .gauge("estoque_agent_price_edits_waiting", status.edits)
                .help("Price changes that have not been sent to the cluster yet."),
        ]
    }

    private static func counters(_ counts: AgentCounts) -> [NodeMetrics.Sample] {
        [
            .counter("estoque_agent_sales_total", counts.sales).help("Sales."),
            .counter("estoque_agent_facts_total", counts.facts).help(
                "Facts recorded, of all kinds."
            ),
            .counter("estoque_agent_refused_total", counts.refused)
                .help("Till requests that were refused."),
            .counter("estoque_agent_overdrawn_units_total", counts.overdrawnUnits)
                .help("Units sold beyond the store's allotment."),
            .counter("estoque_agent_conflicts_total", counts.conflicts)
                .help("Facts that opened a conflict in the ledger."),
            .counter("estoque_agent_quarantined_total", counts.quarantined)
                .help("Facts that the ledger quarantined."),
            .counter("estoque_agent_redials_total", counts.redials)
                .help(
                    "Connections to the cluster that were dropped because no acknowledgement arrived."
                ),
            .counter("estoque_agent_copies_total", counts.resyncs)
                .help("Full downloads of the store's data that were started."),
            .counter("estoque_agent_grants_total", counts.grants)
                .help("Allotment requests sent."),
            .counter("estoque_agent_price_edits_refused_total", counts.editsRefused)
                .help("Price changes that the ledger refused."),
        ]
    }

    private static func delays(_ delays: FactDelays) -> NodeMetrics.Histogram {
        NodeMetrics.Histogram(
            "estoque_agent_fact_delay_seconds",
            help:
                "Time from recording a fact to its acknowledgement, for the oldest fact of each acknowledgement.",
            bounds: FactDelays.bounds.map { Double($0) / 1_000 },
            counts: delays.counts,
            sum: Double(delays.sum.rawValue) / 1_000
        )
    }

    /// Returns the seconds elapsed since `time`, or 0 if it is nil or the clock was set back.
    private static func seconds(since time: LogTime?, _ now: LogTime) -> Double {
        guard let time, time < now else { return 0 }
        return Double(now.microseconds - time.microseconds) / 1_000_000
    }
}
