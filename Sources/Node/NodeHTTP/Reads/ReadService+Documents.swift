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
        let consistency = request.consistency
        let measures = node.measures
        switch request.resource {
        case .reservation(let id):
            let done = Self.document(finish, .reservationNotFound) {
                $0.writeReservation($1, measures: measures)
            }
            node.find(.reservation(id), consistency: consistency, deadline: deadline) { result in
                done(
                    result.map { read in
                        let isHidden =
                            request.isAnonymous && read.value?.isHiddenFromVisitors == true
                        return Stamped(value: isHidden ? nil : read.value, stamp: read.stamp)
                    }
                )
            }
        case .transfer(let id):
            let done = Self.document(finish, .transferNotFound) {
                $0.writeTransfer($1, measures: measures)
            }
            node.find(.transfer(id), consistency: consistency, deadline: deadline, completion: done)
        case .sale(let id):
            let done = Self.document(finish, .saleNotFound) { $0.writeSale($1, measures: measures) }
            node.find(.sale(id), consistency: consistency, deadline: deadline, completion: done)
        case .offer(let location, let sku):
            let done = Self.document(finish, .offerNotFound) {
                $0.writeOffer($1, measure: measures[sku])
            }
            node.find(
                .offer(sku, at: location),
                consistency: consistency,
                deadline: deadline,
                completion: done
            )
        case .location(let id):
            let done = Self.document(finish, .locationNotFound) { $0.writeLocation($1) }
            node.find(.location(id), consistency: consistency, deadline: deadline, completion: done)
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
                body.writeStock(
                    past.levels.first?.level ?? StockLevel(),
                    sku: sku,
                    at: location,
                    measures: measures
                )
                body.writeStaticString("\n")
            }
            queries.levels(sku, at: location, asOf: moment, deadline: deadline, completion: done)
        case .storeTable, .store: queryStores(queries, request, position, deadline, finish)
        default: preconditionFailure("not a database query")
        }
    }

    private static func document<Value: Sendable>(
        _ finish: @escaping Finish,
        _ missing: Reason,
        _ write: @escaping @Sendable (inout ByteBuffer, Value) -> Void
    ) -> @Sendable (Result<Stamped<Value?>, ReadFailure>) -> Void {
        { result in
            switch result {
            case .failure(let failure): finish(.failed(failure))
            case .success(let read):
                let body = read.value.map { value in
                    var body = ByteBuffer()
                    write(&body, value)
                    body.writeStaticString("\n")
                    return body
                }
                finish(.document(Stamped(value: body, stamp: read.stamp), missing: missing))
            }
        }
    }

    static func page<Value: Sendable>(
        _ finish: @escaping Finish,
        _ write: @escaping @Sendable (inout ByteBuffer, Value) -> Void
    ) -> @Sendable (Result<Stamped<Value>, QueryFailure>) -> Void {
        { result in
            switch result {
            case .failure(let failure): finish(ReadResult.Outcome(failure))
            case .success(let read):
                let begun = NIODeadline.now()
                var body = ByteBuffer()
                write(&body, read.value)
                let stamp = read.stamp.aged(since: begun)
                finish(.document(Stamped(value: body, stamp: stamp), missing: .notFound))
            }
        }
    }
}

extension ReadResult.Outcome {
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
