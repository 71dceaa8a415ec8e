import Ledger
import LedgerAPI

extension JournalRow {
    /// Returns the day in the number of the row's receipt, if a till of this store has printed one.
    ///
    /// A store's agent numbers its receipts `STORE-YYMMDD-COUNTER`, and sums its takings by that day.
    func printedDay(at store: LocationID) -> Day? {
        var payment = refund?.payment
        if case .fact(let trace, actor: _, outcome: _) = cause {
            payment = trace.payment ?? payment
        }
        let prefix = "\(store.text.prefix(32))-"
        guard let number = payment?.receipt.text, number.hasPrefix(prefix) else { return nil }
        let parts = number.dropFirst(prefix.count).split(separator: "-")
        guard parts.count == 2, parts[0].count == 6, case let digits = parts[0],
            let date = CalendarDate(
                "20\(digits.prefix(2))-\(digits.dropFirst(2).prefix(2))-\(digits.suffix(2))"
            )
        else { return nil }
        // A till whose clock has fallen back to 1970 prints 70, which would hide its sales until 2070.
        return date <= CalendarDate(logTime).adding(days: 366) ? Day(date.days) : nil
    }
}
