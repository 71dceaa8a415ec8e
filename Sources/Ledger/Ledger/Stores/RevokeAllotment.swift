/// Takes back the allotments of an unreachable agent.
///
/// Only an admin may do this, because the agent may already have sold the units.
/// If `epoch` is the current epoch, that epoch ends. In either case, the units of the listed items that were allotted
/// in ended epochs become available.
public struct RevokeAllotment: Equatable, Sendable {
    public var location: LocationID
    /// The last epoch whose allotments are revoked.
    public var epoch: UInt32
    /// The items whose allotted units become available; the list may be empty.
    public var skus: [SKU]
    /// The reason code for the journal.
    public var reason: Reference?
    public init(location: LocationID, epoch: UInt32, skus: [SKU], reason: Reference?) {
        self.location = location
        self.epoch = epoch
        self.skus = skus
        self.reason = reason
    }
}

extension RevokeAllotment: LedgerCommand {
    static var journalKind: JournalRow.Kind { .revokeAllotment }
    static var scope: CommandScope { .store }
    package var command: Command { .revokeAllotment(self) }
    var reach: Set<CommandReach>? { nil }
    var namedDocuments: [Document.Name] { [] }
    var journalNote: JournalNote { JournalNote(reason: reason, document: Reference(to: location)) }

    static func allows(_ move: Movement) -> Bool { move.isOfAllotments && move.allotted < 0 }

    func validate(_ validation: inout Validation) {
        validation.fits(skus, "skus")
        validation.require(Set(skus).count == skus.count, "skus", "must not be repeated")
    }
}
