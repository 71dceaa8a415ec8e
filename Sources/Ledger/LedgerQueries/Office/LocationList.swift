package import Ledger
import LedgerDatabase

/// Lists locations in creation order, each with the state of its agent if it has one.
package struct LocationList: ListQuery {
    package struct Row: Equatable, Sendable {
        package var site: Site
        /// Whether the location is in use, and its agent has not been seen for ``StoreSummary/silence``.
        package var isSilent: Bool
        /// The time since the store's sales were last known to be complete.
        package var backlog: Milliseconds?
        /// The number of open conflicts, capped at ``StoreReport/countMax``.
        package var openConflicts: Int
        /// The number of quarantined facts, capped at ``StoreReport/countMax``.
        package var quarantined: Int
    }

    package enum Filter: String, CaseIterable, Sendable {
        case silent
        /// The locations in use whose connector says that their stock may be wrong.
        case unhealthy
    }

    package var filter: Filter?

    package init(only filter: Filter? = nil) { self.filter = filter }

    package func page(in context: ListContext) throws -> ListPage<Row> {
        let first = try context.cursor()?[0] ?? 0
        let (lister, now) = (StoreLister(context.reader), context.now)
        var rows: [Row] = []
        for key in context.locations where key.rawValue >= first {
            guard !context.isFull(rows) else {
                return context.page(rows, next: [UInt64(key.rawValue)])
            }
            context.decodesLeft -= 1
            let site = try context.site(key)
            let agent = site.location.state == .closed ? nil : site.agent
            let isSilent = agent.map { $0.lastSeen < now.earlier(by: StoreSummary.silence) } == true
            let isListed =
                switch filter {
                case .silent?: isSilent
                case .unhealthy?: agent?.sourceHealth.isHealthy == false
                case nil: true
                }
            guard isListed else { continue }
            let row = Row(
                site: site,
                isSilent: isSilent,
                backlog: site.knownThrough.map {
                    Milliseconds((now.microseconds - min(now, $0).microseconds) / 1_000)
                },
                openConflicts: try lister.count(StoreRecordKey.Kind.conflicts, key),
                quarantined: try lister.count([.quarantined], key)
            )
            context.scansLeft -= row.openConflicts + row.quarantined
            rows.append(row)
        }
        return context.page(rows)
    }
}
