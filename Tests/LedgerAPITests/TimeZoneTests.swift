import Ledger
import LedgerAPI
import Testing

@Suite struct TimeZoneTests {
    private static func location(in zone: String) -> Command {
        var edit = UpsertLocation(id: Samples.store, name: "Shop")
        edit.timeZone = zone
        return .upsertLocation(edit)
    }

    @Test(arguments: [
        (location(in: "America/Sao_Paolo"), "time_zone"),
        (.setSettings(SetSettings(timeZone: "Europe/Lisboa")), "time_zone"),
        (
            .batch(Batch(commands: [location(in: "UTC"), location(in: "Asia/Tokio")])),
            "commands[1].time_zone"
        ),
    ])
    func `a misspelled zone is refused when its message is read`(command: Command, field: String) {
        let message = Samples.request(command).methodBytes
        let problem = #expect(throws: Problem.self) {
            try CommandMethod(command).request(from: message.span.bytes)
        }
        #expect(problem?.violations.map(\.field) == [field])
    }

    @Test(
        arguments: [
            ("America/Sao_Paulo", "America/Sao_Paulo"), ("America/Sao_Paolo", nil), ("UTC", nil),
            ("Etc/UTC", nil), ("GMT", nil), ("", nil),
        ] as [(String, String?)]
    )
    func `only a real zone other than UTC is a creator's default`(name: String, used: String?) {
        #expect(TimeZones.usableDefault(name) == used)
    }
}
