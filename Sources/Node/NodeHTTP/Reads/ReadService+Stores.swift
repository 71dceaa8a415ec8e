import HTTPCommon
import Ledger
import LedgerAPI
import LedgerQueries
import NIOCore
import NodeInterface

/// Queries about stores and conflicts, which run on a reader thread.
extension ReadService {
    func queryStores(
        _ queries: any LedgerQueryService,
        _ request: ReadRequest,
        _ position: Position?,
        _ deadline: NIODeadline,
        _ finish: @escaping Finish
    ) {
        switch request.resource {
        case .storeTable(let table, let size, let token):
            let measures = node.measures
            let done = Self.page(finish) { (body, list: StoreList) in
                body.writeStoreTable(list, measures: measures)
            }
            queries.list(
                table,
                pageSize: size,
                pageToken: token,
                minPosition: position,
                deadline: deadline,
                completion: done
            )
        case .store(let location):
            queries.list(
                .stores(location),
                pageSize: 1,
                pageToken: nil,
                minPosition: position,
                deadline: deadline,
                completion: Self.store(finish)
            )
        default: preconditionFailure("not a query about stores")
        }
    }

    /// Returns a completion that replies with the list's only store, or with `STORE_NOT_REGISTERED`.
    private static func store(
        _ finish: @escaping Finish
    ) -> @Sendable (Result<Stamped<StoreList>, QueryFailure>) -> Void {
        { result in
            switch result {
            case .failure(let failure): finish(ReadResult.Outcome(failure))
            case .success(let read):
                var body: ByteBuffer?
                if case .stores(let reports) = read.value.rows, let report = reports.first {
                    var written = ByteBuffer()
                    written.writeStore(report, now: read.value.logTime)
                    written.writeStaticString("\n")
                    body = written
                }
                finish(
                    .document(
                        Stamped(value: body, stamp: read.stamp),
                        missing: .storeNotRegistered
                    )
                )
            }
        }
    }
}
