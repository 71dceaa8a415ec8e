public import Counting
public import Ledger

/// The items that one location should count on one of its days, the most urgent first.
///
/// A list states no quantity, so that whoever counts isn't led by the ledger's number.
public struct CountList: Equatable, Sendable {
    public struct Entry: Equatable, Sendable {
        public var sku: SKU
        /// The item's title, with the options of a variant.
        public var name: String
        public var measure: Measure
        public var reason: CountReason
        /// The time of the last count, or nil if the journal has none.
        public var lastCounted: LogTime?
        /// Whether the item has been counted for this list.
        public var isCounted: Bool

        package init(
            sku: SKU,
            name: String,
            measure: Measure,
            reason: CountReason,
            lastCounted: LogTime?,
            isCounted: Bool
        ) {
            (self.sku, self.name, self.measure) = (sku, name, measure)
            (self.reason, self.lastCounted, self.isCounted) = (reason, lastCounted, isCounted)
        }
    }

    public var day: CalendarDate
    public var entries: [Entry]
    /// The moment at which the day ends at the location.
    public var ends: LogTime

    package init(day: CalendarDate, entries: [Entry], ends: LogTime) {
        (self.day, self.entries, self.ends) = (day, entries, ends)
    }
}

extension CountReason {
    /// The reason as an English sentence.
    public var sentence: String {
        switch self {
        case .notFound:
            "An order's goods weren't found, and the rest is off sale until it is counted."
        case .negative: "More was sold than the ledger had."
        case .soldAfterCount:
            "It sold just after a count found too little, so a customer may have been carrying it."
        case .random: "It was chosen at random, to measure the store's accuracy."
        case .stoppedSelling: "The ledger has stock, but the item has stopped selling."
        case .lastUnits: "Its last units are offered online."
        case .value: "Much of it, by value, has been handled or kept since its last count."
        }
    }
}

extension Reference {
    /// The document of a count that only copies another system's balance, without anyone looking at the shelf.
    package static let copiedBalance = Reference(unchecked: "BALANCE")
}

extension CountTolerance {
    package init(_ measure: Measure) {
        self.init(measuredUnit: measure.isMeasured ? measure.one : nil)
    }
}

/// The document of a count from a list, such as `COUNT-2027-01-10-RANDOM`, which is all that the ledger stores of lists.
package struct CountListDocument: Equatable, Sendable {
    private static let prefix = "COUNT-"
    private static let dayLength = "YYYY-MM-DD".count

    package var day: CalendarDate
    package var reason: CountReason

    package init(day: CalendarDate, reason: CountReason) { (self.day, self.reason) = (day, reason) }

    /// Returns nil for any other document.
    package init?(_ document: Reference?) {
        guard let text = document?.text, text.hasPrefix(Self.prefix) else { return nil }
        let rest = text.dropFirst(Self.prefix.count)
        guard let day = CalendarDate(String(rest.prefix(Self.dayLength))),
            let reason = CountReason(rawValue: String(rest.dropFirst(Self.dayLength + 1)))
        else { return nil }
        self.init(day: day, reason: reason)
    }

    package var reference: Reference {
        Reference(unchecked: "\(Self.prefix)\(day)-\(reason.rawValue)")
    }
}
