/// The settings that hold for the whole chain; a setting that nobody has made is empty.
public struct LedgerSettings: Equatable, Sendable {
    /// The IANA name of the time zone of new locations, and of those that have none.
    public var timeZone: String
    /// The ISO 4217 code of prices and costs that are imported or typed without a currency.
    public var currency: String

    public init(timeZone: String = "", currency: String = "") {
        self.timeZone = timeZone
        self.currency = currency
    }
}

/// Changes the ``LedgerSettings``; a field that is nil keeps its value, and an empty one removes it.
public struct SetSettings: Equatable, Sendable {
    public var timeZone: String?
    public var currency: String?

    public init(timeZone: String? = nil, currency: String? = nil) {
        self.timeZone = timeZone
        self.currency = currency
    }
}

extension LedgerSettings: HasNumberedFields {
    static let numbered: [NumberedField<Self>] = [
        .init(1, \.timeZone, default: ""), .init(2, \.currency, default: ""),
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
            "is required unless currency is given"
        )
        validation.check(timeZone: timeZone ?? "")
        if let currency, !currency.isEmpty { validation.check(costCurrency: currency) }
    }

    static let numbered: [NumberedField<Self>] = [.init(1, \.timeZone), .init(2, \.currency)]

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
        _ state: inout State
    ) throws(State.Failure) -> Outcome {
        var settings = try state.settings()
        settings.timeZone = command.timeZone ?? settings.timeZone
        settings.currency = command.currency ?? settings.currency
        state.setStoreRecord(.settings(settings), key: .settings)
        return .done
    }
}
