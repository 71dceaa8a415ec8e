import Ledger
import LedgerClient

/// What an import asks of the cluster before it changes anything.
protocol LedgerReader: Sendable {
    /// A position that includes everything acknowledged so far.
    func position() async throws(EstoqueError) -> Position
    /// The item with its stock everywhere, as of a position or later; nil when there is none.
    func item(_ sku: SKU, from position: Position) async throws(EstoqueError) -> StockedItem?
    /// Those of some items that are sold; a quick question about many.
    func soldItems(
        among skus: [SKU],
        from position: Position
    ) async throws(EstoqueError) -> Set<SKU>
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
    func lastRow(from position: Position) async throws(EstoqueError) -> JournalMark?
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

/// A row of the journal, by its number and its time.
struct JournalMark: Sendable {
    var sequence: UInt64
    var time: LogTime
}

extension LedgerReader {
    /// Asks for several things at once, but never for too many; those that aren't there are left out.
    func read<Key: Hashable & Sendable, Value: Sendable>(
        _ keys: Set<Key>,
        _ step: ImportPace.Step,
        _ ask: @escaping @Sendable (Self, Key) async throws -> Value?
    ) async throws -> [Key: Value] {
        try await withThrowingTaskGroup(of: (Key, Value?).self) { group in
            var found: [Key: Value] = [:]
            for (index, key) in keys.enumerated() {
                if index >= step.readsAtOnce, let (key, value) = try await group.next() {
                    found[key] = value
                }
                group.addTask { (key, try await ask(self, key)) }
            }
            for try await (key, value) in group { found[key] = value }
            return found
        }
    }
}
