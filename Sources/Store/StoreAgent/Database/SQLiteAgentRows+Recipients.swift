import AgentCore
import Ledger
import SQLiteSupport

/// Stores the mirrored orders without their recipients' text, which is in the ``RecipientTable``.
extension SQLiteAgentRows {
    /// The kinds of record that hold orders; an order that is in both has one recipient.
    private static let kinds: [AgentKey.Kind] = [.reservation, .nextReservation]

    func joiningRecipient(_ record: AgentRecord) throws(DatabaseError) -> AgentRecord {
        guard case .reservation(var order) = record, order.recipient?.isRedacted == true,
            let recipient = try recipients.recipient(of: order.id.text)
        else { return record }
        order.recipient = recipient
        return .reservation(order)
    }

    func settingRecipientAside(_ record: AgentRecord) throws(DatabaseError) -> AgentRecord {
        guard case .reservation(let order) = record else { return record }
        try recipients.set(order.recipient, of: order.id.text)
        return .reservation(order.redacted)
    }

    func eraseRecipients(deletedBy writes: AgentWrites) throws(DatabaseError) {
        let kinds = Self.kinds.map(\.rawValue)
        if !writes.cleared.isDisjoint(with: Self.kinds) {
            try recipients.eraseUnused(byKinds: kinds, only: nil)
        }
        for (key, record) in writes.records where record == nil && Self.kinds.contains(key.kind) {
            try recipients.eraseUnused(byKinds: kinds, only: key.name)
        }
        try recipients.compactIfWorthwhile()
    }

    /// Stores every order again, which moves a recipient that is within its record into the table.
    func rewriteOrders() throws(DatabaseError) {
        for kind in Self.kinds {
            var last: String?
            while let entry = try records(kind, after: last, limit: 1).first {
                try put(entry.record, AgentKey(kind, entry.name))
                last = entry.name
            }
        }
    }
}
