import Ledger
package import LedgerAPI
import LedgerQueries
package import NodeInterface
import Reordering

/// Selects one page of suggestions; the ``ReportQuery`` beside it selects the locations and the item.
package struct ReorderQuery: Sendable {
    package static let serviceLevels = ReorderGoal.serviceLevels
    package static let coverRange = ReorderGoal.coverRange

    let filter: ReorderSuggestion.Filter
    let goal: ReorderGoal
    let size: Int
    /// The level at which the page begins.
    private(set) var first = LevelKey(location: LocationKey(0), item: ItemKey(1))
    private let fingerprint: UInt64

    /// Checks a request's parameters, of which nil stands for the default.
    package init(
        _ filter: ReorderSuggestion.Filter,
        serviceLevel: Int?,
        coverDays: Int64?,
        size: Int,
        token: String?
    ) throws(QueryFailure) {
        let serviceLevel = serviceLevel ?? ReorderGoal.standard.serviceLevel
        let coverDays = coverDays ?? ReorderGoal.standard.coverDays
        guard Self.serviceLevels.contains(serviceLevel) else {
            let choices = Self.serviceLevels.map(String.init).joined(separator: ", ")
            throw .malformed(field: "service_level", reason: "must be one of \(choices)")
        }
        guard let goal = ReorderGoal(serviceLevel: serviceLevel, coverDays: coverDays) else {
            let reason = "must be 1 to \(Self.coverRange.upperBound)"
            throw .malformed(field: "cover_days", reason: reason)
        }
        (self.filter, self.goal, self.size) = (filter, goal, size)
        var hash = QueryFingerprint(kind: 6)
        hash.add("suggestions \(filter) \(serviceLevel) \(coverDays)")
        fingerprint = hash.value
        guard let token else { return }
        do {
            let cursor = try PageToken(token, fingerprint: fingerprint).cursor
            first = LevelKey(rawValue: cursor.reversed().reduce(0) { $0 << 8 | UInt64($1) })
        } catch {
            throw .malformed(field: "page_token", reason: error.reason)
        }
    }

    /// Returns the token of the page that begins at a level.
    func token(at key: LevelKey) -> String {
        let cursor = withUnsafeBytes(of: key.rawValue.littleEndian) { Array($0) }
        return PageToken(fingerprint: fingerprint, cursor: cursor).text
    }
}

package struct ReorderPage: Sendable {
    package var rows: [ReorderSuggestion] = []
    /// The token for the next page, or nil if this is the last page.
    package var nextPageToken: String?
}
