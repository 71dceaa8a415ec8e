import GRPCWire
import NIOCore

/// Runs clients in a closed loop: each sends a request, waits for the answer, and sends the next.
///
/// The generator uses callbacks, and is confined to one event loop. A client sends `plan.batch` reservations at once.
/// It retries the unanswered ones with the same ids after a pause, before it sends new ones.
final class LoadGenerator {
    let eventLoop: any EventLoop
    private let plan: BenchPlan
    private let stock: BenchStock
    private let template: ReserveTemplate
    private var random = Xoshiro256()
    private var paths: [any LoadPath] = []
    /// The current requests, with `plan.batch` consecutive elements for each client.
    private var requests: [LoadRequest] = []
    /// For each client, the number of unanswered requests, which are at the front of its range in `requests`.
    private var openCounts: [Int]
    private(set) var tally = LoadTally()
    /// For each client, the earliest time of its next call.
    private var nextSendTimes: [NIODeadline] = []
    private var callersRunning = 0
    private var isStopping = false
    /// Whether the tally is final, so that late answers are ignored.
    private var isFinished = false
    private let stopped: EventLoopPromise<Void>

    /// The pause before a retry.
    private static let retryPause = TimeAmount.milliseconds(25)

    init(_ plan: BenchPlan, stock: BenchStock, on eventLoop: any EventLoop) {
        self.eventLoop = eventLoop
        self.plan = plan
        self.stock = stock
        template = ReserveTemplate(stock, for: plan.mode)
        openCounts = Array(repeating: 0, count: plan.clients)
        stopped = eventLoop.makePromise()
    }

    /// Creates one `LoadPath` for each connection, and starts the clients.
    func start(_ connections: [GRPCClientConnection]) {
        paths = connections.map { connection in
            let path: any LoadPath =
                switch plan.mode {
                case .unary: UnaryPath(self)
                case .session: SessionPath(self)
                case .batch: BatchPath(self)
                }
            path.connection = connection
            return path
        }
        requests.reserveCapacity(plan.width)
        let now = NIODeadline.now()
        for _ in 0..<plan.width { requests.append(newRequest(now)) }
        callersRunning = plan.clients
        // Stagger the clients across the send interval, so that the rate is even rather than in bursts.
        nextSendTimes = (0..<plan.clients).map {
            now + TimeAmount(plan.sendInterval * $0 / plan.clients)
        }
        for caller in 0..<plan.clients { scheduleNext(caller) }
    }

    /// Replaces a broken connection with a new one, or with nil until there is a new one.
    func replaceConnection(_ index: Int, with connection: GRPCClientConnection?) {
        guard index < paths.count else { return }
        paths[index].connection = connection
    }

    /// Starts or ends the measured period.
    func measure(_ isMeasuring: Bool) { tally.measure(isMeasuring, at: .now()) }

    /// Makes each client stop once it has its answers, and returns a future that completes when all have stopped.
    func stop() -> EventLoopFuture<Void> {
        isStopping = true
        if callersRunning == 0 { stopped.succeed() }
        return stopped.futureResult
    }

    /// Completes the future of `stop()` without waiting for the remaining answers.
    func giveUp() { stopped.succeed() }

    /// Returns the final tally, in which the requests still in flight count as unknown.
    ///
    /// Every started generator must be finished, to break the retain cycle with its paths.
    @discardableResult
    func finish() -> LoadTally {
        giveUp()
        isFinished = true
        paths = []
        for caller in openCounts.indices {
            let row = caller * plan.batch
            tally.unknown += requests[row..<row + openCounts[caller]]
            openCounts[caller] = 0
        }
        return tally
    }

    // MARK: For the paths

    var commandBytes: Int { template.count }

    /// Appends a client's unanswered commands to a message, and returns their number.
    @discardableResult
    func append(_ caller: Int, to message: inout ByteBuffer) -> Int {
        let row = caller * plan.batch
        let count = openCounts[caller]
        message.reserveCapacity(minimumWritableBytes: count * template.count)
        for index in row..<row + count {
            template.append(requests[index], index: index, to: &message)
        }
        return count
    }

