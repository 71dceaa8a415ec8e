/// A physical event at a store, which its agent reports and the ledger can't refuse.
///
/// The event is a command that moves goods. The agent also reports how its allotment changed, so that both sides keep
/// the same count however late the fact arrives.
public struct Fact: Equatable, Sendable {
    /// The event, as a command for which ``Command/isPhysical`` is true.
    public var command: Command
    /// The epoch of the allotment that the agent used; the ledger ignores `rights` unless it is the current epoch.
    public var rightsEpoch: UInt32
    /// The number of allotted units that each line of the command used, or an empty list if no line used any.
    ///
    /// A negative number adds units that arrived to the allotment, which is safe because nobody else can have been
    /// promised them.
    public var rights: [Quantity]
    /// The unit price of each line, or an empty list if nothing was sold.
    public var prices: [Money]
    /// The payment for a sale or an order, or the refund for a return, if the till reported one.
    public var payment: Payment?
    /// Whether the agent knew that an item's quantities can have decimal places.
    ///
    /// Without this flag, a fact about a measured item is quarantined.
    public var handlesMeasured = false
    /// The amount that was charged for each line, which a fact has if it has both prices and ``handlesMeasured``.
    public var totals: [Int64] = []
    /// The decimal places of each line's quantities, which an agent states if an item's unit has ever been changed.
    public var decimals: [Int32] = []

    public init(
        command: Command,
        rightsEpoch: UInt32 = 0,
        rights: [Quantity] = [],
        prices: [Money] = [],
        payment: Payment? = nil
    ) {
        self.command = command
        self.rightsEpoch = rightsEpoch
        self.rights = rights
        self.prices = prices
        self.payment = payment
    }
}

/// A fact as an agent submits it, with its hash in the store's chain.
public struct SubmittedFact: Equatable, Sendable {
    /// The payload of a submitted fact, which is decoded if possible.
    public enum Content: Equatable, Sendable {
        indirect case known(Fact)
        /// A payload that the receiving node could not decode, which the ledger quarantines unchanged.
        case unknown(UnreadFact)
    }

    /// The fact's hash in the store's chain.
    public var hash: FactHash
    /// The time of the event according to the agent's clock, which no rule depends on.
    public var claimedTime: LogTime
    public var content: Content

    public init(hash: FactHash, claimedTime: LogTime, content: Content) {
        self.hash = hash
        self.claimedTime = claimedTime
        self.content = content
    }
}

/// The raw bytes of a fact that has an unknown kind or version, or that violates the limits.
public struct UnreadFact: Equatable, Sendable {
    /// The agent's number for the kind of fact.
    public var kind: UInt32
    /// The version of the payload's format.
    public var version: UInt32
    /// The payload, exactly as the agent wrote it.
    public var payload: [UInt8]

    public init(kind: UInt32, version: UInt32, payload: [UInt8]) {
        self.kind = kind
        self.version = version
        self.payload = payload
    }
}

/// Identifies a fact by its store, epoch and sequence number.
public struct FactMark: Hashable, Sendable {
    public var location: LocationID
    public var epoch: UInt32
    /// The fact's number in the store's chain, counted from 1 without gaps.
    public var sequence: UInt64

    public init(location: LocationID, epoch: UInt32, sequence: UInt64) {
        self.location = location
        self.epoch = epoch
        self.sequence = sequence
    }
}

/// The details that a journal row records about a fact besides its movements.
public struct FactTrace: Equatable, Sendable {
    public var mark: FactMark
    /// The fact's hash in the store's chain.
    public var hash: FactHash
    /// The time of the event according to the agent's clock.
    public var claimedTime: LogTime
    /// The unit price of each line that was sold.
    public var prices: [Money]
    /// The amount that was charged for each line, or an empty list if that is its price times its quantity.
    public var totals: [Int64]
    /// The flags that describe how the fact was booked.
    public var fate: FactFate
    /// The payment for a sale or an order, or the refund for a return, if the till reported one.
    public var payment: Payment?
    /// The fact's own reason code, if its row has none or another.
    public var reason: Reference?
    /// The fact's own document, if its row has another.
    public var document: Reference?

    public init(
        mark: FactMark,
        hash: FactHash,
        claimedTime: LogTime,
        prices: [Money],
        fate: FactFate,
        payment: Payment? = nil,
        totals: [Int64] = []
    ) {
        self.totals = totals
        self.mark = mark
        self.hash = hash
        self.claimedTime = claimedTime
        self.prices = prices
        self.fate = fate
        self.payment = payment
    }
}

/// Flags that record how the ledger booked a fact; an empty set means that it was booked without any problem.
public struct FactFate: OptionSet, Hashable, Sendable {
    public let rawValue: UInt16
    public init(rawValue: UInt16) { self.rawValue = rawValue }

    /// The fact was stored unbooked, because it is unreadable, violates a limit, or was salvaged from an old disk.
    public static let quarantined = FactFate(rawValue: 1)
    /// Some of the fact's items are not in the catalogue, and each such line opened a conflict.
    public static let unknownItem = FactFate(rawValue: 2)
    /// The fact didn't match the document that it names.
    ///
    /// If its units didn't match, they were booked as an adjustment. If only its money didn't, it was booked as usual.
    public static let unmatched = FactFate(rawValue: 4)
    /// The fact sold more units than the agent's allotment covered.
    public static let overdrawn = FactFate(rawValue: 8)
    /// The fact's location is closed, or one of its items is archived.
    public static let closedPlace = FactFate(rawValue: 16)
    /// The fact left more units promised than exist.
    public static let oversold = FactFate(rawValue: 32)
    /// The fact left on-hand stock negative.
    public static let negativeOnHand = FactFate(rawValue: 64)
    /// The ledger released holds because the fact used up their stock.
    public static let curedHolds = FactFate(rawValue: 128)

    public static let all = FactFate(rawValue: 255)

    /// Whether the fact caused a conflict that a person should review.
    public var isConflict: Bool {
        !isDisjoint(with: [.unknownItem, .unmatched, .oversold, .negativeOnHand])
    }
}

extension Fact: HasNumberedFields {
    static let numbered: [NumberedField<Self>] = [.init(1, \.decimals, default: [])]

    /// The feature version that the cluster must have before the fact may enter its log.
    var featureVersion: FeatureVersion {
        decimals.isEmpty && payment?.hasLineDiscounts != true
            ? command.featureVersion : .fourthRelease
    }
}

extension FactTrace: HasNumberedFields {
    static let numbered: [NumberedField<Self>] = [.init(1, \.reason), .init(2, \.document)]
}
