/// The ledger's position, time and counters, which change as entries are applied.
public struct LedgerHeader: Equatable, Sendable {
    /// The position of the last applied log entry.
    public var position = Position(0)
    /// The time of the last applied entry, which strictly increases.
    public var logTime = LogTime(microseconds: 0)
    /// The sequence number of the last journal row.
    public var journalSequence: UInt64 = 0
    /// The last key given to an item.
    public var lastItemKey: UInt32 = 0
    /// The last key given to a location.
    public var lastLocationKey: UInt32 = 0
    /// Creates the header of an empty ledger.
    public init() {}
}

/// A stored answer, which the ledger returns again when a client repeats its request.
public struct RememberedAnswer: Equatable, Sendable {
    /// The digest of the original request's command.
    public var digest: UInt64
    /// The answer to the original request.
    public var answer: Answer
    public init(digest: UInt64, answer: Answer) {
        self.digest = digest
        self.answer = answer
    }
}

/// A location that the ledger may choose for order lines that name no location.
public struct OnlineLocation: Equatable, Sendable {
    public var key: LocationKey
    public var id: LocationID
    /// The placement rank; lower values are tried first, and ties are broken by `id`.
    public var priority: Int32
    public init(key: LocationKey, id: LocationID, priority: Int32) {
        self.key = key
        self.id = id
        self.priority = priority
    }

    /// Returns nil unless the location is ACTIVE and sells online.
    public init?(_ location: Location, key: LocationKey) {
        guard location.state == .active, location.sellsOnline else { return nil }
        self.init(key: key, id: location.id, priority: location.priority)
    }

    /// Whether the ledger tries `left` before `right` when it chooses a location for an order.
    public static func isTriedBefore(_ left: Self, _ right: Self) -> Bool {
        (left.priority, left.id) < (right.priority, right.id)
    }
}

/// The storage interface for applying log entries: the ledger's rows, plus hold expiry and remembered answers.
public protocol LedgerState: LedgerRows {
    /// Returns the HELD reservation that expires first, if it is due by `time`; ties go to the older reservation.
    mutating func nextExpired(at time: LogTime) throws(Failure) -> Reservation?
    /// The earliest expiry time of any HELD reservation.
    var earliestExpiry: LogTime? { get }

    /// Returns the answer from the last time that a request with this id was executed.
    ///
    /// An answer from before the retention horizon may or may not be returned, because the rules ignore it.
    mutating func rememberedAnswer(_ id: RequestID) throws(Failure) -> RememberedAnswer?

    /// Announces that the rules of ``FeatureVersion/thirdRelease`` apply, before the first row of each such entry.
    mutating func adoptStoreLinks()
}

extension LedgerState {
    /// By default, a state stores its rows in the same way at every feature version.
    public mutating func adoptStoreLinks() {}
}
