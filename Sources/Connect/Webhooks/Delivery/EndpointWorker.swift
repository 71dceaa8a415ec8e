import CLIOutput
import ConnectSupport
import Ledger
import LedgerClient
import Logging
import ServiceLifecycle

/// Delivers one endpoint's events, one at a time and at least once.
///
/// The stored progress never passes an event that is neither delivered nor stored as a failure.
actor EndpointWorker: Component {
    nonisolated let name: String
    private let settings: WebhookSettings
    private let database: WebhookDatabase
    private let logger: Logger
    private var reader: JournalReader
    private var queue: EventQueue
    private var saved: (progress: Progress, at: ContinuousClock.Instant)
    /// The event that is being retried, if any.
    private var failure: FailedEvent?
    private var failuresInARow = 0
    /// The last error of the cluster or the database, until the next step succeeds.
    private var ownProblem: String?
    private var counts = (delivered: 0, failedAttempts: 0)

    /// The progress is stored at most this often, so a crash repeats about this much of the deliveries.
    private static let saveInterval = Duration.seconds(1)

    init(
        _ settings: WebhookSettings,
        reader: JournalReader,
        database: WebhookDatabase,
        logger: Logger
    ) async throws {
        name = "webhook \(settings.name)"
        (self.settings, self.reader, self.database) = (settings, reader, database)
        var logger = logger
        logger[metadataKey: "webhook"] = "\(settings.name)"
        self.logger = logger
        let progress = try await database.progress(of: settings.name)
        queue = EventQueue(mode: settings.mode, progress: progress)
        saved = (progress, .now - Self.saveInterval)
        failure = try await database.failures(of: settings.name).first { !$0.isSetAside }
    }

    func status() async -> ComponentStatus {
        let labels: KeyValuePairs = ["webhook": settings.name]
        let now = LogTime.now.microseconds
        let lag = now - min(now, queue.first?.time.microseconds ?? now)
        let setAside = (try? await database.setAsideCount(of: settings.name)) ?? 0
        return ComponentStatus(
            problem: ownProblem ?? failure?.cause,
            metrics: [
                Metric(
                    "webhook_delivered_total",
                    "Events that the endpoint accepted.",
                    labels,
                    Double(counts.delivered)
                ),
                Metric(
                    "webhook_failed_attempts_total",
                    "Attempts that the endpoint did not accept.",
                    labels,
                    Double(counts.failedAttempts)
                ),
                Metric(
                    "webhook_set_aside",
                    "Events that were given up, and wait for 'webhook replay'.",
                    labels,
                    Double(setAside)
                ),
                Metric(
                    "webhook_lag_seconds",
                    "The age of the event that is being sent, or 0 if none waits.",
                    labels,
                    Double(lag) / 1e6
                ),
            ]
        )
    }

    func run() async throws {
        try await Endpoint.with(settings) { endpoint in
            try? await cancelWhenGracefulShutdown { try await self.deliver(to: endpoint) }
        }
        try await save()
    }

    private func deliver(to endpoint: Endpoint) async throws {
        while true {
            try Task.checkCancellation()
            do {
                if let event = queue.first {
                    try await attempt(event, at: endpoint)
                } else {
                    try await fillQueue()
                }
                if .now - saved.at >= Self.saveInterval { try await save() }
                ownProblem = nil
            } catch {
                try Task.checkCancellation()
                if ownProblem == nil {
                    logger.warning("webhook is waiting", metadata: ["error": "\(error)"])
                }
                ownProblem = "\(error)"
                try await Task.sleep(for: .seconds(1))
            }
        }
    }

    private func fillQueue() async throws {
        if settings.filter.wantsConflicts, !queue.isFull {
            var progress = queue.read
            let events = try await database.conflictEvents(after: progress.conflictNumber)
            if case .conflictTable(let number) = events.last?.origin {
                progress.conflictNumber = number
            }
            queue.append(events.filter(settings.filter.accepts), through: progress)
        }
        while !queue.isFull {
            var reader = reader
            defer { self.reader = reader }
            let isNew = queue.read.journal == nil
            let batch = try await reader.read(after: queue.read.journal)
            var progress = queue.read
            progress.journal = batch.cursor
            queue.append(batch.events, through: progress)
            // Otherwise a crash would move a new endpoint's start past the events in between.
            if isNew { try await save() }
            // Reading ahead is of use only where later events replace earlier ones.
            guard settings.mode == .latest, batch.hasMore else { return }
        }
    }

    private func attempt(_ event: WebhookEvent, at endpoint: Endpoint) async throws {
        do throws(DeliveryFailure) {
            try await endpoint.send(event)
        } catch {
            try Task.checkCancellation()
            return try await retryLater(event, after: error)
        }
        queue.removeFirst()
        counts.delivered += 1
        failuresInARow = 0
        guard failure != nil else { return }
        try await database.replaceRetriedEvent(of: settings.name, with: nil)
        failure = nil
        logger.notice("webhook endpoint has recovered")
    }

    private func retryLater(_ event: WebhookEvent, after error: DeliveryFailure) async throws {
        counts.failedAttempts += 1
        failuresInARow += 1
        let now = LogTime.now
        var failed = failure.flatMap { $0.id == event.id ? $0 : nil } ?? FailedEvent(event, at: now)
        failed.attempts += 1
        failed.cause = error.description
        if error.isGone { failed.cause += ", so it gets no events until the connector restarts" }
        let age = now.microseconds - min(now.microseconds, failed.since.microseconds)
        // The events after a request to resynchronize would mislead an endpoint that never got it.
        failed.isSetAside =
            .microseconds(age) >= settings.giveUpAfter && !error.isGone
            && event.type != .resyncRequired
        logger.warning(
            failed.isSetAside ? "webhook event was set aside" : "webhook delivery failed",
            metadata: ["event": "\(event.id)", "error": "\(failed.cause)"]
        )
        try await database.replaceRetriedEvent(of: settings.name, with: failed)
        failure = failed.isSetAside ? nil : failed
        if failed.isSetAside {
            queue.removeFirst()
            failuresInARow = 0
            return try await save()
        }
        try await save()
        while error.isGone { try await Task.sleep(for: .seconds(3_600)) }
        try await Task.sleep(
            for: error.pause(afterFailures: failuresInARow, jitter: .random(in: 0...1))
        )
        if settings.mode == .latest { try await fillQueue() }
    }

    private func save() async throws {
        let progress = queue.delivered
        if progress != saved.progress { try await database.save(progress, of: settings.name) }
        saved = (progress, .now)
    }
}
