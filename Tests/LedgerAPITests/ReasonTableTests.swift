import Foundation
import Ledger
import LedgerAPI
import Testing

@Suite struct `The table of reasons` {
    private func text(_ path: String) throws -> String {
        let tests = URL(filePath: #filePath).deletingLastPathComponent()
        return try String(contentsOf: tests.appending(path: "../../\(path)"), encoding: .utf8)
    }

    @Test(arguments: Refusal.Reason.allCases)
    func `the reason table has a row for each refusal`(reason: Refusal.Reason) {
        #expect(Reason.all.contains(Reason(reason)), "add it to ReasonTable.swift")
    }

    @Test func `the list of all reasons includes every row of the reason table`() throws {
        let rows = try text("Sources/API/LedgerAPI/Errors/ReasonTable.swift").matches(
            of: /\("([A-Z_]+)",/
        )
        #expect(Set(rows.map { String($0.1) }) == Set(Reason.all.map(\.rawValue)))
    }

    @Test func `the manual's page of errors lists every reason with its status and title`() throws {
        let lines = try text("docs/errors.md").split(separator: "\n")
        for reason in Reason.all {
            let parts = ["`\(reason)`", "\(reason.status)", reason.title]
            let isThere = lines.contains { line in parts.allSatisfy { line.contains($0) } }
            #expect(isThere, "\(reason): run Sources/API/LedgerAPI/Errors/generate")
        }
    }
}
