/// The Raft index of an entry in the replicated log; 0 means before the first entry.
public struct Position: Hashable, Comparable, Sendable, CustomStringConvertible {
    public let rawValue: UInt64
    public init(_ rawValue: UInt64) { self.rawValue = rawValue }
    public static func < (left: Self, right: Self) -> Bool { left.rawValue < right.rawValue }
    public var description: String { String(rawValue) }
}

/// The ledger's time in microseconds since the Unix epoch, which strictly increases from entry to entry.
///
/// Only the leader's clock sets it; the clocks of followers and stores have no effect.
public struct LogTime: Hashable, Comparable, Sendable {
    /// Microseconds since 1970-01-01T00:00:00Z.
    public let microseconds: UInt64
    public init(microseconds: UInt64) { self.microseconds = microseconds }
    public static func < (left: Self, right: Self) -> Bool {
        left.microseconds < right.microseconds
    }

    /// Subtracts a duration, stopping at the Unix epoch.
    public func earlier(by duration: Milliseconds) -> LogTime {
        let (product, overflow) = duration.rawValue.multipliedReportingOverflow(by: 1_000)
        return LogTime(
            microseconds: overflow || product > microseconds ? 0 : microseconds - product
        )
    }

    /// Adds a duration, stopping at the maximum value instead of overflowing.
    public func advanced(by duration: Milliseconds) -> LogTime {
        let (product, overflow) = duration.rawValue.multipliedReportingOverflow(by: 1_000)
        let (sum, carried) = microseconds.addingReportingOverflow(product)
        return LogTime(microseconds: overflow || carried ? .max : sum)
    }
}

/// A duration in milliseconds.
public struct Milliseconds: Hashable, Comparable, Sendable {
    public let rawValue: UInt64
    public init(_ rawValue: UInt64) { self.rawValue = rawValue }
    public static func < (left: Self, right: Self) -> Bool { left.rawValue < right.rawValue }
}

/// A number of units; a line of a request may have 1 to 1,000,000,000.
public typealias Quantity = Int64

/// Limits on everything that a client may send.
public enum LedgerLimits {
    /// The maximum quantity in one line, and the maximum absolute value of an adjustment.
    public static let quantityMax: Quantity = 1_000_000_000
    /// The maximum absolute value of any quantity in a stock level.
    public static let bucketMax: Quantity = 1_000_000_000_000_000
    /// The maximum number of lines in one command.
    public static let linesMax = 1_000
    /// The maximum length of an item's title or a location's name, in UTF-8 bytes.
    public static let titleBytesMax = 512
    /// The maximum number of attributes of an item.
    public static let attributesMax = 64
    /// The maximum length of an attribute's name, in UTF-8 bytes.
    public static let attributeNameBytesMax = 64
    /// The maximum length of an attribute's value, in UTF-8 bytes.
    public static let attributeValueBytesMax = 1_024
    /// The shortest lifetime that a client may request for a hold.
    public static let ttlMin = Milliseconds(1)
    /// The longest lifetime that one request may give a hold: a day.
    public static let ttlMax = Milliseconds(86_400_000)
    /// The maximum time from a hold's creation to its expiry, including extensions: a week.
    public static let lifetimeMax = Milliseconds(604_800_000)
    public static let openHoldsPerOwnerMax = 100_000
    /// The maximum number of holds that one entry expires; later entries expire the rest.
    public static let expiriesPerEntryMax = 256
    /// The maximum price, in minor units.
    public static let priceMax: Int64 = 1_000_000_000_000
    /// The maximum number of field violations that one answer lists.
    public static let violationsMax = 32
    /// The maximum number of items in the catalogue.
    public static let itemsMax: UInt32 = 100_000_000
    /// The maximum number of locations, which is far below 2³¹ so that a level's key is positive as a signed integer.
    public static let locationsMax: UInt32 = 1_000_000
    /// The maximum number of locations that the ledger tries, by priority, when it chooses one for an order line.
    public static let placementLocationsMax = 1_000
    /// The maximum number of lines without a location in one command or one whole batch.
    public static let placementLinesMax = 100
    /// The maximum number of levels that one command reads to choose locations; more lines mean fewer locations tried.
    public static let placementLevelsMax = 10_000
    /// The maximum number of facts in one submission.
    public static let factsMax = 256
    /// The maximum size of a fact's payload, in bytes.
    public static let factBytesMax = 65_536
    public static let factLinesMax = 200
    /// The number of a store's most recent facts whose hashes are retained, so that an agent can safely resend them.
    public static let factsKept: UInt64 = 8_192
    /// The maximum number of at-risk reservations that a conflict lists.
    public static let promisesNamedMax = 16
    /// The maximum number of holds that the ledger releases because one fact used up their stock.
    public static let curedHoldsMax = 256
    /// The maximum number of journal rows that are searched for the reservations at a level.
    public static let promiseRowsMax = 4_096
    /// The highest epoch that a store's agent can reach.
    public static let epochMax: UInt32 = 1_000_000_000
    public static let batchCommandsMax = 100
    /// The period of log time for which the rules of every feature version remember an answer: a day.
    ///
    /// From ``FeatureVersion/fourthRelease`` on, they remember it until the retention horizon passes it.
    public static let answerRetentionMin = Milliseconds(86_400_000)
    /// The latest timestamp that an entry can have: the end of the year 9999.
    public static let stampMax = LogTime(microseconds: 253_402_300_799_999_999)
}
