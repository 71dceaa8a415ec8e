import Ledger
import LedgerDatabase
import SQLiteSupport

/// Checks the tables of recipients, unpaid orders and unsettled orders, which the digest doesn't cover.
extension VerifyWalk {
    func checkOrderTables(_ check: inout LedgerCheck) throws(DatabaseError) {
        beginPhase()
        let unpaid = try connection.prepare("SELECT reservation, pay_by FROM unpaid_order")
        while try unpaid.step() {
            try step("orders", of: 0)
            check.visit(
                unpaid: ReservationID(unchecked: unpaid.text(0)),
                payBy: LogTime(microseconds: unpaid.unsigned(1))
            )
        }
        let unsettled = try connection.prepare("SELECT key, is_due, is_owed FROM unsettled_order")
        while try unsettled.step() {
            try step("orders", of: 0)
            check.visit(
                unsettled: unsettled.unsigned(0),
                isDue: unsettled.integer(1) != 0,
                isOwed: unsettled.integer(2) != 0
            )
        }
        try checkSlots(&check)
    }

    /// Checks that each slot either belongs to one order that is not erased, or is free and holds only zeros.
    private func checkSlots(_ check: inout LedgerCheck) throws(DatabaseError) {
        let slots = try connection.prepare(
            """
            SELECT slot, 1, body = zeroblob(length(body)) FROM recipient_text
            UNION ALL SELECT slot, -1, 0 FROM recipient WHERE slot IS NOT NULL AND NOT is_erased
            UNION ALL SELECT slot, -1, 1 FROM recipient_free
            """
        )
        var balance: UInt64 = 0
        while try slots.step() {
            try step("orders", of: 0)
            balance &+= slots.unsigned(1) &* BalanceHash.of(slots.unsigned(0), slots.unsigned(2))
        }
        guard balance != 0 else { return }
        check.fault(10, "a recipient's text is missing, or remains although no order has it")
    }
}
