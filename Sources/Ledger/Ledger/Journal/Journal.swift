/// One row of the append-only journal, which records a request with its answer, a fact, or the end of a hold.
///
/// For a simple command, the row is the only durable record of who sent it, why, which stock moved and what the answer
/// was.
public struct JournalRow: Equatable, Sendable {
    /// The event that caused a journal row.
    public enum Cause: Equatable, Sendable {
        /// A client's request; `digest` is the hash of its command, which detects a reused request id.
        case request(RequestID, digest: UInt64, actor: Actor, outcome: Outcome)
        /// One command of an accepted batch, or one reopened document, identified by its index in the request.
        ///
        /// The row of the request itself follows those of its parts.
        case part(of: RequestID, index: Int, actor: Actor, outcome: Outcome)
        /// A hold expired; the value is the reservation after its expiry.
        case expiry(Reservation)
        /// A store reported a fact; the row of the `SubmitFacts` or `ReplayFact` request follows.
        indirect case fact(FactTrace, actor: Actor, outcome: Outcome)
        /// A hold was released because this fact used up its stock; the value is the reservation after its release.
        indirect case cure(Reservation, FactMark)
    }

    /// The row's number in the journal, counted from 1.
    public var sequence: UInt64
    /// The position of the log entry that caused the row.
    public var position: Position
    /// The time of the log entry that caused the row.
    public var logTime: LogTime
    public var kind: Kind
    public var cause: Cause
    /// The changes of stock levels, which are empty for a refusal and for a catalogue edit.
    public var movements: [Movement]
    /// The reason code, if one was given.
    public var reason: Reference?
    /// A reference to an external document, or to the item, location or other subject of the row.
    public var document: Reference?
    /// The id of the sale that the row created, if the client chose one; `saleID` also covers generated ids.
    public var sale: SaleID?
    /// The changes of the stock's value, which are empty until the ledger has a cost, and which no API shows.
    package var values: [ValueChange] = []

    public init(
        sequence: UInt64,
        position: Position,
        logTime: LogTime,
        kind: Kind,
        cause: Cause,
        movements: [Movement],
        reason: Reference? = nil,
        document: Reference? = nil,
        sale: SaleID? = nil
    ) {
        self.sequence = sequence
        self.position = position
        self.logTime = logTime
        self.kind = kind
        self.cause = cause
        self.movements = movements
        self.reason = reason
        self.document = document
        self.sale = sale
    }
}
