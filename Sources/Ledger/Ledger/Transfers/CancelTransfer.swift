/// Cancels a transfer, and returns any goods in transit to the source location.
public struct CancelTransfer: Equatable, Sendable {
    public var transfer: TransferID
    /// The reason code for the journal.
    public var reason: Reference?
    public init(transfer: TransferID, reason: Reference? = nil) {
        self.transfer = transfer
        self.reason = reason
    }
}

extension CancelTransfer: LedgerCommand {
    static var journalKind: JournalRow.Kind { .cancelTransfer }
    static var scope: CommandScope { .batchable }
    package var command: Command { .cancelTransfer(self) }
    var reach: Set<CommandReach>? { [.origin(transfer)] }
    var namedDocuments: [Document.Name] { [.transfer(transfer)] }
    var journalNote: JournalNote { JournalNote(reason: reason) }

    static func allows(_ move: Movement) -> Bool {
        move.promised == 0 && move.unavailable == 0 && move.onHand >= 0 && move.incoming <= 0
    }

    func validate(_ validation: inout Validation) {}
}
