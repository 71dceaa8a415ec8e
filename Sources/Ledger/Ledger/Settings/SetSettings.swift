/// The settings that hold for the whole chain; a setting that nobody has made is empty.
public struct LedgerSettings: Equatable, Sendable {
    /// The IANA name of the time zone of new locations, and of those that have none.
    public var timeZone: String
    /// The ISO 4217 code of all costs, and of prices that are imported or typed without a currency.
    public var currency: String
    /// The minutes after which a request is decided without its store, or 0 for ``defaultRequestMinutes``.
    public var requestMinutes: Int32
    /// The days that goods from a backing take to reach the customer, or 0 for ``defaultBackingDays``.
    public var backingDays: Int32
    /// The name that the storefront and the back office show.
    public var shopName: String
    public var logo: Logo
    /// The origins from which the pages may load items' pictures, separated by spaces.
    public var imageHosts: String
    /// The number of items that each location is asked to count a day, or 0 for ``defaultDailyCounts``.
    public var dailyCounts: Int32

    public static let defaultRequestMinutes: Int32 = 1_440
    public static let defaultBackingDays: Int32 = 3
    public static let defaultDailyCounts: Int32 = 20
    public static let dailyCountsRange: ClosedRange<Int32> = 5...500
    /// The longest that a customer can be asked to wait for a decision or for goods from a backing.
    static let waitingDaysMax: Int32 = 60

    public init(
        timeZone: String = "",
        currency: String = "",
        requestMinutes: Int32 = 0,
        backingDays: Int32 = 0,
        shopName: String = "",
        logo: Logo = Logo(),
        imageHosts: String = "",
        dailyCounts: Int32 = 0
    ) {
        self.timeZone = timeZone
        self.currency = currency
        self.requestMinutes = requestMinutes
        self.backingDays = backingDays
        self.shopName = shopName
        self.logo = logo
        self.imageHosts = imageHosts
        self.dailyCounts = dailyCounts
    }

    /// The number of items on a day's count list.
    package var countListSize: Int { Int(dailyCounts > 0 ? dailyCounts : Self.defaultDailyCounts) }

    var requestTime: Milliseconds {
        Milliseconds(
            UInt64(requestMinutes > 0 ? requestMinutes : Self.defaultRequestMinutes) * 60_000
        )
    }

    var backingTime: Milliseconds {
        .days(UInt32(backingDays > 0 ? backingDays : Self.defaultBackingDays))
    }
}

/// Changes the ``LedgerSettings``; a field that is nil keeps its value, and an empty one removes it.
public struct SetSettings: Equatable, Sendable {
    public var timeZone: String?
    public var currency: String?
    public var requestMinutes: Int32?
    public var backingDays: Int32?
    public var shopName: String?
    public var logo: Logo?
    public var imageHosts: String?
    public var dailyCounts: Int32?

    public init(
        timeZone: String? = nil,
        currency: String? = nil,
        requestMinutes: Int32? = nil,
        backingDays: Int32? = nil,
        shopName: String? = nil,
        logo: Logo? = nil,
        imageHosts: String? = nil,
        dailyCounts: Int32? = nil
    ) {
        self.timeZone = timeZone
        self.currency = currency
        self.requestMinutes = requestMinutes
        self.backingDays = backingDays
        self.shopName = shopName
        self.logo = logo
        self.imageHosts = imageHosts
        self.dailyCounts = dailyCounts
    }
}

extension LedgerSettings: HasNumberedFields {
    static let numbered: [NumberedField<Self>] = [
        .init(1, \.timeZone, default: ""), .init(2, \.currency, default: ""),
        .init(3, \.requestMinutes, default: 0), .init(4, \.backingDays, default: 0),
        .init(5, \.shopName, default: ""), .init(6, \.logo, default: Logo()),
        .init(7, \.imageHosts, default: ""), .init(8, \.dailyCounts, default: 0),
    ]
}

extension SetSettings: LedgerCommand {
    static var journalKind: JournalRow.Kind { .setSettings }
    static var scope: CommandScope { .alone }

