import Ledger

/// Checks that positions and log times agree with each other, with real-time order, and with the reads' guarantees.
///
/// The log orders all operations, so a call that returned before another began must have the earlier position. Every
/// answer has a position, so this check is cheap and covers all keys at once.
struct PositionCheck {
    /// A log position that a client observed during an interval of time.
    private struct Observation {
        let call: CallID
        let position: Position
        let begin: HistoryInstant
        let end: HistoryInstant
    }

    /// A call whose position must not precede any position that was observed before a given instant.
    private struct Demand {
        let kind: HistoryFault.Kind
        let call: CallID
        let position: Position
        let begin: HistoryInstant
        /// The call must include everything that returned before this instant.
        let since: HistoryInstant
        /// Whether the call is a write, whose position must be greater, while a read's may be equal.
        let isWrite: Bool
    }

    let indexed: IndexedHistory

    func faults() -> [HistoryFault] {
        orderFaults() + sharedFaults() + logTimeFaults() + promiseFaults()
    }

    /// All answered writes, including refusals of a reused id, in position order.
    private var writes: [(call: CallID, answer: Answer)] {
        let requests = indexed.requests.compactMap { request in
            request.answer.map { (call: request.calls[0], answer: $0) }
        }
        return (requests + indexed.reuses.map { (call: $0.call, answer: $0.answer) })
            .sorted { ($0.answer.position, $0.call) < ($1.answer.position, $1.call) }
    }

    private func sharedFaults() -> [HistoryFault] {
        zip(writes, writes.dropFirst()).compactMap { first, second in
            guard first.answer.position == second.answer.position else { return nil }
            let calls = [first.call, second.call]
            return HistoryFault(
                .positionShared,
                "two requests are at position \(first.answer.position.rawValue): "
                    + indexed.summary(for: calls),
                calls: calls
            )
        }
    }

    private func logTimeFaults() -> [HistoryFault] {
        zip(writes, writes.dropFirst()).compactMap { first, second in
            guard first.answer.position < second.answer.position,
                first.answer.logTime >= second.answer.logTime
            else { return nil }
            let calls = [first.call, second.call]
            return HistoryFault(
                .positionOrder,
                "log time does not rise from position \(first.answer.position.rawValue) "
                    + "(\(first.answer.logTime.microseconds)) to \(second.answer.position.rawValue) "
                    + "(\(second.answer.logTime.microseconds)): " + indexed.summary(for: calls),
                calls: calls
            )
        }
    }

    private func orderFaults() -> [HistoryFault] {
        let seen = observations.sorted { ($0.end, $0.call) < ($1.end, $1.call) }
        var faults: [HistoryFault] = []
        var next = 0
        var latest: Observation?
        for demand in demands.sorted(by: { ($0.since, $0.call) < ($1.since, $1.call) }) {
            while next < seen.count, seen[next].end < demand.since {
                if latest.map({ $0.position < seen[next].position }) ?? true { latest = seen[next] }
                next += 1
            }
            guard let latest else { continue }
            let isFine =
                demand.isWrite
                ? latest.position < demand.position : latest.position <= demand.position
            if !isFine { faults.append(fault(demand, missing: latest)) }
        }
        return faults
    }

    private func fault(_ demand: Demand, missing: Observation) -> HistoryFault {
        let calls = [missing.call, demand.call]
        let staleness = demand.begin.nanoseconds - demand.since.nanoseconds
        let promise =
            staleness == 0
            ? "before the call began" : "more than \(staleness) ns before the call began"
        return HistoryFault(
            demand.kind,
            """
            position \(missing.position.rawValue) was seen \(promise), but the call's position is \
            \(demand.position.rawValue): \(indexed.summary(for: calls))
            """,
            calls: calls
        )
    }

    private var observations: [Observation] {
        let requests = indexed.requests.compactMap { request -> Observation? in
            guard let answer = request.answer, let end = request.end else { return nil }
            return Observation(
                call: request.calls[0],
                position: answer.position,
                begin: request.begin,
                end: end
            )
        }
        let reuses = indexed.reuses.map {
            Observation(call: $0.call, position: $0.answer.position, begin: $0.begin, end: $0.end)
        }
        let reads = indexed.reads.compactMap { read in
            read.report.position.map {
                Observation(call: read.call, position: $0, begin: read.begin, end: read.end)
            }
        }
        return requests + reuses + reads
    }

    private var demands: [Demand] {
        let requests = indexed.requests.compactMap { request in
            request.answer.map {
                Demand(
                    kind: .positionOrder,
                    call: request.calls[0],
                    position: $0.position,
                    begin: request.begin,
                    since: request.begin,
                    isWrite: true
                )
            }
        }
        let reuses = indexed.reuses.map {
            Demand(
                kind: .positionOrder,
                call: $0.call,
                position: $0.answer.position,
                begin: $0.begin,
                since: $0.begin,
                isWrite: true
            )
        }
        let reads = indexed.reads.compactMap { read -> Demand? in
            guard let position = read.report.position, let asOf = read.completeAsOf else {
                return nil
            }
            return Demand(
                kind: .staleness,
                call: read.call,
                position: position,
                begin: read.begin,
                since: asOf,
                isWrite: false
            )
        }
        return requests + reuses + reads
    }

    private func promiseFaults() -> [HistoryFault] {
        indexed.reads.compactMap { read in
            switch read.promise {
            case .session(let minPosition)
            where read.report.position.map { $0 < minPosition } ?? false:
                HistoryFault(
                    .sessionBehind,
                    "the read had to include position \(minPosition.rawValue): "
                        + indexed.summary(for: [read.call]),
                    calls: [read.call]
                )
            case .bounded where read.report.position != nil && read.report.claimedStaleness == nil:
                HistoryFault(
                    .staleness,
                    "a bounded read reported no staleness bound: "
                        + indexed.summary(for: [read.call]),
                    calls: [read.call]
                )
            case .session, .bounded, .stale, .linearizable: nil
            }
        }
    }
}
