import Bytes

/// Makes a store's agent known, renews what is known of it, or lets another take over.
public struct RegisterStore: Equatable, Sendable {
    public var location: LocationID
    /// The agent's database, by the name that was minted with it.
    public var instance: Reference
    /// Whether another agent than the one that is known may take over: an operator's word.
    public var takeover: Bool
    /// Nil: as they are, or the usual ones.
    public var settings: StoreSettings?
    public init(
        location: LocationID,
        instance: Reference,
        takeover: Bool = false,
        settings: StoreSettings? = nil
    ) {
        self.location = location
        self.instance = instance
        self.takeover = takeover
        self.settings = settings
    }
}

extension RegisterStore: LedgerCommand {
    static var journalKind: JournalRow.Kind { .registerStore }
    static var scope: CommandScope { .store }
    package var command: Command { .registerStore(self) }
    var featureVersion: FeatureVersion { .first }
    var reach: Set<CommandReach>? {
        // Only an admin may let another agent take a store over.
        takeover ? nil : [.location(location)]
    }
    var namedDocuments: [Document.Name] { [] }
    var journalNote: JournalNote { JournalNote(document: Reference(to: location)) }

    func validate(_ validation: inout Validation) {
        guard let settings else { return }
        validation.require(settings.onlineShare <= 100, "online_share", "must be 0 to 100 percent")
    }

    func write(to bytes: inout [UInt8]) {
        bytes.append(identifier: location)
        bytes.append(identifier: instance)
        bytes.append(bool: takeover)
        bytes.append(bool: settings != nil)
        if let settings { bytes.append(settings: settings) }
    }

    init(_ cursor: inout ByteCursor, _ bytes: RawSpan, options: Bool) throws(LedgerCodecError) {
        location = try cursor.identifier(bytes)
        instance = try cursor.identifier(bytes)
        takeover = try cursor.bool(bytes)
        settings = try cursor.bool(bytes) ? try cursor.settings(bytes) : nil
    }
}
