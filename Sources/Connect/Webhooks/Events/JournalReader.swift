import CLIOutput
import Ledger
import LedgerAPI
import LedgerClient
import ProcessSupport
import Synchronization

/// A place in the journal of one cluster.
struct JournalCursor: Equatable, Sendable {
    var cluster: String
    var ledger: String
    var position: Position

    func isOfSameCluster(as other: Self) -> Bool {
        (cluster, ledger) == (other.cluster, other.ledger)
    }
}

/// Reads the journal as events, one batch for each call, so that a slow endpoint's backlog stays in the cluster.
struct JournalReader: Sendable {
    struct Batch: Sendable {
        var events: [WebhookEvent]
        /// The cursor after the events.
        var cursor: JournalCursor
        /// Whether the node has later rows already.
        var hasMore: Bool
    }

    private let client: EstoqueClient
    private let nodes: [NodeAddress]
    private let filter: EventFilter
    private var failures = 0
    /// A position that includes every minimum that was set in the rows read so far, or nil before the first batch.
    private var minimumsPosition: Position?
    /// The aliases of each renamed item by its present SKU, or nil if they must be read again.
    private var aliases: [SKU: [SKU]]?

    /// A node whose state may be older than this is cut off, and another may have newer rows.
    private static let stalenessMillisecondsMax: UInt64 = 5_000

    init(client: EstoqueClient, nodes: [NodeAddress], filter: EventFilter) {
        (self.client, self.nodes, self.filter) = (client, nodes, filter)
    }

    /// Returns the events after `cursor`, waiting up to a second for some; after an error, the next call uses another node.
    ///
    /// Without a cursor, it returns no events and the present position.
    mutating func read(after cursor: JournalCursor?) async throws -> Batch {
        do {
            return try await read(after: cursor, at: nodes[failures % nodes.count])
        } catch {
            failures += 1
            throw error
        }
    }

    /// Returns the position that the cluster has reached.
    mutating func present() async throws -> JournalCursor { try await read(after: nil).cursor }

    private mutating func read(
        after cursor: JournalCursor?,
        at node: NodeAddress
    ) async throws -> Batch {
        let present = try await present(at: node)
        guard let cursor else { return Batch(events: [], cursor: present, hasMore: false) }
        guard cursor.isOfSameCluster(as: present) else { return restart(from: cursor, at: present) }
        let batch = try await batch(after: cursor, present: present, at: node)
        // The client reconnects by itself, so a restored cluster at the same address may have answered meanwhile.
        let later = try await self.present(at: node)
        return cursor.isOfSameCluster(as: later) ? batch : restart(from: cursor, at: later)
    }

    private func present(at node: NodeAddress) async throws -> JournalCursor {
        let status = try await client.ask(ProtoGetStatusRequest(), of: node)
        guard status.hasStalenessMs, status.stalenessMs < Self.stalenessMillisecondsMax else {
            throw CommandFailure("the node at \(node) has no contact with a leader", .unavailable)
        }
        return JournalCursor(
            cluster: status.clusterID,
            ledger: status.ledgerID,
            position: Position(status.appliedPosition)
        )
    }

    /// Moves on to the cluster that has replaced that of `cursor`.
    private mutating func restart(from cursor: JournalCursor, at present: JournalCursor) -> Batch {
        (minimumsPosition, aliases) = (nil, nil)
        // A restore keeps the ledger's identity, and what was written since then can still be delivered.
        var next = present
        if cursor.ledger == present.ledger {
            next.position = min(cursor.position, present.position)
        }
        return resync(.clusterReplaced, from: next)
    }

    private mutating func batch(
        after cursor: JournalCursor,
        present: JournalCursor,
        at node: NodeAddress
    ) async throws -> Batch {
        var cursor = cursor
        do throws(EstoqueError) {
            let (entries, position) = try await changes(after: cursor.position, at: node)
            // Old rows have today's SKUs, so a backlog may show a rename before the reader reaches its row.
            if position < present.position || entries.contains(where: \.isRename) {
                self.aliases = nil
            }
            let online = OnlineStockReader(client: client, filter: filter)
            var context = EventContext()
            context.items = try await editedItems(in: entries, at: position)
            context.locations = try await editedLocations(in: entries, at: position)
            context.minimums = try await minimums(for: entries, through: position)
            context.stock = try await online.stock(movedBy: entries)
            context.aliases = try await currentAliases(for: entries)
            var events: [WebhookEvent] = []
            var end = position
            for (index, entry) in entries.enumerated() {
                // One row can have an event for each item of a location, so a batch may have to end early.
                if events.count >= EventQueue.capacity, entries[index - 1].position < entry.position
                {
                    end = entries[index - 1].position
                    break
                }
                let before = try await orderBefore(entry)
                let affected = try await online.levels(affectedBy: entry)
                events += entry.events(context, before: before, affected: affected)
            }
            cursor.position = max(cursor.position, end)
            return Batch(
                events: events.filter(filter.accepts),
                cursor: cursor,
                hasMore: !entries.isEmpty && end < present.position
            )
        } catch {
            guard error.reason == .notKept else { throw error }
            aliases = nil
            return resync(.behindRetention, from: present)
        }
    }

