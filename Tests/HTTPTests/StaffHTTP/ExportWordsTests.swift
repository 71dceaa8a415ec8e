import Ledger
import LedgerAPI
import Testing

@testable import StaffHTTP

@Suite struct `The words in exports for people` {
    @Test func `every kind of journal entry and of conflict has a Portuguese name`() {
        let words = JournalRow.Kind.allCases.map(\.word) + Conflict.Kind.allCases.map(\.word)
        let missing = words.filter {
            ExportWords.text(of: $0, in: .portuguese) == ExportWords.text(of: $0, in: .english)
        }
        #expect(missing.isEmpty)
    }
}
