import Ledger
import LedgerAPI
import SwiftProtobuf

/// A request for one page of a list.
protocol PageQuery: Message {
    var pageSize: UInt32 { get set }
    var pageToken: String { get set }
    var minPosition: UInt64 { get set }
}

/// A response with one page of a list.
protocol PageResponse: Message {
    var nextPageToken: String { get }
    var stamp: ProtoReadStamp { get }
}

extension ProtoListHistoryRequest: PageQuery {}
extension ProtoListHistoryResponse: PageResponse {}
extension ProtoSearchItemsRequest: PageQuery {}
extension ProtoSearchItemsResponse: PageResponse {}
extension ProtoListTableRequest: PageQuery {}
extension ProtoListTableResponse: PageResponse {}
extension ProtoListStoresRequest: PageQuery {}
extension ProtoListStoresResponse: PageResponse {}
extension ProtoListConflictsRequest: PageQuery {}
extension ProtoListConflictsResponse: PageResponse {}
extension ProtoListQuarantinedRequest: PageQuery {}
extension ProtoListQuarantinedResponse: PageResponse {}
extension ProtoListAllotmentsRequest: PageQuery {}
extension ProtoListAllotmentsResponse: PageResponse {}
extension ProtoListStoreRowsRequest: PageQuery {}
extension ProtoListStoreRowsResponse: PageResponse {}

extension EstoqueClient {
    /// Requests a page, and converts the `rows` of the response with `read`.
    func list<Response: PageResponse, Proto, Row: Sendable>(
        _ path: String,
        _ query: some PageQuery,
        _ page: PageRequest,
        _ rows: KeyPath<Response, [Proto]>,
        _ read: (Proto) -> Row?
    ) async throws(EstoqueError) -> ReadResult<Page<Row>> {
        var query = query
        query.pageSize = UInt32(clamping: page.size ?? 0)
        query.pageToken = page.token ?? ""
        query.minPosition = page.minPosition?.rawValue ?? 0
        let answer: Response = try await ask(path, query, timeout: page.timeout)
        let token = answer.nextPageToken.isEmpty ? nil : answer.nextPageToken
        let rows = try readable(answer[keyPath: rows].mapAll(read))
        return ReadResult(Page(rows: rows, nextPageToken: token), answer.stamp, of: answer)
    }
}
