package import Ledger
package import SQLiteSupport

/// A cached sale or transfer.
struct CachedDocument {
    var content: Document
    /// The sequence number of the journal row that contains the document's current state.
    var carrier: UInt64
    var changedAt: LogTime
}

/// Reads and writes sales and transfers.
///
/// A document's key is the sequence number of the journal row that created it. After its first change, a row of the
/// `document` table under that key points to the journal row with its current state.
extension SQLiteLedgerState {
    package mutating func sale(_ id: SaleID) throws(DatabaseError) -> Sale? {
        guard case .sale(let sale)? = try unretired(.sale(id)) else { return nil }
        return sale
    }

    /// Forgets any retired sale with this id; the next journal row creates and indexes the new sale.
    package mutating func createSale(_ id: SaleID) {
        if !documentsInUse.isEmpty { documentsInUse[.sale(id)] = nil }
    }

    package mutating func setSale(_ sale: Sale) { change(.sale(sale)) }

    package mutating func transfer(_ id: TransferID) throws(DatabaseError) -> Transfer? {
        guard case .transfer(let transfer)? = try unretired(.transfer(id)) else { return nil }
        return transfer
    }

    package mutating func setTransfer(_ transfer: Transfer) {
        knownDocuments.note(transfer)
        // A new transfer is stored only in the next journal row, and is found through the identity index.
        guard transfer.version > 1 else {
            documentsInUse[.transfer(transfer.id)] = nil
            return
        }
        change(.transfer(transfer))
    }

    private mutating func change(_ content: Document) {
        guard let key = documentsInUse[content.name] else {
            preconditionFailure("a sale or transfer must be read before it is changed")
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

    /// Returns the newest sale or transfer with this id, even if it is retired.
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

    /// Loads the document that journal row `key` created, or returns nil if that is not the document `name`.
    ///
    /// The document stays cached until the open write batch is committed, because a later write must find it.
    private mutating func load(
        _ key: UInt64,
        as name: Document.Name
    ) throws(DatabaseError) -> CachedDocument? {
        if let cached = documents.find(key, pinning: open.number) {
            guard cached.content.name == name else { return nil }
            documentsInUse[name] = key
            return cached
        }
        // If the creating row is uncommitted, SQLite has no change of the document, and any uncommitted change would
        // have been in the cache.
        var carrier = key
        if arena(of: key) == nil, let changed = try reader.documentCarrier(key) {
            carrier = changed
        }
        guard let row = try journalRow(carrier), let content = row.carried else {
            // Outside a transaction, the document may have been archived between the two reads.
            if carrier != key, try reader.documentCarrier(key) != nil {
                throw DatabaseError(.corrupt, "journal row \(carrier) contains no sale or transfer")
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

/// Reads and writes offers.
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
        // If the offer didn't exist or wasn't read first, SQLite may have no row for it.
        if (previous?.value ?? nil) == nil {
            open.newOffers.append(key)
            newOffers[key.item, default: []].append(key)
        }
    }

    /// Returns an item's offers at all locations as of the last applied entry, sorted by key.
    package func offers(
        ofItem item: ItemKey
    ) throws(DatabaseError) -> [(key: LevelKey, offer: Offer)] {
        var found = try reader.offers(ofItem: item)
        for index in found.indices {
            if let newest = offers.peek(found[index].key) ?? nil { found[index].offer = newest }
        }
        let stored = found.count
        for key in newOffers[item] ?? [] {
            // Skip duplicates: the offer may have just been committed, or may be listed twice.
            guard !found.contains(where: { $0.key == key }), let offer = offers.peek(key) ?? nil
            else { continue }
            found.append((key, offer))
        }
        if found.count > stored { found.sort { $0.key < $1.key } }
        return found
    }
}
