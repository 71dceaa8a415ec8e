import Bytes

/// Turns a hold into a confirmed reservation, which doesn't expire.
public struct Confirm: Equatable, Sendable {
    public var reservation: ReservationID
    /// The reference of the order that the stock is reserved for.
    public var order: Reference?
    /// The order's recipient; if this is set and `order` is nil, the ledger generates an order number.
    public var recipient: Recipient?
    public init(reservation: ReservationID, order: Reference? = nil, recipient: Recipient? = nil) {
        self.reservation = reservation
        self.order = order
        self.recipient = recipient
    }
}

extension Confirm: LedgerCommand {
    static var journalKind: JournalRow.Kind { .confirm }
    static var scope: CommandScope { .batchable }
    package var command: Command { .confirm(self) }
    var featureVersion: FeatureVersion { recipient == nil ? .first : .shops }
    var reach: Set<CommandReach>? { [.reservation(reservation)] }
    var namedDocuments: [Document.Name] { [.reservation(reservation)] }
    var journalNote: JournalNote { JournalNote(document: order) }
    var hasOptions: Bool { recipient != nil }

    static func allows(_ move: Movement) -> Bool {
        move.isOfPromises && move.onHand == 0 && move.promised > 0
    }

    func validate(_ validation: inout Validation) {
        guard let recipient else { return }
        for (text, field) in [
            (recipient.name, "recipient.name"), (recipient.contact, "recipient.contact"),
        ] {
            validation.require(text.utf8.contains { $0 != 0x20 }, field, "must not be empty")
            validation.check(name: text, field)
        }
        validation.check(name: recipient.address, "recipient.address")
    }

    func write(to bytes: inout [UInt8]) {
        bytes.append(identifier: reservation)
        bytes.append(identifierIfAny: order)
        if let recipient { bytes.append(recipient: recipient) }
    }

    init(_ cursor: inout ByteCursor, _ bytes: RawSpan, options: Bool) throws(LedgerCodecError) {
        reservation = try cursor.identifier(bytes)
        order = try cursor.identifierIfAny(bytes)
        recipient = options ? try cursor.recipient(bytes) : nil
    }
}
