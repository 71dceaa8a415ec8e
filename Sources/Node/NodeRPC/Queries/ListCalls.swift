import GRPCWire
import Ledger
import LedgerAPI
import LedgerQueries
import NIOCore
import NodeInterface
import SwiftProtobuf

extension LedgerServices {
    /// Responds with a page of a list within the caller's locations, which includes every acknowledged write.
    func list<Query: ListQuery, Response: PagedResponse>(
        _ query: Query,
        _ paging: (size: UInt32, token: String),
        at location: LocationID? = nil,
        for call: GRPCServerCall,
        _ fill: @escaping @Sendable ([Query.Row], inout Response) -> Void
    ) {
        let page = PageRequest(
            scope: viewer(of: call)?.scope,
            location: location,
            size: sizeOrDefault(paging.size),
            token: paging.token.isEmpty ? nil : paging.token
        )
        let finish: QueryCompletion<ListPage<Query.Row>> = reply(to: call) {
            (read, response: inout Response) in
            fill(read.value.rows, &response)
            response.nextPageToken = read.value.nextPageToken ?? ""
        }
        guard let lists = node as? any ListService else {
            return finish(.failure(.read(.notReady)))
        }
        let deadline = deadline(of: call)
        Task {
            switch await node.items([], .linearizable, deadline) {
            case .failure(let failure): finish(.failure(.read(failure)))
            case .success(let now):
                finish(
                    await lists.page(
                        of: query,
                        page,
                        minPosition: now.stamp.position,
                        deadline: deadline
                    )
                )
            }
        }
    }
}
