import HTTPCommon
import Ledger
import LedgerAPI
import LedgerQueries
import NIOCore
import NodeInterface
import NodeRoutes

/// Reads whose JSON body is encoded on the thread that delivers the data.
extension ReadService {
    typealias Finish = @Sendable (ReadResult.Outcome) -> Void

    /// Reads a reservation, transfer, sale, offer or location from the node's state.
    func loadDocument(
        _ request: ReadRequest,
        _ deadline: NIODeadline,
        _ finish: @escaping Finish
    ) {
        func find<Row>(
            _ lookup: Lookup<Row>,
            or missing: Reason,
            _ write: @escaping @Sendable (inout ByteBuffer, Row) -> Void
        ) {
            node.find(lookup, consistency: request.consistency, deadline: deadline) { result in
                switch result {
                case .failure(let failure): finish(.failed(failure))
                case .success(let read):
                    var body = ByteBuffer()
                    if let row = read.value { write(&body, row) }
                    finish(ReadResult.Outcome(body, read.stamp, or: missing))
                }
            }
        }
        let measures = node.measures
        switch request.resource {
        case .reservation(let id):
            find(.reservation(id), or: .reservationNotFound) { body, reservation in
                if request.isAnonymous, reservation.isHiddenFromVisitors { return }
                body.writeReservation(reservation, measures: measures)
            }
        case .transfer(let id):
            find(.transfer(id), or: .transferNotFound) { $0.writeTransfer($1, measures: measures) }
        case .sale(let id):
            find(.sale(id), or: .saleNotFound) { $0.writeSale($1, measures: measures) }
        case .offer(let location, let sku):
            find(.offer(sku, at: location), or: .offerNotFound) {
                $0.writeOffer($1, measure: measures[sku])
            }
        case .location(let id): find(.location(id), or: .locationNotFound) { $0.writeLocation($1) }
        default: preconditionFailure("not a document")
        }
    }

    /// Runs a list or history query on a reader thread, which also encodes the result.
    ///
    /// The database lags behind the committed state, so a linearizable read first gets the current position and then
    /// waits for the database to reach it.
    func queryDatabase(_ request: ReadRequest, _ deadline: NIODeadline, _ finish: @escaping Finish)
    {
        guard let queries else { return finish(.failed(.notReady)) }
        switch request.consistency {
        case .stale, .bounded: runQuery(queries, request, nil, deadline, finish)
        case .session(let position): runQuery(queries, request, position, deadline, finish)
        case .linearizable:
            node.items([], consistency: .linearizable, deadline: deadline) { [self] result in
                switch result {
                case .failure(let failure): finish(.failed(failure))
                case .success(let read):
                    runQuery(queries, request, read.stamp.position, deadline) { outcome in
                        // The client asked for no position, so a lagging database is reported as overload, not
                        // SESSION_AHEAD.
                        if case .failed(.sessionAhead) = outcome {
                            return finish(.failed(.overloaded))
                        }
                        finish(outcome)
                    }
                }
            }
        }
    }

    private func runQuery(
        _ queries: any LedgerQueryService,
        _ request: ReadRequest,
        _ position: Position?,
        _ deadline: NIODeadline,
        _ finish: @escaping Finish
    ) {
        func list(
            _ table: StoreTable,
            _ size: Int,
            _ token: String?,
            _ write: @escaping @Sendable (inout ByteBuffer, StoreList) -> Void
        ) {
            queries.list(
                table,
                pageSize: size,
                pageToken: token,
                minPosition: position,
                deadline: deadline,
                completion: Self.page(finish, or: .storeNotRegistered, write)
            )
        }
        let measures = node.measures
        switch request.resource {
        case .search(let query):
            let done = Self.page(finish) { (body, page: ItemPage) in body.writeItems(page) }
            queries.searchItems(query, minPosition: position, deadline: deadline, completion: done)
        case .locations(let size, let token):
            let done = Self.page(finish) { (body, list: LedgerTablePage) in
                body.writeLocations(list)
            }
            queries.list(
                .locations,
                pageSize: size,
                pageToken: token,
                minPosition: position,
                deadline: deadline,
                completion: done
            )
        case .history(let query):
            let done = Self.page(finish) { (body, page: HistoryPage) in
                body.writeHistory(page, measures: measures)
            }
            queries.history(query, minPosition: position, deadline: deadline, completion: done)
        case .stockAsOf(let location, let sku, let moment):
            let done = Self.page(finish) { (body, past: LevelsAsOf) in
                // If the location had no stock of the item by then, every quantity is zero.
                let level = past.levels.first?.level ?? StockLevel()
                body.writeStock(level, sku: sku, at: location, measures: measures)
            }
            queries.levels(sku, at: location, asOf: moment, deadline: deadline, completion: done)
        case .storeTable(let table, let size, let token):
            list(table, size, token) { $0.writeStoreTable($1, measures: measures) }
        case .store(let location):
            list(.stores(location), 1, nil) { body, list in
                guard case .stores(let reports) = list.rows, let store = reports.first else {
                    return
                }
                body.writeStore(store, now: list.logTime)
            }
        default: preconditionFailure("not a database query")
        }
    }

    private static func page<Value: Sendable>(
        _ finish: @escaping Finish,
        or missing: Reason = .notFound,
        _ write: @escaping @Sendable (inout ByteBuffer, Value) -> Void
    ) -> @Sendable (Result<Stamped<Value>, QueryFailure>) -> Void {
        { result in
            switch result {
            case .failure(let failure): finish(ReadResult.Outcome(failure))
            case .success(let read):
                let begun = NIODeadline.now()
                var body = ByteBuffer()
                write(&body, read.value)
                finish(ReadResult.Outcome(body, read.stamp.aged(since: begun), or: missing))
            }
        }
    }
}

extension ReadResult.Outcome {
    /// Creates the outcome of an encoded body, which gets a final newline; an empty body means 404 with `missing`.
    fileprivate init(_ body: consuming ByteBuffer, _ stamp: ReadStamp, or missing: Reason) {
        let last = body.readableBytesView.last
        if let last, last != UInt8(ascii: "\n") { body.writeStaticString("\n") }
        self = .document(Stamped(value: last == nil ? nil : body, stamp: stamp), missing: missing)
    }

    /// Converts a failed database query to a read's outcome.
    init(_ failure: QueryFailure) {
        switch failure {
        case .read(let failure): self = .failed(failure)
        case .ahead(let applied): self = .failed(.sessionAhead(applied: applied))
        case .cancelled: self = .failed(.notReady)
        default: self = .refused(HTTPProblem(failure))
        }
    }
}
