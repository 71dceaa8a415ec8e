package import Ledger
import LedgerAPI
package import LedgerClient

/// What an import asks of the cluster before it changes anything.
package protocol LedgerReader: Sendable {
    /// A position that includes everything acknowledged so far.
    func position() async throws(EstoqueError) -> Position
    /// The item with its stock everywhere, as of a position or later; nil when there is none.
    func item(_ sku: SKU, from position: Position) async throws(EstoqueError) -> StockedItem?
    /// Those of a few items that there are, without their stock, which in a chain is far longer.
    func items(_ skus: [SKU], from position: Position) async throws(EstoqueError) -> [Item]
    /// Nil when there is no such item or location.
    func level(_ name: LevelName, from position: Position) async throws(EstoqueError) -> StockLevel?
    /// What is different about an item at a location; nil when nothing is.
    func offer(
        _ sku: SKU,
        at location: LocationID,
        from position: Position
    ) async throws(EstoqueError) -> Offer?
    /// The location, as of a position or later; nil when there is none.
    func location(_ id: LocationID, from position: Position) async throws(EstoqueError) -> Location?
    /// The reservation, as of a position or later; nil when there is none.
    func reservation(
        _ id: ReservationID,
        from position: Position
    ) async throws(EstoqueError) -> Reservation?
    func locations(from position: Position) async throws(EstoqueError) -> [Location]
    /// The newest row of the journal; nil when there is none.
    func lastRow(from position: Position) async throws(EstoqueError) -> JournalRowStamp?
    /// The oldest row that the node has from a time on; nil when there is none.
    func firstRow(
        since time: LogTime,
        from position: Position
    ) async throws(EstoqueError) -> JournalRowStamp?
    /// Whether the node has a row from before a time.
    func hasRow(before time: LogTime, from position: Position) async throws(EstoqueError) -> Bool
    /// The requests that named a document, or moved a level, in a range of time.
    func requests(
        _ subject: HistoryQuestion.Subject,
        in times: ClosedRange<LogTime>,
        from position: Position
    ) async throws(EstoqueError) -> [PastRequest]
    /// Why the ledger would refuse a command; nil when it wouldn't.
    func refusal(of command: Command) async throws(EstoqueError) -> Refusal?
    /// Why whoever imports may not ask for a command; nil when they may.
    func denial(of command: Command) async throws(EstoqueError) -> Rejection?
}

/// An item at a location.
package struct LevelName: Hashable, Sendable {
    var sku: SKU
    var location: LocationID
}

/// The sequence number and time of a journal row.
package struct JournalRowStamp: Sendable {
    var sequence: UInt64
    var time: LogTime
}

extension LedgerReader {
    /// Reads any number of items, at most `callSize` in each call so that a slow link can carry the reply.
    func items(
        _ skus: Set<SKU>,
        from position: Position,
        callSize: Int = ImportLimits.initialCallSize
    ) async throws -> [SKU: Item] {
        let size = min(callSize, APILimits.skusPerReadMax)
        let all = Array(skus)
        var found: [SKU: Item] = [:]
        do throws(EstoqueError) {
            for start in stride(from: 0, to: all.count, by: size) {
                let some = Array(all[start...].prefix(size))
                for item in try await items(some, from: position) { found[item.sku] = item }
            }
            return found
        } catch {
            // A node of an earlier version gives one at a time.
            guard error.code == .unimplemented else { throw error }
            return try await read(skus) { try await $0.item($1, from: position)?.item }
        }
    }

    /// Asks for several things at once, but never for too many; those that aren't there are left out.
    func read<Key: Hashable & Sendable, Value: Sendable>(
        _ keys: Set<Key>,
        _ query: @escaping @Sendable (Self, Key) async throws -> Value?
    ) async throws -> [Key: Value] {
        try await withThrowingTaskGroup(of: (Key, Value?).self) { group in
            var found: [Key: Value] = [:]
            for (index, key) in keys.enumerated() {
                if index >= ImportLimits.readsInFlightMax, let (key, value) = try await group.next()
                {
                    found[key] = value
                }
                group.addTask { (key, try await query(self, key)) }
            }
            for try await (key, value) in group { found[key] = value }
            return found
        }
    }
}