    private func resync(_ reason: WebhookEvent.ResyncReason, from cursor: JournalCursor) -> Batch {
        Batch(events: [.resync(reason, through: cursor.position)], cursor: cursor, hasMore: false)
    }

    /// Returns the first message of a change stream.
    private func changes(
        after position: Position,
        at node: NodeAddress
    ) async throws(EstoqueError) -> ([JournalEntry], Position) {
        let message = Mutex<([JournalEntry], Position)>(([], position))
        try await client.follow(after: position, at: node, staysWhenStale: true) { entries, end in
            message.withLock { $0 = (entries, end) }
            return false
        }
        return message.withLock { $0 }
    }

    /// Returns a row's routed order as it was before that row, unless the journal no longer has that state.
    private func orderBefore(_ entry: JournalEntry) async throws(EstoqueError) -> Reservation? {
        guard let order = entry.routedOrder, filter.types.contains(where: { $0.group == "order" })
        else { return nil }
        // Rows can share a time, so the newest ones up to this row's may include later ones.
        var query = HistoryQuestion(
            .reservation(order.id),
            until: LogTime(microseconds: entry.logTime.microseconds + 1),
            pageSize: 2,
            minPosition: entry.position
        )
        do {
            repeat {
                let page = try await client.history(query).value
                let earlier = page.rows.first { $0.sequence < entry.sequence && $0.order != nil }
                if let earlier { return earlier.order }
                query.pageToken = page.nextPageToken
            } while query.pageToken != nil
        } catch {
            guard error.reason == .notKept || error.reason == .volumeMissing else { throw error }
        }
        return nil
    }

    /// Returns the minimums of the levels that the entries lowered.
    ///
    /// It doesn't require the batch's own position, because waiting for the node's database would delay every event.
    private mutating func minimums(
        for entries: [JournalEntry],
        through position: Position
    ) async throws(EstoqueError) -> [LevelIdentifiers: Quantity] {
        guard filter.types.contains(.stockLow) else { return [:] }
        let edit = entries.last { $0.kind == JournalRow.Kind.setReorderPoints.word }
        let required = max(minimumsPosition ?? position, edit?.position ?? Position(0))
        minimumsPosition = required
        let levels = Array(Set(entries.flatMap(\.loweredLevels)))
        return try await client.minimums(of: levels, minPosition: required)
    }

    private mutating func currentAliases(
        for entries: [JournalEntry]
    ) async throws(EstoqueError) -> [SKU: [SKU]] {
        let repeated: [EventType] = [.stockChanged, .priceUpdated, .itemArchived, .itemRestored]
        guard !entries.isEmpty, !filter.types.isDisjoint(with: repeated) else { return [:] }
        if let aliases { return aliases }
        var found: [SKU: [SKU]] = [:]
        for (alias, sku) in try await client.ask(ProtoGetMeasuresRequest()).aliases.sorted(by: <) {
            found[SKU(unchecked: sku), default: []].append(SKU(unchecked: alias))
        }
        aliases = found
        return found
    }

    private func editedLocations(
        in entries: [JournalEntry],
        at position: Position
    ) async throws(EstoqueError) -> [LocationID: Location] {
        guard filter.types.contains(.locationUpdated) else { return [:] }
        var locations: [LocationID: Location] = [:]
        for id in Set(entries.compactMap(\.editedLocation)) where filter.includes(id) {
            locations[id] = try await client.location(id, .session(minPosition: position)).value
        }
        return locations
    }

    private func editedItems(
        in entries: [JournalEntry],
        at position: Position
    ) async throws(EstoqueError) -> [SKU: Item] {
        guard filter.types.contains(.priceUpdated) else { return [:] }
        var skus = Array(Set(entries.compactMap(\.editedItem)))[...]
        var items: [SKU: Item] = [:]
        while !skus.isEmpty {
            let chunk = Array(skus.prefix(100))
            skus.removeFirst(chunk.count)
            for item in try await client.items(chunk, .session(minPosition: position)).value {
                for sku in item.skus { items[sku] = item }
            }
        }
        return items
    }
}
