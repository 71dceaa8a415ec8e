/// A fingerprint of a ledger; equal histories give equal digests, however the rows are stored.
///
/// It has one hash for each kind of row, which shows where two nodes differ.
public struct LedgerDigest: Equatable, Sendable, CustomStringConvertible {
    /// The log position at which the digest was taken.
    public var position = Position(0)
    public var items: UInt64 = 0
    public var locations: UInt64 = 0
    /// The hash of the stock levels that are not all zeros.
    public var levels: UInt64 = 0
    /// The hash of the reservations in every state.
    public var reservations: UInt64 = 0
    public var offers: UInt64 = 0
    /// The hash of the sales that have had a return; the journal's hash covers all other sales.
    public var sales: UInt64 = 0
    /// The hash of the transfers in every state.
    public var transfers: UInt64 = 0
    /// The hash of all ``StoreRecord`` rows.
    public var stores: UInt64 = 0
    /// The hash of the journal, which includes every answer.
    public var journal: UInt64 = 0
    /// The hash of the ``LedgerHeader``.
    public var header: UInt64 = 0

    public init() {}

    /// A single hash of all parts of the digest.
    public var combined: UInt64 {
        var hash = MixHash(domain: 7)
        let parts = [
            items, locations, levels, reservations, offers, sales, transfers, stores, journal,
            header,
        ]
        for part in parts { hash.add(part) }
        return hash.value
    }

    /// The combined hash as 16 hexadecimal digits.
    public var description: String {
        let digits = String(combined, radix: 16)
        return String(repeating: "0", count: 16 - digits.count) + digits
    }
}

/// Computes a `LedgerDigest` by summing the hashes of the rows of each kind.
///
/// Addition is commutative, so a database may pass its rows in any order, or update the sums incrementally.
public struct LedgerDigester: LedgerVisitor {
    private enum Domain {
        static let item: UInt64 = 1
        static let location: UInt64 = 2
        static let level: UInt64 = 3
        static let reservation: UInt64 = 4
        static let row: UInt64 = 5
        static let header: UInt64 = 6
        /// Domain 7 is skipped because the combined digest uses it.
        static let offer: UInt64 = 8
        static let sale: UInt64 = 9
        static let transfer: UInt64 = 10
        static let store: UInt64 = 11
    }

    private var digest = LedgerDigest()
    private var buffer: [UInt8] = []
    private let redactsRecipients: Bool

    /// Creates a digester; with `redactingRecipients`, it hashes each row as if its recipients had no text.
    ///
    /// From ``FeatureVersion/thirdRelease`` on, each node redacts its older rows at its own pace, and digests must agree
    /// in the meantime.
    public init(redactingRecipients: Bool = false) { redactsRecipients = redactingRecipients }

    public mutating func visit(_ item: Item, key: ItemKey) {
        digest.items &+= hash(item, key: UInt64(key.rawValue), Domain.item)
    }

    public mutating func visit(_ location: Location, key: LocationKey) {
        digest.locations &+= hash(location, key: UInt64(key.rawValue), Domain.location)
    }

    /// Adds a level to the digest, unless it is all zeros and so counts as never written.
    public mutating func visit(_ level: StockLevel, key: LevelKey) {
        guard level != StockLevel() else { return }
        digest.levels &+= hash(level, key: key.rawValue, Domain.level)
    }

    public mutating func visit(_ reservation: Reservation) {
        digest.reservations &+= hash(
            redactsRecipients ? reservation.redacted : reservation,
            key: 0,
            Domain.reservation
        )
    }

    public mutating func visit(_ offer: Offer, key: LevelKey) {
        digest.offers &+= hash(offer, key: key.rawValue, Domain.offer)
    }

    public mutating func visit(_ sale: Sale) {
        digest.sales &+= hash(sale, key: 0, Domain.sale)
    }

    public mutating func visit(_ transfer: Transfer) {
        digest.transfers &+= hash(transfer, key: 0, Domain.transfer)
    }

    public mutating func visit(_ record: StoreRecord, key: StoreRecordKey) {
        buffer.removeAll(keepingCapacity: true)
        record.encode(into: &buffer)
        var hash = MixHash(domain: Domain.store)
        hash.add(UInt64(key.kind.rawValue))
        hash.add(key.place)
        hash.add(key.sequence)
        hash.add(UInt64(key.line))
        hash.add(buffer.span.bytes)
        digest.stores &+= hash.value
    }

    public mutating func visit(_ row: JournalRow) {
        digest.journal &+= hash(redactsRecipients ? row.redacted : row, key: 0, Domain.row)
    }

    /// Adds an encoded journal row to the digest, which spares the database decoding it.
    public mutating func visit(encodedRow: RawSpan) {
        if redactsRecipients, JournalRow.mayHaveRecipient(encodedRow),
            let row = try? JournalRow.decode(encodedRow)
        {
            return visit(row)
        }
        var hash = MixHash(domain: Domain.row)
        hash.add(0)
        hash.add(encodedRow)
        digest.journal &+= hash.value
    }

    public mutating func visit(_ header: LedgerHeader) {
        digest.position = header.position
        var hash = MixHash(domain: Domain.header)
        hash.add(header.position.rawValue)
        hash.add(header.logTime.microseconds)
        hash.add(header.journalSequence)
        hash.add(UInt64(header.lastItemKey))
        hash.add(UInt64(header.lastLocationKey))
        digest.header = hash.value
    }

    /// Returns the digest of all rows added so far.
    public func finalize() -> LedgerDigest { digest }

    private mutating func hash(
        _ record: some LedgerRecord,
        key: UInt64,
        _ domain: UInt64
    ) -> UInt64 {
        buffer.removeAll(keepingCapacity: true)
        record.encode(into: &buffer)
        var hash = MixHash(domain: domain)
        hash.add(key)
        hash.add(buffer.span.bytes)
        return hash.value
    }
}
