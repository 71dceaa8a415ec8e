package import AgentCore
package import Ledger
package import LedgerAPI

/// Keeps a store's count lists for today and tomorrow, so that its staff can count while it is offline.
///
/// Invariant: no list from the cluster replaces these before the cluster has every count that was made from them.
package actor CountListCache {
    /// Returns the cluster's lists as of a position, or nil if it doesn't answer in time.
    package typealias Fetch = @Sendable (Position) async -> [CountList]?

    private let agent: any TillService
    private let fetch: Fetch
    private let save: @Sendable ([CountList]) -> Void
    private var lists: [CountList]
    private var fetchedAt: ContinuousClock.Instant?
    /// The sequence of the last fact that may be a count from a list, or nil until the agent has been asked.
    private var lastCount: UInt64?

    /// Creates a cache that starts with the lists that `save` was last given.
    package init(
        agent: any TillService,
        saved: [CountList] = [],
        fetch: @escaping Fetch = { _ in nil },
        save: @escaping @Sendable ([CountList]) -> Void = { _ in }
    ) {
        (self.agent, lists, self.fetch, self.save) = (agent, saved, fetch, save)
    }

    /// Gets the cluster's lists, unless these are younger than `age`, or the cluster lacks one of their counts.
    package func refresh(olderThan age: Duration) async {
        guard fetchedAt.map({ .now - $0 >= age }) ?? true, let status = try? await agent.status()
        else { return }
        let count = lastCount ?? status.head.sequence
        lastCount = count
        guard !status.isCutOff, let mirror = status.head.mirror, mirror.known >= count,
            let fetched = await fetch(mirror.position), lastCount == count
        else { return }
        fetchedAt = .now
        guard fetched != lists else { return }
        lists = fetched
        save(lists)
    }

    /// Returns the list of the store's present day, or nil if the store has been offline for too long to have it.
    func today(at now: LogTime) -> CountList? {
        // The ledger's calendar goes before this machine's clock.
        if let fetchedAt, .now - fetchedAt < .seconds(60) { return lists.first }
        return lists.first { now < $0.ends }
    }

    /// Marks an item as counted on a day's list, and holds back the cluster's lists until they include that count.
    func noteCount(of sku: SKU, for day: CalendarDate, in receipt: TillReceipt) {
        lastCount = max(lastCount ?? 0, receipt.sequence)
        let renames = agent.renames
        guard let list = lists.firstIndex(where: { $0.day == day }),
            let index = lists[list].entries.firstIndex(where: {
                renames.first($0.sku) == renames.first(sku)
            })
        else { return }
        var entry = lists[list].entries.remove(at: index)
        (entry.isCounted, entry.lastCounted) = (true, receipt.time)
        lists[list].entries.append(entry)
        save(lists)
    }
}
