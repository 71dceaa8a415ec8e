import Testing

@testable import Ledger

@Suite struct CommandVersionTests {
    @Test func `only a new command or a numbered field needs the newest feature version`() {
        var zoned = UpsertLocation(id: .north, name: "North")
        #expect(zoned.command.featureVersion == .oldestWritten)
        zoned.defaultTimeZone = "Europe/Lisbon"
        let settings = Command.setSettings(SetSettings(timeZone: nil, currency: "EUR"))
        let batch = Command.batch(Batch(commands: [.item(.apple), zoned.command]))
        for command in [zoned.command, settings, batch] {
            #expect(command.featureVersion == .newest)
        }
    }
}