    /// Handles the outcome for a client that sent a single request.
    func settle(_ caller: Int, _ end: CommandOutcome) {
        guard !isFinished, openCounts[caller] == 1 else { return }
        openCounts[caller] = count(requests[caller * plan.batch], end, at: .now()) ? 0 : 1
        proceed(caller)
    }

    /// Applies one outcome to all of a client's requests in flight.
    func settleAll(_ caller: Int, _ end: CommandOutcome) {
        settleAll(caller, Array(repeating: end, count: openCounts[caller]))
    }

    /// Handles the outcomes of a client's requests, given in request order.
    func settleAll(_ caller: Int, _ ends: [CommandOutcome]) {
        guard !isFinished, ends.count == openCounts[caller] else { return }
        let now = NIODeadline.now()
        let row = caller * plan.batch
        var open = row
        for (offset, end) in ends.enumerated() where !count(requests[row + offset], end, at: now) {
            requests[open] = requests[row + offset]
            open += 1
        }
        openCounts[caller] = open - row
        proceed(caller)
    }

    // MARK: Callers

    /// Tallies an outcome, and returns false if the request must be retried.
    private func count(_ pending: LoadRequest, _ end: CommandOutcome, at now: NIODeadline) -> Bool {
        switch end {
        case .acknowledged:
            tally.acknowledge(pending, at: now)
            return true
        case .refused(let reason):
            tally.refuse(reason)
            return true
        case .open(let reason):
            tally.retry(reason)
            return false
        }
    }

    private func proceed(_ caller: Int) {
        guard openCounts[caller] == 0 else {
            eventLoop.assumeIsolated().scheduleTask(in: Self.retryPause) { [self] in
                if !isFinished { path(of: caller).send(caller) }
            }
            return
        }
        guard !isStopping else {
            callersRunning -= 1
            if callersRunning == 0 { stopped.succeed() }
            return
        }
        scheduleNext(caller)
    }

    /// Sends a client's next requests, now or when the rate limit allows.
    ///
    /// A late call is not made up for, so the load may fall below its rate but never exceeds it.
    private func scheduleNext(_ caller: Int) {
        guard nextSendTimes[caller] <= .now() else {
            eventLoop.assumeIsolated().scheduleTask(deadline: nextSendTimes[caller]) { [self] in
                guard !isFinished else { return }
                if isStopping { proceed(caller) } else { sendNewRequests(caller) }
            }
            return
        }
        sendNewRequests(caller)
    }

    private func sendNewRequests(_ caller: Int) {
        let now = NIODeadline.now()
        nextSendTimes[caller] = max(nextSendTimes[caller], now) + TimeAmount(plan.sendInterval)
        let row = caller * plan.batch
        for index in row..<row + plan.batch { requests[index] = newRequest(now) }
        openCounts[caller] = plan.batch
        path(of: caller).send(caller)
    }

    private func path(of caller: Int) -> any LoadPath { paths[caller % paths.count] }

    private func newRequest(_ now: NIODeadline) -> LoadRequest {
        let request = RandomUUID(using: &random)
        let reservation = RandomUUID(using: &random)
        let bits = random.next()
        return LoadRequest(
            request: request,
            reservation: reservation,
            levelIndex: Int32(truncatingIfNeeded: Self.scale(bits >> 32, to: stock.levelCount)),
            customer: Int32(
                truncatingIfNeeded: Self.scale(bits & 0xFFFF_FFFF, to: BenchStock.customers)
            ),
            began: now
        )
    }

    /// Maps 32 random bits to a number below `bound`, without a division.
    private static func scale(_ bits: UInt64, to bound: Int) -> UInt64 {
        (bits * UInt64(bound)) >> 32
    }
}
