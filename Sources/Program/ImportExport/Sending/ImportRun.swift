import CLIOutput
package import Ledger
import LedgerAPI
package import LedgerClient
import Synchronization

/// Sends an import's commands to the ledger.
package protocol BatchSender: LedgerReader {
    /// Sends several independent requests in one call, and returns their results in the same order.
    func batch(
        _ requests: [Request],
        timeout: Duration?
    ) async throws(EstoqueError) -> [Result<Answer, EstoqueError>]
}

/// Sends the lines of a source, several batches at a time, and reports their outcomes in the file's order.
///
/// The import does not slow down for other writers. The node schedules its calls as bulk work, behind sales.
package struct ImportRun<Sender: BatchSender>: Sendable {
    let sender: Sender
    let actor: Ledger.Actor
    let delivery: DeliveryName
    let limits: ImportLimits

    package init(sender: Sender, actor: Ledger.Actor, delivery: DeliveryName, limits: ImportLimits)
    {
        self.sender = sender
        self.actor = actor
        self.delivery = delivery
        self.limits = limits
    }

    private struct Finished: Sendable {
        var number: Int
        var batch: ImportBatch
        var outcomes: [EntryOutcome]
    }

    /// The number of commands in a call, which the batches in flight adapt together to the link's speed.
    private final class SharedCallSize: Sendable {
        private let size: Mutex<AdaptiveBatchSize>

        init(_ limits: ImportLimits) {
            let initial = ImportLimits.initialCallSize
            size = Mutex(
                AdaptiveBatchSize(
                    initial...max(initial, limits.entriesPerBatchMax),
                    in: .seconds(1),
                    timeout: limits.timeout
                )
            )
        }

        var current: Int { size.withLock(\.rows) }

        func note(_ weight: Int, took: Duration) {
            size.withLock { $0.note(weight, took: took) }
        }
    }

    /// Imports until the source ends or the cluster stops answering.
    ///
    /// Throws `FileError`, before anything is sent, if it can't tell whether the file was imported before.
    package func run(
        _ source: some EntrySource,
        onNotice: (String) -> Void = { _ in },
        onBatch: (ImportBatch, [EntryOutcome]) throws -> Void
    ) async throws {
        // A replayed answer from after this position is this run's own retry, not an earlier import.
        let start = try await sender.position()
        let comparison = ImportComparison(sender, at: start, delivery)
        let first = try await source.next()
        let callSize = SharedCallSize(limits)
        if let first, let notice = try await comparison.begin(first) { onNotice(notice) }
        try await withThrowingTaskGroup(of: Finished.self) { group in
            var sent = 0
            var reported = 0
            var finished: [Int: Finished] = [:]
            var next = first
            var isUnreachable = false
            while next != nil || reported < sent {
                if let batch = next, !isUnreachable, sent - reported < limits.batchesInFlightMax {
                    let number = sent
                    group.addTask {
                        Finished(
                            number: number,
                            batch: batch,
                            outcomes: await deliver(batch, comparison, callSize, after: start)
                        )
                    }
                    sent += 1
                    next = try await source.next()
                    continue
                }
                guard let done = try await group.next() else { break }
                finished[done.number] = done
                while let oldest = finished.removeValue(forKey: reported) {
                    reported += 1
                    try onBatch(oldest.batch, oldest.outcomes)
                    isUnreachable = isUnreachable || oldest.outcomes.contains { $0.isUnanswered }
                }
                // Report the batch that was read but not sent too, so that the totals add up.
                if isUnreachable, reported == sent, let batch = next {
                    try onBatch(batch, batch.abandoned(nil, "not sent"))
                    next = nil
                }
            }
        }
    }

    /// Compares a batch with the ledger, and sends its remaining commands until all are answered or the timeout
    /// expires.
    private func deliver(
        _ batch: ImportBatch,
        _ comparison: ImportComparison<Sender>,
        _ callSize: SharedCallSize,
        after start: Position
    ) async -> [EntryOutcome] {
        var delivery: BatchDelivery?
        var lastProgressAt = ContinuousClock.now
        var pause = limits.pauseMin
        while true {
            let problem: EstoqueError?
            do {
                // Move the value out of the optional, or each mutation would copy its arrays.
                guard var open = delivery.take() else {
                    let remaining = try await comparison.compare(
                        batch,
                        exactly: false,
                        callSize: callSize.current
                    ).remaining
                    // Save the result at once. The comparison can't be repeated, because it uses up the rows that it
                    // matches.
                    delivery = BatchDelivery(remaining, start: start, limits: limits)
                    continue
                }
                defer { delivery = open }
                if !open.outdated.isEmpty {
                    let again = ImportBatch(
                        entries: open.outdated.map { batch.entries[$0] },
                        measures: batch.measures
                    )
                    open.take(
                        try await comparison.compare(
                            again,
                            exactly: true,
                            callSize: callSize.current
                        ).remaining.entries
                    )
                }
                let requests = open.requests(actor: actor, atMost: callSize.current)
                guard !requests.isEmpty else {
                    return await comparison.explained(batch, open.outcomes)
                }
                let sentAt = ContinuousClock.now
                let results = try await sender.batch(requests, timeout: limits.timeout)
                callSize.note(open.sentWeight, took: .now - sentAt)
                problem = open.take(results)
            } catch let error as EstoqueError {
                problem = error
            } catch {
                return batch.abandoned(delivery, "\(error)")
            }
            guard let problem else {
                (lastProgressAt, pause) = (.now, limits.pauseMin)
                continue
            }
            guard problem.isUnavailable, ContinuousClock.now - lastProgressAt < limits.timeout
            else {
                return batch.abandoned(delivery, "\(problem.reason): \(problem.explanation)")
            }
            do {
                try await Task.sleep(for: pause)
            } catch {
                return batch.abandoned(delivery, "cancelled")
            }
            pause = min(pause * 2, limits.pauseMax)
        }
    }
}

extension EntryOutcome {
    var isUnanswered: Bool {
        if case .unanswered = self { true } else { false }
    }
}

extension ImportBatch {
    /// Returns the batch's outcomes after giving up, with every unfinished entry marked as unanswered.
    fileprivate func abandoned(_ delivery: BatchDelivery?, _ reason: String) -> [EntryOutcome] {
        delivery?.abandoned(reason) ?? entries.map { $0.outcome ?? .unanswered(reason) }
    }
}
