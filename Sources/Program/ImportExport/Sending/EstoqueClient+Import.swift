import CLIOutput
import Ledger
package import LedgerAPI
package import LedgerClient

extension EstoqueClient: BatchSender, LedgerReader {
    package func position() async throws(EstoqueError) -> Position {
        try await position(within: nil)
    }

    package func position(within timeout: Duration?) async throws(EstoqueError) -> Position {
        // Only the read's position matters, so the item need not exist.
        try await availability([SKU(unchecked: "-")], .linearizable, timeout: timeout).position
    }

    package func offer(
        _ sku: SKU,
        at location: LocationID,
        from position: Position
    ) async throws(EstoqueError) -> Offer? {
        do {
            return try await offer(sku, at: location, .session(minPosition: position)).value
        } catch  where error.reason == .offerNotFound {
            return nil
        }
    }

    package func location(
        _ id: LocationID,
        from position: Position
    ) async throws(EstoqueError) -> Location? {
        do {
            return try await location(id, .session(minPosition: position)).value
        } catch  where error.reason == .locationNotFound {
            return nil
        }
    }

    package func items(_ skus: [SKU], from position: Position) async throws(EstoqueError) -> [Item]
    {
        try await items(skus, .session(minPosition: position)).value
    }

    package func levels(
        _ names: [LevelIdentifiers],
        from position: Position
    ) async throws(EstoqueError) -> [LevelView] {
        let names = names.map { ($0.sku, $0.location) }
        return try await stockLevels(names, .session(minPosition: position)).value
    }

    package func reservation(
        _ id: ReservationID,
        from position: Position
    ) async throws(EstoqueError) -> Reservation? {
        do {
            return try await reservation(id, .session(minPosition: position)).value
        } catch  where error.reason == .reservationNotFound {
            return nil
        }
    }

    package func locations(from position: Position) async throws(EstoqueError) -> [Location] {
        var request = PageRequest(size: 1_000, minPosition: position)
        var all: [Location] = []
        repeat {
            let page = try await locations(request).value
            all += page.rows
            request.token = page.nextPageToken
        } while request.token != nil
        return all
    }

    package func lastRow(from position: Position) async throws(EstoqueError) -> JournalRowStamp? {
        try await firstRow(of: HistoryQuestion(.all, pageSize: 1, minPosition: position))
    }

    package func firstRow(
        since time: LogTime,
        from position: Position
    ) async throws(EstoqueError) -> JournalRowStamp? {
        let query = HistoryQuestion(
            .all,
            oldestFirst: true,
            from: time,
            pageSize: 1,
            minPosition: position
        )
        return try await firstRow(of: query)
    }

    private func firstRow(of query: HistoryQuestion) async throws(EstoqueError) -> JournalRowStamp?
    {
        try await history(query).value.rows.first.map {
            JournalRowStamp(sequence: $0.sequence, time: $0.logTime)
        }
    }

    package func hasRow(
        before time: LogTime,
        from position: Position
    ) async throws(EstoqueError) -> Bool {
        let query = HistoryQuestion(.all, until: time, pageSize: 1, minPosition: position)
        return try await !history(query).value.rows.isEmpty
    }

    package func requests(
        _ subject: HistoryQuestion.Subject,
        in times: ClosedRange<LogTime>,
        from position: Position
    ) async throws(EstoqueError) -> [PastRequest] {
        var query = HistoryQuestion(
            subject,
            from: times.lowerBound,
            until: LogTime(microseconds: times.upperBound.microseconds + 1),
            pageSize: 5_000,
            minPosition: position
        )
        var all: [PastRequest] = []
        repeat {
            let page = try await history(query).value
            all += page.rows.compactMap(PastRequest.init)
            query.pageToken = page.nextPageToken
        } while query.pageToken != nil
        return all
    }

    package func refusal(of command: Command) async throws(EstoqueError) -> Refusal? {
        do {
            _ = try await validate(Request(id: .mint(), actor: actor, command: command))
            return nil
        } catch {
            guard let refusal = error.refusal else { throw error }
            return refusal
        }
    }

    package func denial(of command: Command) async throws(EstoqueError) -> Rejection? {
        do {
            _ = try await refusal(of: command)
            return nil
        } catch  where error.reason == .role || error.reason == .storeScope {
            return Rejection(failure: error)
        }
    }
}

extension EstoqueClient {
    /// Returns the present SKU for each former SKU of all renamed items.
    package func allAliases() async throws(EstoqueError) -> [SKU: SKU] {
        var aliases: [SKU: SKU] = [:]
        for (alias, sku) in try await ask(ProtoGetMeasuresRequest()).aliases {
            aliases[SKU(unchecked: alias)] = SKU(unchecked: sku)
        }
        return aliases
    }
}

extension PastRequest {
    /// Returns nil for a journal row that no request caused, such as an expiry.
    fileprivate init?(_ entry: JournalEntry) {
        guard let id = entry.request else { return nil }
        let isRefused = if case .refused = entry.result { true } else { false }
        self.init(
            id: id,
            position: entry.position,
            isRefused: isRefused,
            lines: entry.movements.map { movement in
                PastLine(
                    kind: entry.kind,
                    sku: movement.sku,
                    location: movement.location,
                    change: movement.change.onHand
                )
            },
            document: entry.document,
            time: entry.logTime,
            actor: entry.actor,
            sequence: entry.sequence,
            reverses: entry.reversedSequence
        )
    }
}

extension JournalEntry {
    /// The sequence number of the delivery that the entry took back as a mistake; a return to the supplier has none.
    fileprivate var reversedSequence: UInt64? {
        guard kind == "REVERSE_DELIVERY", let reason, reason.isCode(.reversal) else { return nil }
        return reason.text.split(separator: ":").last.flatMap { UInt64($0) }
    }
}
