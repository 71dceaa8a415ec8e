import Ledger
import LedgerDatabase
import SQLiteSupport
import Testing

@Suite struct SettingsTableTests {
    @Test func `the settings survive a restart, and count in the digest`() throws {
        var shop = try OrderShop()
        #expect(try shop.reader.settings() == LedgerSettings())
        try shop.send(.setSettings(SetSettings(timeZone: "Asia/Tokyo")))
        try shop.twin.settle()
        try shop.twin.crash()
        try shop.send(.setSettings(SetSettings(currency: "JPY")))
        try shop.twin.settle()
        #expect(
            try shop.reader.settings() == LedgerSettings(timeZone: "Asia/Tokyo", currency: "JPY")
        )
        try shop.verify()
    }
}
