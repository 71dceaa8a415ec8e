import Ledger
import NodeInterface
import Replica

/// Counts the outcomes of the requests submitted on this node.
struct RequestCounts {
    var submitted: UInt64 = 0
    private var answered: UInt64 = 0
    private var refused: UInt64 = 0
    private var replayed: UInt64 = 0
    private var unknown: UInt64 = 0
    private var turnedAway: UInt64 = 0
    private var durations = DurationHistogram()

    mutating func count(_ result: WriteResult<Answer>, afterNanoseconds duration: UInt64) {
        durations.record(nanoseconds: duration)
        switch result {
        case .applied: break
        case .answered(let answer):
            answered += 1
            if answer.replayed { replayed += 1 }
            if case .refused = answer.outcome { refused += 1 }
        case .unknown: unknown += 1
        case .noLeader, .overloaded: turnedAway += 1
        }
    }

    var histogram: NodeMetrics.Histogram {
        NodeMetrics.Histogram(
            "estoque_request_duration_seconds",
            help: "Time from a request's arrival on this node to its result.",
            bounds: DurationHistogram.bounds,
            counts: durations.counts,
            sum: Double(durations.sumNanoseconds) / 1e9
        )
    }

    var samples: [NodeMetrics.Sample] {
        [
            .counter("estoque_requests_total", submitted).help("Requests submitted on this node."),
            .counter("estoque_requests_answered_total", answered)
                .help("Requests applied and answered, refusals included."),
            .counter("estoque_requests_refused_total", refused)
                .help("Requests refused by a ledger rule."),
            .counter("estoque_requests_replayed_total", replayed)
                .help("Retried requests that received their earlier answer again."),
            .counter("estoque_requests_unknown_total", unknown)
                .help("Requests whose outcome this node could not determine."),
            .counter("estoque_requests_turned_away_total", turnedAway)
                .help("Requests refused before they reached the log."),
        ]
    }
}

/// Counts the stores' submissions of facts as they pass through the write scheduler.
struct FactCounts {
    var waiting = 0
    private var bytesInFlight = 0
    private var started: UInt64 = 0
    private var refused: UInt64 = 0
    private var waitedNanoseconds: UInt64 = 0

    mutating func start(bytes: Int, afterNanoseconds waited: UInt64) {
        waiting -= 1
        started += 1
        bytesInFlight += bytes
        waitedNanoseconds += waited
    }

    mutating func finish(bytes: Int, hadStarted: Bool) {
        if hadStarted {
            bytesInFlight -= bytes
        } else {
            waiting -= 1
            refused += 1
        }
    }

    var samples: [NodeMetrics.Sample] {
        [
            .gauge("estoque_fact_submissions_waiting", waiting)
                .help("Submissions of facts from stores that are queued on this node."),
            .gauge("estoque_fact_bytes_under_way", bytesInFlight)
                .help("Bytes of fact submissions in flight to the log."),
            .counter("estoque_fact_submissions_started_total", started)
                .help("Submissions of facts from stores that were sent to the log."),
            .counter("estoque_fact_submissions_refused_total", refused)
                .help(
                    "Submissions of facts that were refused while queued; the stores retry them."
                ),
            .counter("estoque_fact_wait_seconds_total", Double(waitedNanoseconds) / 1e9)
                .help("Total time that the started submissions of facts spent queued."),
        ]
    }
}
