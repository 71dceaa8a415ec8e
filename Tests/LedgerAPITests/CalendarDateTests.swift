import Foundation
import Ledger
import LedgerAPI
import Testing

@Suite struct CalendarDateTests {
    @Test func `dates agree with Foundation's calendar, and only existing ones are read`() {
        let last = CalendarDate.latest.days
        for days in Array(0..<1_500) + Array(stride(from: last, to: 0, by: -1_009)) {
            let text = CalendarDate(days: days).description
            #expect(
                Date(timeIntervalSince1970: Double(days) * 86_400).ISO8601Format().hasPrefix(
                    text + "T"
                )
            )
            #expect(CalendarDate(text)?.days == days)
        }
        for text in [
            "2027-02-29", "2100-02-29", "2027-13-01", "2027-1-011", "1969-12-31", "+027-01-01",
            "9999-12-32", "", "2027-01-31x", "10000-01-01", "2027/01/31",
        ] {
            #expect(CalendarDate(text) == nil)
        }
        #expect(CalendarDate.latest.description == "9999-12-31")
    }
}
