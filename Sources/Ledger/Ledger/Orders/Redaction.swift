extension Reservation {
    /// The reservation without its recipient's text.
    package var redacted: Reservation {
        var order = self
        order.recipient = recipient?.redacted
        return order
    }
}

extension Document {
    /// The document without any recipient's text.
    package var redacted: Document {
        if case .reservation(let order) = self { .reservation(order.redacted) } else { self }
    }
}

extension Outcome {
    /// The orders in the outcome that have a recipient, whether it is redacted or not.
    package var ordersWithRecipient: [Reservation] {
        switch self {
        case .reservation(let order) where order.recipient != nil: [order]
        case .batch(let outcomes): outcomes.flatMap(\.ordersWithRecipient)
        default: []
        }
    }

    /// The outcome without any recipient's text.
    package var redacted: Outcome { replacingRecipients { $0.recipient?.redacted } }

    /// Returns the outcome with the recipient of each order that has one replaced by the result of `recipient`.
    package func replacingRecipients<Failure>(
        _ recipient: (Reservation) throws(Failure) -> Recipient?
    ) throws(Failure) -> Outcome {
        switch self {
        case .reservation(var order) where order.recipient != nil:
            order.recipient = try recipient(order)
            return .reservation(order)
        case .batch(var outcomes):
            for index in outcomes.indices {
                outcomes[index] = try outcomes[index].replacingRecipients(recipient)
            }
            return .batch(outcomes)
        default: return self
        }
    }
}

extension JournalRow {
    /// The orders in the row that have a recipient, whether it is redacted or not.
    package var ordersWithRecipient: [Reservation] { outcome?.ordersWithRecipient ?? [] }

    /// The row without any recipient's text.
    package var redacted: JournalRow { replacingRecipients { $0.recipient?.redacted } }

    /// Returns the row with the recipient of each order that has one replaced by the result of `recipient`.
    package func replacingRecipients<Failure>(
        _ recipient: (Reservation) throws(Failure) -> Recipient?
    ) throws(Failure) -> JournalRow {
        guard kind.mayHaveRecipient, let new = try outcome?.replacingRecipients(recipient) else {
            return self
        }
        var row = self
        switch cause {
        case .request(let id, let digest, let actor, outcome: _):
            row.cause = .request(id, digest: digest, actor: actor, outcome: new)
        case .part(of: let id, let index, let actor, outcome: _):
            row.cause = .part(of: id, index: index, actor: actor, outcome: new)
        case .fact(let trace, let actor, outcome: _):
            row.cause = .fact(trace, actor: actor, outcome: new)
        // Only holds expire or are released by a fact, and a hold has no recipient.
        case .expiry, .cure: break
        }
        return row
    }
}

extension JournalRow.Kind {
    /// Whether a row of this kind can contain a confirmed order.
    var mayHaveRecipient: Bool {
        switch self {
        case .confirm, .fulfill, .release, .markPaid, .returnGoods, .reopen, .batch, .bookPaidOrder,
            .moveOrder, .decideOrder, .reportMissing, .refundOrder, .waiveBalance, .takeBackPayment,
            .reviseOrder:
            true
        default: false
        }
    }
}

extension Command {
    /// The command without its recipients' text, or nil if it has no recipient.
    private var redacted: Command? {
        switch self {
        case .confirm(var command) where command.recipient != nil:
            command.recipient = command.recipient?.redacted
            return .confirm(command)
        case .bookPaidOrder(var command) where command.recipient != nil:
            command.recipient = command.recipient?.redacted
            return .bookPaidOrder(command)
        case .batch(let batch) where batch.commands.contains { $0.redacted != nil }:
            return .batch(Batch(commands: batch.commands.map { $0.redacted ?? $0 }))
        default: return nil
        }
    }

    /// Returns the digest that the journal stores for the command, given the `digest` of all its bytes.
    ///
    /// A full hash would confirm a guess of an erased recipient, so only eight bits depend on the recipient. They
    /// still detect 255 of 256 request ids that are reused with another recipient. What the receiving node adds
    /// about local time is left out.
    func storedDigest(_ digest: UInt64) -> UInt64 {
        let (sent, digest) =
            usesLocalTime ? (withoutLocalTime, withoutLocalTime.payloadDigest()) : (self, digest)
        guard let redacted = sent.redacted else { return digest }
        return redacted.payloadDigest() ^ (digest & 0xFF)
    }
}
