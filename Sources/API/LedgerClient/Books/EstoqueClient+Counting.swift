public import Ledger
public import LedgerAPI

extension EstoqueClient {
    /// Returns a location's count lists for today and tomorrow, which include at least `minPosition`.
    public func countLists(
        at location: LocationID,
        minPosition: Position? = nil,
        timeout: Duration? = nil
    ) async throws(EstoqueError) -> ReadResult<[CountList]> {
        var query = ProtoGetCountListsRequest()
        query.locationID = location.text
        query.minPosition = minPosition?.rawValue ?? 0
        let answer = try await ask(query, timeout: timeout)
        let lists = try answer.lists.map { (list) throws(EstoqueError) in
            try readable(CountList(list))
        }
        return ReadResult(lists, of: answer)
    }
}
