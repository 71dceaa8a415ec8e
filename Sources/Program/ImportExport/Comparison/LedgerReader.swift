package import Ledger
package import LedgerAPI
package import LedgerClient

/// The reads that an import needs from the cluster before it changes anything.
package protocol LedgerReader: Sendable {
    /// Returns a position that includes every write acknowledged so far.
    func position() async throws(EstoqueError) -> Position
    /// Returns those of the items that exist.
    ///
    /// Their stock is left out, because a chain has far more levels than items.
    func items(_ skus: [SKU], from position: Position) async throws(EstoqueError) -> [Item]
    /// Returns those of the stock levels whose item and location exist.
    func levels(
        _ names: [LevelIdentifiers],
        from position: Position
    ) async throws(EstoqueError) -> [LevelView]
    /// Returns the offer for an item at a location, or nil if there is none.
    func offer(
        _ sku: SKU,
        at location: LocationID,
        from position: Position
    ) async throws(EstoqueError) -> Offer?
    /// Returns the location as of `position` or later, or nil if it doesn't exist.
    func location(_ id: LocationID, from position: Position) async throws(EstoqueError) -> Location?
    /// Returns the reservation as of `position` or later, or nil if it doesn't exist.
    func reservation(
        _ id: ReservationID,
        from position: Position
    ) async throws(EstoqueError) -> Reservation?
    func locations(from position: Position) async throws(EstoqueError) -> [Location]
    /// Returns the newest row of the journal, or nil if the journal is empty.
    func lastRow(from position: Position) async throws(EstoqueError) -> JournalRowStamp?
    /// Returns the node's oldest journal row at or after `time`, or nil if there is none.
    func firstRow(
        since time: LogTime,
        from position: Position
    ) async throws(EstoqueError) -> JournalRowStamp?
    /// Returns whether the node has a journal row from before `time`.
    func hasRow(before time: LogTime, from position: Position) async throws(EstoqueError) -> Bool
    /// Returns the journal's requests about `subject`, such as a document or a level, within a time range.
    func requests(
        _ subject: HistoryQuestion.Subject,
        in times: ClosedRange<LogTime>,
        from position: Position
    ) async throws(EstoqueError) -> [PastRequest]
    /// Dry-runs a command, and returns the ledger's refusal, or nil if it would succeed.
    func refusal(of command: Command) async throws(EstoqueError) -> Refusal?
    /// Returns why the importing user's role doesn't permit a command, or nil if it does.
    func denial(of command: Command) async throws(EstoqueError) -> Rejection?
}

/// The sequence number and time of a journal row.
package struct JournalRowStamp: Sendable {
    var sequence: UInt64
    var time: LogTime
}

extension LedgerReader {
    /// Reads any number of items, at most `callSize` in each call so that a slow link can carry the reply.
    ///
    /// The result has each item under its SKU and under its aliases.
    func items(
        _ skus: Set<SKU>,
        from position: Position,
        callSize: Int = ImportLimits.initialCallSize
    ) async throws -> [SKU: Item] {
        var found: [SKU: Item] = [:]
        for some in skus.calls(of: callSize) {
            for item in try await items(some, from: position) {
                for sku in [item.sku] + item.aliases { found[sku] = item }
            }
        }
        return found
    }

    /// Reads any number of stock levels, at most `callSize` in each call.
    func levels(
        _ names: Set<LevelIdentifiers>,
        from position: Position,
        callSize: Int = APILimits.skusPerReadMax
    ) async throws -> [LevelIdentifiers: StockLevel] {
        var found = [LevelIdentifiers: StockLevel](minimumCapacity: names.count)
        for some in names.calls(of: callSize) {
            for view in try await levels(some, from: position) {
                found[LevelIdentifiers(view.sku, at: view.location)] = view.level
            }
        }
        return found
    }

    /// Runs `query` for all keys, with a limited number in flight.
    ///
    /// Keys whose query returns nil are left out.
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

extension Set {
    /// Splits the keys into those of each read, which has at most `callSize` and no more than a node accepts.
    fileprivate func calls(of callSize: Int) -> [[Element]] {
        let (all, size) = (Array(self), Swift.min(callSize, APILimits.skusPerReadMax))
        return stride(from: 0, to: count, by: size).map { Array(all[$0...].prefix(size)) }
    }
}

extension StockLine {
    var level: LevelIdentifiers { LevelIdentifiers(sku, at: location) }
}
