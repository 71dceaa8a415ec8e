import AgentCore
import Ledger
import SQLiteSupport

/// Stores the mirrored orders without their recipients' text, which is in the ``RecipientTable``.
extension SQLiteAgentRows {
    /// The kinds of record that hold orders; an order that is in both has one recipient.
    private static let kinds: [AgentKey.Kind] = [.reservation, .nextReservation]

    func joiningRecipient(_ record: AgentRecord) throws(DatabaseError) -> AgentRecord {
        guard case .reservation(var order) = record, order.recipient?.isRedacted == true,
            recipients.exists, let recipient = try recipients.recipient(of: order.id.text)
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

    /// Moves the recipients that an earlier release stored within the orders' records to their own table.
    func moveRecipients() throws(DatabaseError) {
        let statement = try connection.prepare("SELECT name, value FROM record WHERE kind = ?")
        var found: [(AgentRecord, AgentKey)] = []
        for kind in Self.kinds {
            statement.bind(1, Int64(kind.rawValue))
            while try statement.step() {
                guard case .reservation(let order) = try Self.record(kind, statement.bytes(1)),
                    order.recipient?.isRedacted == false
                else { continue }
                found.append((.reservation(order), AgentKey(kind, statement.text(0))))
            }
            statement.reset()
        }
        // The free space of an earlier release's file may hold closed orders, even if no order is open.
        guard !recipients.exists || !found.isEmpty else { return }
        try recipients.creating { () throws(DatabaseError) in
            for (record, key) in found { try put(record, key) }
            try recipients.markUnclean()
        }
    }

    /// Leaves the recipients of an earlier release's file nowhere but in their own table.
    func eraseOldRecipients() throws(DatabaseError) {
        try moveRecipients()
        try recipients.vacuumIfUnclean()
        try recipients.countErased()
    }
}
