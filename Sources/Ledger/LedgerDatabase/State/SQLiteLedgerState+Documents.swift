package import Ledger
package import SQLiteSupport

/// A sale or a transfer in memory.
struct CachedDocument {
    var content: Document
    /// The journal row that carries it as it is.
    var carrier: UInt64
    var changedAt: LogTime
}

/// Sales and transfers.
///
/// As with reservations, the key is the sequence of the journal row that made it, which carries it. From
/// the first change on, a `document` row under that key names the journal row that carries it now.
extension SQLiteLedgerState {
    package mutating func sale(_ id: SaleID) throws(DatabaseError) -> Sale? {
        guard case .sale(let sale)? = try unretired(.sale(id)) else { return nil }
        return sale
    }

    /// The row that makes it comes next, and is its identity; one of that name may have retired.
    package mutating func createSale(_ id: SaleID) {
        if !documentsInUse.isEmpty { documentsInUse[.sale(id)] = nil }
    }

    package mutating func setSale(_ sale: Sale) { change(.sale(sale)) }

    package mutating func transfer(_ id: TransferID) throws(DatabaseError) -> Transfer? {
        guard case .transfer(let transfer)? = try unretired(.transfer(id)) else { return nil }
        return transfer
    }

    package mutating func setTransfer(_ transfer: Transfer) {
        // A new one is in the row that comes next, and found by its identity.
        guard transfer.version > 1 else {
            documentsInUse[.transfer(transfer.id)] = nil
            return
        }
        change(.transfer(transfer))
    }

    private mutating func change(_ content: Document) {
        guard let key = documentsInUse[content.name] else {
            preconditionFailure("a sale or transfer is read before it is changed")
        }
        let document = CachedDocument(
            content: content,
            carrier: header.journalSequence + 1,
            changedAt: header.logTime
        )
        if case .first = documents.write(document, for: key, batch: open.number) {
            open.documents.append(key)
        }
    }

    private mutating func unretired(_ name: Document.Name) throws(DatabaseError) -> Document? {
        guard let found = try cached(name) else { return nil }
        let horizon = try retention().horizon
        return found.content.isRetired(changed: found.changedAt, horizon: horizon)
            ? nil : found.content
    }

    /// The newest of a name, retired or not.
    mutating func cached(_ name: Document.Name) throws(DatabaseError) -> CachedDocument? {
        if let key = documentsInUse[name] { return try load(key, as: name) }
        let hash = hasher.hash(name)
        guard filter.mayContain(hash) else { return nil }
        for key in waitingSequences(hash) {
            if let found = try load(key, as: name) { return found }
        }
        for key in try storedSequences(hash) {
            if let found = try load(key, as: name) { return found }
        }
        return nil
    }

    /// What is under a key; nil when that is something else.
    ///
    /// It stays in memory until the open write batch is committed, since a write must find it.
    private mutating func load(
        _ key: UInt64,
        as name: Document.Name
    ) throws(DatabaseError) -> CachedDocument? {
        if let cached = documents.find(key, pinning: open.number) {
            guard cached.content.name == name else { return nil }
            documentsInUse[name] = key
            return cached
        }
        // A row that isn't committed can't have a committed change, and one that isn't would be
        // in the cache.
        var carrier = key
        if arena(of: key) == nil, let changed = try reader.documentCarrier(key) {
            carrier = changed
        }
        guard let row = try journalRow(carrier), let content = row.carried else {
            // Outside of a transaction its rows may have been cut out between the two reads.
            if carrier != key, try reader.documentCarrier(key) != nil {
                throw DatabaseError(.corrupt, "journal row \(carrier) carries no sale or transfer")
            }
            return nil
        }
        guard content.name == name else { return nil }
        let found = CachedDocument(content: content, carrier: carrier, changedAt: row.logTime)
        documents.insert(found, for: key, pinning: open.number)
        documentsInUse[name] = key
        return found
    }
}

/// Offers.
extension SQLiteLedgerState {
    package mutating func offer(_ key: LevelKey) throws(DatabaseError) -> Offer? {
        if let offer = offers.find(key) { return offer }
        let offer = try reader.offer(key)
        offers.insert(offer, for: key)
        return offer
    }

    package mutating func setOffer(_ offer: Offer, key: LevelKey) {
        let written = offers.write(offer, for: key, batch: open.number)
        guard case .first(let previous) = written else { return }
        open.offers.append(key)
        // Of an offer that nobody read first, nothing is known.
        if (previous?.value ?? nil) == nil {
            open.newOffers.append(key)
            newOffers[key.item, default: []].append(key)
        }
    }

    /// What is different about an item anywhere, by key, as of the last applied entry.
    package func offers(
        ofItem item: ItemKey
    ) throws(DatabaseError) -> [(key: LevelKey, offer: Offer)] {
        var found = try reader.offers(ofItem: item)
        for index in found.indices {
            if let newest = offers.peek(found[index].key) ?? nil { found[index].offer = newest }
        }
        let stored = found.count
        for key in newOffers[item] ?? [] {
            // It may be in SQLite since a moment ago, or twice in the list.
            guard !found.contains(where: { $0.key == key }), let offer = offers.peek(key) ?? nil
            else { continue }
            found.append((key, offer))
        }
        if found.count > stored { found.sort { $0.key < $1.key } }
        return found
    }
}