    package var command: Command { .setSettings(self) }
    var featureVersion: FeatureVersion { .fourthRelease }
    var reach: Set<CommandReach>? { nil }
    var namedDocuments: [Document.Name] { [] }
    var journalNote: JournalNote { JournalNote() }

    func validate(_ validation: inout Validation) {
        validation.require(
            self != SetSettings(),
            "time_zone",
            "is required unless another setting is given"
        )
        validation.check(timeZone: timeZone ?? "")
        if let currency, !currency.isEmpty { validation.check(costCurrency: currency) }
        let days = LedgerSettings.waitingDaysMax
        validation.require(
            (0...days * 1_440).contains(requestMinutes ?? 0),
            "request_minutes",
            "must be 1 to \(days * 1_440), or 0 for the default"
        )
        validation.require(
            (0...days).contains(backingDays ?? 0),
            "backing_days",
            "must be 1 to \(days), or 0 for the default"
        )
        let counts = LedgerSettings.dailyCountsRange
        validation.require(
            dailyCounts.map { $0 == 0 || counts.contains($0) } ?? true,
            "daily_counts",
            "must be \(counts.lowerBound) to \(counts.upperBound), or 0 for the default"
        )
        validation.check(shopName: shopName ?? "")
        validation.check(logo: logo ?? Logo())
        validation.check(imageHosts: imageHosts ?? "")
    }

    static let numbered: [NumberedField<Self>] = [
        .init(1, \.timeZone), .init(2, \.currency), .init(3, \.requestMinutes),
        .init(4, \.backingDays), .init(5, \.shopName), .init(6, \.logo), .init(7, \.imageHosts),
        .init(8, \.dailyCounts),
    ]

    func write(to bytes: inout [UInt8]) {}

    init(_ cursor: inout ByteCursor, _ bytes: RawSpan, options: Bool) throws(LedgerCodecError) {}
}

extension StoreRecordKey {
    package static let settings = Self(kind: .settings, place: 0, sequence: 0, line: 0)
}

extension LedgerRows {
    package mutating func settings() throws(Failure) -> LedgerSettings {
        guard case .settings(let found)? = try storeRecord(.settings) else {
            return LedgerSettings()
        }
        return found
    }
}

extension LedgerRules {
    static func setSettings<State: LedgerRows>(
        _ command: SetSettings,
        _ state: inout State,
        _ changes: inout LedgerChanges
    ) throws(State.Failure) -> Outcome {
        var settings = try state.settings()
        if let currency = command.currency, !currency.isEmpty, let totals = try state.costTotals(),
            totals.currency != currency
        {
            guard totals == CostTotals(currency: totals.currency), try !hasOpenPurchases(&state),
                try !state.knowsAnyCost()
            else {
                let cause =
                    "must be \(totals.currency), because costs or open purchase orders are in it and would change their meaning"
                return .refused(.malformed("currency", cause))
            }
            state.setStoreRecord(.cost(.totals(CostTotals(currency: currency))), key: .costTotals)
        }
        settings.timeZone = command.timeZone ?? settings.timeZone
        settings.currency = command.currency ?? settings.currency
        settings.requestMinutes = command.requestMinutes ?? settings.requestMinutes
        settings.backingDays = command.backingDays ?? settings.backingDays
        settings.shopName = command.shopName ?? settings.shopName
        settings.logo = command.logo ?? settings.logo
        settings.imageHosts = command.imageHosts ?? settings.imageHosts
        settings.dailyCounts = command.dailyCounts ?? settings.dailyCounts
        state.setStoreRecord(.settings(settings), key: .settings)
        changes.hasSettings = true
        return .done
    }

    private static func hasOpenPurchases<State: LedgerRows>(
        _ state: inout State
    ) throws(State.Failure) -> Bool {
        for number in try state.openDocuments().purchaseOrders.sorted()
        where try state.purchaseOrder(PurchaseOrderID(number: number))?.isOpen == true {
            return true
        }
        return false
    }
}
