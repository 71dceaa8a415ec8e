package import Ledger

/// The policy, timeouts and size limits of a store's agent.
package struct AgentSettings: Equatable, Sendable {
    /// The policy for a sale that exceeds the agent's allotment while the cluster is unreachable.
    package enum CutOffPolicy: Sendable {
        /// The sale is refused, and the refusal says how many units are left.
        case block
        /// The sale is accepted and flagged as overdrawn, because the customer has the goods in hand.
        case overdraw
    }

    /// The policy for a sale that exceeds the allotment while the agent is offline.
    package var policy = CutOffPolicy.block
    /// The limits of each item's allotment, or nil if the agent keeps all that the ledger grants: the whole shelf.
    package var watermarks: AllotmentWatermarks?
    /// The maximum number of fact submissions in flight.
    package var submissionsMax = 4
    package var factsPerSubmission = LedgerLimits.factsMax
    /// The maximum bytes of fact payload in flight, which only a single large fact may exceed.
    ///
    /// The default takes two seconds on a link of 64 kbit/s, and a few milliseconds of every node's loop. A submission
    /// that the link can't carry within ``callTimeout`` would never arrive.
    package var inFlightBytesMax = 16 << 10
    /// The longest that a till waits for a grant, after which it is answered as if the agent were offline.
    package var grantWait = Milliseconds(2_000)
    /// The longest that a till waits for the ledger to find a sale or to decide a return.
    package var returnWait = Milliseconds(4_000)
    /// The timeout for a call to the cluster.
    package var callTimeout = Milliseconds(10_000)
    /// How often an idle agent sends a heartbeat to the ledger.
    package var heartbeatInterval = Milliseconds(5_000)
    /// The agent reconnects if its outbox holds facts and none is acknowledged for this long.
    package var stallAfter = Milliseconds(30_000)
    /// The upper limit of the first random backoff after a failure, which doubles with each further failure.
    package var backoffBase = Milliseconds(200)
    /// The longest backoff.
    package var backoffMax = Milliseconds(30_000)
    /// How often the allotments of all items are compared with their watermarks.
    package var reviewEvery = Milliseconds(300_000)
    /// How long an agent with watermarks waits to request an item again after an empty grant, unless a sale needs the item.
    package var emptyGrantDelay = Milliseconds(15_000)
    /// How long an item's allotment isn't refilled after a recall, which is twice the time that a node waits for the
    /// units.
    ///
    /// A shorter delay would make each order in a rush wait for a recall of its own.
    package var refillDelay = Milliseconds(3_000)
    /// How often the agent tries to write again while the disk is full.
    package var fullDiskRetryInterval = Milliseconds(1_000)
    /// How far the ledger's time must advance before that alone causes a commit.
    package var ledgerTimeSaveInterval = Milliseconds(600_000)
    /// The number of other locations' log entries that the mirror may pass before its position alone causes a commit.
    package var passedEntriesMax: UInt64 = 50_000
    /// A mirror that is more log entries behind than this is downloaded again.
    ///
    /// Following the feed instead would make a node read the journal rows of every store.
    package var behindEntriesMax: UInt64 = 250_000
    /// The maximum number of unacknowledged facts, at which the agent stops selling.
    package var outboxRowsMax: UInt64 = 200_000
    /// The maximum payload bytes of unacknowledged facts, at which the agent stops selling.
    package var outboxBytesMax: UInt64 = 256 << 20
    /// The maximum number of till requests that wait for a grant, and also of those that wait for a return.
    package var waitingMax = 1_000
    /// The maximum number of price edits that wait to be sent.
    package var editsMax = 10_000
    /// The maximum number of answers without a fact (such as refusals) that are stored for repeated requests.
    package var answersMax: UInt64 = 20_000
    /// The number of most recent facts that are retained whatever their age.
    package var retainedFactsMin = LedgerLimits.factsKept
    /// How long acknowledged facts are retained, by the ledger's time.
    package var factRetention = Milliseconds(604_800_000)
    /// How long facts with a payment are retained, because customers return goods with their receipts.
    package var receiptRetention = Milliseconds(100 * 86_400_000)
    /// Whether the store's facts come from another system's database, and so are known only as far as that was read.
    package var readsSource = false

    #if KNOWN_BUGS
    /// The bug that a test has switched on.
    package var knownBug: AgentBug?
    #endif

    package init() {}
}

/// The low and high watermarks between which an agent keeps an item's allotment, derived from recent sales.
package struct AllotmentWatermarks: Equatable, Sendable {
    /// The high watermark, to which an allotment is refilled, in hours of recent sales.
    package var highHours: Quantity = 8
    /// The low watermark, below which an allotment is refilled, in hours of recent sales.
    package var lowHours: Quantity = 2
    /// The smallest high watermark, in units, which applies to items without recent sales.
    package var highMin: Quantity
    /// The smallest low watermark, in units, which applies to items without recent sales.
    package var lowMin: Quantity
    /// The largest high watermark, in units.
    package var highMax: Quantity = 100_000

    package init(lowMin: Quantity = 2, highMin: Quantity = 8) {
        self.lowMin = lowMin
        self.highMin = highMin
    }

    /// Returns the watermarks of an item of which `sold` units were sold in the last `hours` hours.
    package func watermarks(sold: Quantity, hours: Quantity) -> (low: Quantity, high: Quantity) {
        let hours = max(1, hours)
        let high = min(highMax, max(highMin, (sold * highHours + hours - 1) / hours))
        let low = min(high, max(lowMin, (sold * lowHours + hours - 1) / hours))
        return (low, high)
    }
}

/// A reading of the machine's wall clock and monotonic clock, which the driver passes to the core.
package struct AgentClock: Equatable, Sendable {
    /// The wall-clock time, which may jump and is used only for the timestamps of facts.
    package var wall: LogTime
    /// The monotonic time since an arbitrary moment before the agent started.
    package var steady: Milliseconds

    package init(wall: LogTime, steady: Milliseconds) {
        self.wall = wall
        self.steady = steady
    }
}

extension Milliseconds {
    static func + (left: Milliseconds, right: Milliseconds) -> Milliseconds {
        let (sum, carried) = left.rawValue.addingReportingOverflow(right.rawValue)
        return Milliseconds(carried ? .max : sum)
    }
}
