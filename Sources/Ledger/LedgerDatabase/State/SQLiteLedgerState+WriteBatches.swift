import Ledger

/// Seals write batches, and unpins their rows once the writer has committed them.
extension SQLiteLedgerState {
    /// The total size of the write batches that are sealed but not committed yet.
    package var backlog: WriteBatchSize { backlogSize }
    /// The approximate size of the write batch that is being filled.
    package var unsealedBytes: Int { open.size.bytes }
    /// Whether the backlog is at its limit, in which case the caller must wait for a commit before sealing again.
    package var isBacklogFull: Bool {
        sealed.count >= limits.writeBatchesMax || backlogSize.bytes >= limits.backlogBytesMax
    }

    /// Closes the open write batch at the header's position, and returns it for the writer.
    ///
    /// `term` and `membership` are those at that position. The batch's rows stay readable here. The caller must write
    /// batches in order, and report each commit with `committed(through:)`.
    package mutating func seal(term: UInt64, membership: [UInt8]) -> WriteBatch {
        settleCreated()
        // Ignore a failed read, because the next write batch tries again.
        try? readArchivedRows()
        let size = open.size
        let firstLevelNumber = lastLevelNumber + 1
        lastLevelNumber += UInt64(open.levels.count)
        let settled = pendingLevels.take(
            after: open.levels.count,
            sweepChanges: levelSweepChanges,
            lastNumber: lastLevelNumber
        )
        if !open.identities.isEmpty { pendingRow += 1 }
        let batch = WriteBatch(
            number: open.number,
            header: DatabaseHeader(ledger: header, term: term, membership: membership),
            journal: open.journal,
            items: open.items.map { WriteBatch.ItemRow(key: $0, item: written($0, items)) },
            locations: open.locations.map {
                WriteBatch.LocationRow(key: $0, location: written($0, locations))
            },
            levels: open.levels.map {
                WriteBatch.LevelRow(key: $0, level: written($0, levels))
            },
            firstLevelNumber: firstLevelNumber,
            newLevels: open.newLevels.map {
                WriteBatch.LevelRow(key: $0, level: written($0, levels))
            },
            settledLevels: settled.keys.map { settle($0) },
            settledLevelNumber: settled.supersedes,
            reservations: open.reservations.map {
                WriteBatch.ReservationRow(key: $0, written($0, reservations))
            },
            documents: open.documents.map {
                WriteBatch.DocumentRow(key: $0, carrier: written($0, documents).carrier)
            },
            offers: open.offers.compactMap { key in
                written(key, offers).map { WriteBatch.OfferRow(key: key, offer: $0) }
            },
            storeRecords: open.storeRecords.map {
                WriteBatch.StoreRecordRow(
                    key: $0,
                    record: written($0, $0.kind == .fact ? factLinks : storeRecords)
                )
            },
            holds: holds.takeChanges(),
            orders: open.orders,
            orderNumbers: open.orderNumbers,
            lastOldRow: open.lastOldRow,
            identities: open.identities,
            indexEntries: open.indexEntries,
            pendingRow: pendingRow,
            merge: pending.take(
                keeping: max(
                    limits.identitiesPendingMin,
                    2 * Int(header.journalSequence - cutRows) / limits.identitiesPendingFraction
                ),
                limit: max(limits.identitiesMergedMin, 2 * open.identities.count),
                pendingRow: pendingRow
            )
        )
        sealed.append(
            SealedWriteBatch(
                batch: batch,
                newLevels: open.newLevels,
                newOffers: open.newOffers,
                size: size
            )
        )
        backlogSize += size
        open = OpenWriteBatch(number: open.number + 1)
        open.journal.reserve(like: batch.journal)
        keysInUse.removeAll(keepingCapacity: true)
        documentsInUse.removeAll(keepingCapacity: true)
        return batch
    }

    private var levelSweepChanges: Int {
        let levels = Int(header.lastItemKey) * Int(header.lastLocationKey)
        let wanted = levels / limits.levelSweepFraction
        return min(
            max(wanted, limits.levelSweepChanges.lowerBound),
            limits.levelSweepChanges.upperBound
        )
    }

    /// Returns a pending level's current value for the `level` table, and lets it be evicted once the batch commits.
    private mutating func settle(_ key: LevelKey) -> WriteBatch.LevelRow {
        levels.pin(key, until: open.number)
        return WriteBatch.LevelRow(key: key, level: written(key, levels))
    }

    private func written<Key, Value>(_ key: Key, _ cache: RowCache<Key, Value>) -> Value {
        guard let value = cache.peek(key) else {
            preconditionFailure("a changed row must stay cached until its write batch is committed")
        }
        return value
    }

    /// Records that the write batches up to `number` are committed, so that their rows can be evicted.
    package mutating func committed(through number: UInt64) {
        precondition(number < open.number, "a write batch must be sealed before it is committed")
        // End the read transaction, because its snapshot would not include the rows that can be evicted next.
        reader.endReads()
        itemKeys.committed = number
        holders.committed = number
        items.committed = number
        locationKeys.committed = number
        locations.committed = number
        levels.committed = number
        reservations.committed = number
        documents.committed = number
        offers.committed = number
        storeRecords.committed = number
        factLinks.committed = number
        let done = sealed.prefix { $0.batch.number <= number }
        for sealed in done {
            backlogSize -= sealed.size
            for key in sealed.newLevels { Self.forget(key, in: &newLevels) }
            for key in sealed.newOffers { Self.forget(key, in: &newOffers) }
        }
        sealed.removeFirst(done.count)
    }

    private static func forget(_ key: LevelKey, in new: inout [ItemKey: [LevelKey]]) {
        guard var keys = new.removeValue(forKey: key.item) else { return }
        if let index = keys.firstIndex(of: key) { keys.remove(at: index) }
        if !keys.isEmpty { new[key.item] = keys }
    }
}

extension WriteBatch.ReservationRow {
    init(key: UInt64, _ cached: SQLiteLedgerState.CachedReservation) {
        self.init(
            key: key,
            state: cached.reservation.state,
            source: cached.carrier.map { .journal($0) } ?? .body(cached.reservation)
        )
    }
}
