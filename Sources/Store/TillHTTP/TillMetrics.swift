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
                .help("Whether the cluster answers."),
            .gauge("estoque_agent_frozen", status.head.frozen != nil)
                .help("Whether nothing is sold any more."),
            .gauge("estoque_agent_epoch", status.head.epoch).help("The store's epoch."),
            .gauge("estoque_agent_cut_off_seconds", seconds(since: status.cutOffSince, now))
                .help("How long the cluster hasn't answered."),
            .gauge("estoque_agent_outbox_facts", status.head.outboxDepth)
                .help("Facts that the ledger isn't known to have."),
            .gauge("estoque_agent_outbox_bytes", status.outboxBytes)
                .help("Bytes of their payloads."),
            .gauge(
                "estoque_agent_oldest_unacknowledged_seconds",
                seconds(since: status.oldestUnacknowledged, now)
            )
            .help("Age of the first of them."),
            .gauge("estoque_agent_units_allotted", units)
                .help("Units that may be sold without asking."),
            .gauge("estoque_agent_tills_waiting", status.waiting)
                .help("Tills that wait for a grant."),
            .gauge("estoque_agent_price_edits_waiting", status.edits)
                .help("Prices that aren't sent yet."),
        ]
    }

    private static func counters(_ counts: AgentCounts) -> [NodeMetrics.Sample] {
        [
            .counter("estoque_agent_sales_total", counts.sales).help("Sales."),
            .counter("estoque_agent_facts_total", counts.facts).help("Facts of all kinds."),
            .counter("estoque_agent_refused_total", counts.refused)
                .help("Requests of tills that were refused."),
            .counter("estoque_agent_overdrawn_units_total", counts.overdrawnUnits)
                .help("Units sold beyond the rights there were."),
            .counter("estoque_agent_conflicts_total", counts.conflicts)
                .help("Facts that a person should look at, as the ledger said."),
            .counter("estoque_agent_quarantined_total", counts.quarantined)
                .help("Facts that the ledger put aside."),
            .counter("estoque_agent_redials_total", counts.redials)
                .help("Connections torn down since nothing was acknowledged."),
            .counter("estoque_agent_copies_total", counts.resyncs)
                .help("Copies of the location that were begun."),
            .counter("estoque_agent_grants_total", counts.grants)
                .help("Grants that were asked for."),
            .counter("estoque_agent_price_edits_refused_total", counts.editsRefused)
                .help("New prices that the ledger refused."),
        ]
    }

    private static func delays(_ delays: FactDelays) -> NodeMetrics.Histogram {
        NodeMetrics.Histogram(
            "estoque_agent_fact_delay_seconds",
            help: "From the oldest fact of an acknowledgement until the ledger had it.",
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
