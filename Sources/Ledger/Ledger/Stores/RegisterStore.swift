/// Registers a store's agent, renews its registration, or lets a new agent take over the store.
public struct RegisterStore: Equatable, Sendable {
    public var location: LocationID
    /// The unique id that was generated when the agent's database was created.
    public var instance: Reference
    /// Whether an operator allows this agent to replace a different agent that is registered for the store.
    public var takeover: Bool
    /// The new settings, or nil to keep the current ones (the defaults for a new store).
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
}
