package import Ledger

/// A plain, slow model of the whole ledger, which predicts the answer to each entry of a log.
///
/// It shares only data types with the real rules, and knows only those of the newest feature version. It has no journal
/// and no indexes, and it recomputes reserved, allotted and incoming stock from the documents. A command changes the
/// model as it goes, and a refusal puts an earlier copy back.
///
/// It takes only two things from the real ledger: the journal's numbers, and the division of a corrected cost.
package struct NaiveLedger: Sendable {
    /// An item at a location.
    struct Pair: Hashable, Comparable {
        let sku: SKU
        let location: LocationID

        init(_ sku: SKU, _ location: LocationID) { (self.sku, self.location) = (sku, location) }

        static func < (left: Pair, right: Pair) -> Bool {
            (left.location, left.sku) < (right.location, right.sku)
        }
    }

    /// Something that an entry did to an order, and that neither a step nor an adjustment shows.
    enum OrderEvent: CaseIterable {
        case revised, bookedCancelled, reopened, voided, movedBack
        case paymentTakenBack, refundTakenBack, waiverTakenBack
    }

    /// Carries a refusal out of the rule that found it.
    struct Refused: Error {
        let refusal: Refusal

        init(_ refusal: Refusal) { self.refusal = refusal }
    }

    private(set) var position = Position(0)
    private(set) var time = LogTime(microseconds: 0)
    var answers: [RequestID: (command: Command, answer: Answer)] = [:]
    var actor = Actor.anonymous
    /// Whether the current request can wait for connected stores to return their allotments.
    var canRecall = true

    // The catalogue and the settings.
    /// The items by their first SKUs, which are the only ones in the rest of the model.
    var items = Table<SKU, Item>()
    /// The first SKU for each one that a rename has given.
    var firstSKUs: [SKU: SKU] = [:]
    var locations = Table<LocationID, Location>()
    var offers: [Pair: Offer] = [:]
    var grants: [Actor: AccessGrant] = [:]
    var settings = LedgerSettings()
    var orderPolicy = OrderPolicy()
    var retention = Retention()

    // Stock and its value.
    /// The numbers of each level that no document explains: on hand, unavailable, and the stock policy.
    var shelves: [Pair: StockLevel] = [:]
    /// Each level that has ever changed, as of the last finished change.
    var booked: [Pair: StockLevel] = [:]
    /// The part of each level's unavailable units that is off sale because staff couldn't find goods.
    var missing: [Pair: Quantity] = [:]
    var histories: [Pair: LevelHistory] = [:]
    /// The levels at which a hold has had only waiting units.
    var awaited: Set<Pair> = []
    var valuation = Valuation()
    /// The deliveries without an order and the opening costs, by the numbers of their journal rows.
    var deliveries = Table<UInt64, Delivery>()

    // Documents.
    var reservations = Table<ReservationID, Reservation>()
    /// The reservations that have not ended, oldest first.
    var openReservations: [ReservationID] = []
    /// The orders that got units of a level after their creation, newest first.
    var movedIn: [Pair: [ReservationID]] = [:]
    /// The steps that orders took in the last entry.
    var steps: [OrderRouting.Step] = []
    /// The kinds of adjustment that the last entry made to orders' totals.
    var adjustments: [OrderAdjustment.Kind] = []
    var events: [OrderEvent] = []
    var recipients: [ReservationID: Recipient] = [:]
    var sales = Table<SaleID, Sale>()
    var transfers = Table<TransferID, Transfer>()
    var lastChanges: [Document.Name: LogTime] = [:]
    /// The last state of each retired sale and reservation, as a node would find it in its volumes.
    var retired = Table<Document.Name, Document>()
    /// The costed units that each sale or order took from a level, less those that came back.
    var soldCosts: [Document.Name: [Pair: CostedUnits]] = [:]

    // Purchasing.
    var suppliers = Table<SupplierID, Supplier>()
    var supplierItems: [SupplierID: [SKU: [SupplierItem]]] = [:]
    /// The codes that invoices have used for several items.
    var sharedCodes: [SupplierID: Set<String>] = [:]
    var purchases = Table<PurchaseOrderID, Purchase>()
    /// The invoices that were not taken back.
    var invoices = Table<InvoiceKey, PurchaseOrderID>()
    var reorderLimits: [Pair: ReorderLimits] = [:]

    // Stores.
    var stores = Table<LocationID, Store>()
    var allotments: [Pair: Allotment] = [:]
    var conflicts = Table<StoreRecordKey, Conflict>()
    /// The conflicts about unknown items that hold a sale.
    var waitingSales: Set<StoreRecordKey> = []
    /// The fact that is being booked, which no lack of stock and no state of an item or a location can refuse.
    var booking: Booking?

    // What the model takes from the real ledger.
    /// The ledger's rows for the current entry that the model has yet to read, and the one for the current command.
    var unreadRows: [JournalRow] = []
    var row: JournalRow?
    /// The levels whose average, or whose value in each transfer, the entry's corrections have left open.
    var unsureAverages: Set<Pair> = []
    var unsureLoads: Set<Pair> = []
    /// The items whose cost was ever corrected.
    var correctedItems: Set<SKU> = []
    /// The first correction that the ledger has divided wrongly.
    var fault: Disagreement?
    /// The number of corrections in the last entry whose division was checked part by part.
    var tracedCorrections = 0

    package init() {}

    /// Applies an entry that `ledger` has just applied, and returns the answer if it is a request.
    ///
    /// Without a ledger, the model knows no delivery's number, and its value of stock is wrong after a correction.
    package mutating func apply(
        _ entry: LedgerEntry,
        at position: Position,
        beside ledger: InMemoryLedgerState?
    ) -> Prediction? {
        (unreadRows, tracedCorrections) = (ledger?.rowsToFollow(at: position) ?? [], 0)
        defer {
            (unreadRows, row) = ([], nil)
            if let ledger { adoptRest(from: ledger) }
        }
        let previous = time
        (self.position, steps, adjustments, events) = (position, [], [], [])
        time = max(LogTime(microseconds: previous.microseconds + 1), entry.stamp)
        moveHorizon(after: previous)
        expireDueHolds(isTick: entry.content == .tick, after: previous)
        guard case .request(let request, _) = entry.content else { return nil }
        if let repeated = repeatedAnswer(to: request) { return .answer(repeated) }
        reopen(request.copies)
        guard let outcome = decide(request) else { return .recall }
        answers[request.id] = (request.command, answer(outcome))
        return .answer(answer(outcome))
    }

    /// Predicts a dry run, before which no time passes.
    package func dryRun(_ request: Request) -> Prediction {
        var copy = self
        copy.reopen(request.copies)
        guard var answer = repeatedAnswer(to: request) ?? copy.decide(request).map(answer) else {
            return .recall
        }
        answer.validated = true
        return .answer(answer)
    }

    private func repeatedAnswer(to request: Request) -> Answer? {
        guard var known = answers[request.id] else { return nil }
        guard known.command == request.command else {
            return answer(.refused(.idempotencyKeyReused(request.id)))
        }
        known.answer.replayed = true
        return known.answer
    }

    private func answer(_ outcome: Outcome) -> Answer {
        Answer(position: position, logTime: time, outcome: outcome)
    }

    func require(_ condition: Bool, else refusal: @autoclosure () -> Refusal) throws(Refused) {
        if !condition { throw Refused(refusal()) }
    }

    func require<Value>(
        _ value: Value?,
        else refusal: @autoclosure () -> Refusal
    ) throws(Refused) -> Value {
        guard let value else { throw Refused(refusal()) }
        return value
    }

    func require(version current: UInt64?, toBe expected: UInt64?) throws(Refused) {
        let current = current ?? 0
        try require(expected ?? current == current, else: .versionMismatch(current: current))
    }
}

/// What the model expects the ledger to do with a request.
package enum Prediction: Sendable {
    case answer(Answer)
    /// The ledger decides nothing yet, and asks for stores' allotments to be recalled.
    case recall
}

extension Refusal {
    /// Stands for any refusal of a request's form, whose wording the model doesn't predict.
    static let anyMalformed = malformed(FieldViolation(field: "", description: ""))
}
