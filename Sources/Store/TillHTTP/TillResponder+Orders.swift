import AgentCore
import HTTPCommon
import Ledger
import LedgerQueries

/// The orders that wait at the store.
extension TillResponder {
    /// Returns a page of the orders, or of those with the query's number, name or contact.
    func pickUps(_ query: ListQuery) async throws(AgentStopped) -> [Reservation] {
        guard !query.text.allSatisfy(\.isWhitespace) else {
            return try await agent.pickUps(after: query.after, limit: query.limit)
        }
        let pattern = OrderPattern(query.text)
        var (found, after) = ([Reservation](), query.after)
        while found.count < query.limit {
            let page = try await agent.pickUps(after: after, limit: limits.pageSizeMax)
            guard let last = page.last else { break }
            found += page.filter(pattern.matches)
            after = last.id.text
        }
        return Array(found.prefix(query.limit))
    }
}

extension RequestBody<Command> {
    /// The units of an order that staff can't find at this store.
    static let missing = Self("ReportMissingRequest") { body in
        .reportMissing(ReportMissing(reservation: body.subject(), lines: body.stockLines()))
    }
}
