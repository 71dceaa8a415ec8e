import Foundation
import SecureWire
import TestSupport
import Testing

@testable import Server

@Suite struct `Logging state changes and warnings` {
    @Test func `an agent logs each state change once, and each cause once within a state`() {
        var filter = AgentStateLogger.ChangeFilter()
        let seen: [(String, String?)] = [
            ("CONNECTED", nil), ("CONNECTED", nil), ("CUT_OFF", nil), ("CUT_OFF", "n1"),
            ("CUT_OFF", "n2"), ("CUT_OFF", "n1"), ("CONNECTED", nil), ("CUT_OFF", "n1"),
        ]
        let lines = seen.map { filter.note($0, cause: $1) }
        #expect(lines == [true, false, true, true, true, false, true, true])
    }

    @Test func `an agent logs at most eight distinct causes for one state`() {
        var filter = AgentStateLogger.ChangeFilter()
        #expect((0..<100).count { filter.note("CUT_OFF", cause: "\($0)") } == 8)
    }

    @Test(arguments: [
        (-14.5, nil), (-13.5, "expire in 13 days"), (-1.5, "expire in a day"),
        (-0.5, "expire within a day"),
        (0.5, "expired on"), (-400, "are not valid before"),
    ])
    func `certificate warnings begin 14 days before expiry, and cover invalid certificates`(
        daysFromEnd: Double,
        words: String?
    ) throws {
        let directory = try TemporaryDirectory()
        try CertificateAuthority.make(named: "ca", in: directory.path("ca"), days: 60)
        try CertificateAuthority(in: directory.path("ca"))
            .issue(to: .client("till", hosts: []), in: directory.path("till"), days: 30)
        let wire = try SecureWire(folder: CertificateFolder(path: directory.path("till")))
        let warning = CertificateReloader.warning(
            of: wire,
            at: wire.validUntil + daysFromEnd * 86_400
        )
        #expect(words.map { warning?.contains($0) == true } ?? (warning == nil))
    }
}
