public import Ledger
public import LedgerAPI

/// One row of the journal: who changed what, when, why, and by which request.
public struct JournalEntry: Equatable, Sendable {
    /// The result of the command or event that the entry records.
    public enum Result: Equatable, Sendable {
        case done(Outcome)
        case refused(Problem)
        /// A hold expired; the value is the reservation after the expiry.
        case expired(Reservation)
        /// A hold was released because the given fact took its stock; the value is the reservation afterwards.
        case cured(Reservation, by: FactMark)
        /// A result of a kind that this client doesn't know.
        case unknown
    }

    /// The change to one item's stock at one location.
    public struct Movement: Equatable, Sendable {
        /// The item.
        public var sku: SKU
        /// The location whose stock changed.
        public var location: LocationID
        /// The amount by which each quantity changed.
        public var change: Buckets
        /// The quantities after the change.
        public var balance: Buckets
        /// The level's safety stock after the change.
        public var safetyStock: Quantity = 0
    }

    /// The five quantities that make up a stock level.
    public struct Buckets: Equatable, Sendable {
        /// The units that are physically present.
        public var onHand: Quantity
        /// The units that are reserved for customers and orders.
        public var reserved: Quantity
        /// The units that are allotted to the store's agent.
        public var allotted: Quantity
        /// The units that are present but can't be sold, such as damaged ones.
        public var unavailable: Quantity
        /// The units that are in transit to this location.
        public var incoming: Quantity
    }

    /// The entry's number in the journal, counting from 1.
    public var sequence: UInt64
    /// The position of the log entry that caused this journal entry.
    public var position: Position
    /// The timestamp of the log entry that caused this journal entry.
    public var logTime: LogTime
    /// The kind of command or event, in upper case, such as `RECEIVE`.
    public var kind: String
    /// The request's id; nil for an expiry, a store's fact, or a hold that a fact released.
    public var request: RequestID?
    /// The command's index, if it was part of an atomic batch.
    public var batchIndex: Int?
    /// The caller who sent the request; nil for an expiry, or a hold that a fact released.
    public var actor: Ledger.Actor?
    /// The reason code that the command gave, if any.
    public var reason: Reference?
    /// The reference of an external document, such as a delivery note.
    public var document: Reference?
    /// The id of the sale that the command created, if any.
    public var sale: SaleID?
    /// If the entry records a store's fact, that fact's identity and how it was applied.
    public var fact: FactTrace?
    /// The stock changes; empty for a refusal and for catalogue edits.
    public var movements: [Movement]
    /// The result of the command or event.
    public var result: Result
    /// The measured items that the movements and the result mention.
    public var measures = Measures()

    /// The orders whose recipients the entry erased.
    public var erasedOrders: [ReservationID] {
        if case .done(.erased(let orders)) = result { orders } else { [] }
    }

    /// Whether the entry undoes a hand-over, which unlike a return reserves its units again.
    public var isVoid: Bool {
        kind == JournalRow.Kind.returnGoods.word && movements.contains { $0.change.reserved > 0 }
    }

    /// The money that was paid back, if the entry records a return with a refund.
    public var refund: Payment? {
        guard kind == JournalRow.Kind.returnGoods.word else { return nil }
        if let fact { return fact.payment }
        // A document lists all of its refunds, each with the version that it produced.
        switch result {
        case .done(.sale(let sale)):
            return sale.refunds.last { $0.version == sale.version }?.payment
        case .done(.reservation(let order)):
            return order.refunds.last { $0.version == order.version }?.payment
        default: return nil
        }
    }
}

extension JournalEntry {
    /// Returns nil if any part of the message is invalid.
    init?(_ proto: ProtoJournalEntry) {
        let movements = proto.movements.compactMap(Movement.init)
        guard movements.count == proto.movements.count else { return nil }
        let fact = proto.hasFact ? FactTrace(proto.fact) : nil
        guard fact != nil || !proto.hasFact else { return nil }
        let result: Result
        switch proto.result {
        case .answer(let answer):
            guard let answer = Answer(answer) else { return nil }
            result = .done(answer.outcome)
        case .refused(let problem): result = .refused(Problem(problem))
        case .expired(let reservation):
            guard let reservation = Reservation(reservation) else { return nil }
            result = .expired(reservation)
        case .cured(let reservation):
            guard let reservation = Reservation(reservation), let mark = FactMark(proto.curedBy)
            else { return nil }
            result = .cured(reservation, by: mark)
        case nil: result = .unknown
        }
        self.init(
            sequence: proto.sequence,
            position: Position(proto.position),
            logTime: LogTime(microseconds: proto.logTimeUs),
            kind: proto.kind,
            request: RequestID(proto.requestID),
            batchIndex: proto.hasBatchIndex ? Int(proto.batchIndex) : nil,
            actor: Ledger.Actor(proto.actor),
            reason: Reference(stored: proto.reason),
            document: Reference(stored: proto.document),
            sale: SaleID(proto.saleID),
            fact: fact,
            movements: movements,
            result: result,
            measures: proto.statedMeasures
        )
    }
}

extension JournalEntry.Movement {
    /// Returns nil if the SKU or the location id is invalid.
    init?(_ proto: ProtoMovement) {
        guard let sku = SKU(proto.sku), let location = LocationID(proto.locationID) else {
            return nil
        }
        self.init(
            sku: sku,
            location: location,
            change: JournalEntry.Buckets(proto.change),
            balance: JournalEntry.Buckets(proto.balance),
            safetyStock: proto.safetyStock
        )
    }
}

extension JournalEntry.Buckets {
    init(_ proto: ProtoBuckets) {
        self.init(
            onHand: proto.onHand,
            reserved: proto.reserved,
            allotted: proto.allotted,
            unavailable: proto.unavailable,
            incoming: proto.incoming
        )
    }
}
