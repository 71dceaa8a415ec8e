import CSVText
import Foundation
import TestSupport
import Testing

@testable import ImportExport
@testable import Tabular

@Suite struct `Text that looks like a formula` {
    private static let texts = [
        "=1+1", "+351 912 345 678", "-5 °C", "@home", "'=1", "''-", "'", "'90s", "Tea", "", "\tTea",
        "12",
    ]

    private static func path(_ ending: String) -> String {
        FileManager.default.temporaryDirectory.appending(path: "estoque-\(UUID()).\(ending)").path
    }

    private static func rows(_ path: String) throws -> [TableRow] {
        var reader = try TableFile(path).input.reader(separator: UInt8(ascii: ","))
        var rows: [TableRow] = []
        var row = TableRow()
        while try reader.next(&row) { rows.append(row) }
        return rows
    }

    @Test(arguments: ["csv", "xlsx"])
    func `text that looks like a formula survives an export and an import unchanged`(
        ending: String
    ) throws {
        let path = Self.path(ending)
        defer { try? FileManager.default.removeItem(atPath: path) }
        var file = try RecordFile(path, numberColumns: ExportRows.numbers)
        try file.write(["title", "counted"])
        for text in Self.texts { try file.write([text, "-5"]) }
        try file.close()
        let rows = try Self.rows(path).dropFirst()
        #expect(rows.map { $0[0] } == Self.texts)
        #expect(rows.map { $0.trimmed(1) } == Self.texts.map { _ in "-5" })
    }

    @Test func `a CSV export escapes text that a spreadsheet would evaluate as a formula`() throws {
        let path = Self.path("csv")
        defer { try? FileManager.default.removeItem(atPath: path) }
        var file = try RecordFile(path, numberColumns: ExportRows.numbers)
        try file.write(["title", "counted"])
        for text in Self.texts { try file.write([text, "-5"]) }
        try file.close()
        let cells = try Self.rows(path).dropFirst().map { $0.fields[0] }
        #expect(cells.contains("'=1+1"))
        #expect(cells.allSatisfy { !["=", "+", "-", "@", "\t"].contains($0.prefix(1)) })
        // Other text stays unchanged.
        #expect(cells.contains("'90s") && cells.contains("Tea"))
    }

    @Test(arguments: [
        ("=1+1", "'=1+1"), ("'=1+1", "'=1+1"), ("-5", "-5"), ("+1.234,50", "+1.234,50"),
        ("-", "'-"), ("- 20 %", "'- 20 %"), ("Tea", "Tea"), ("", ""),
    ])
    func `the file of refused rows escapes formulas, but leaves signed numbers unchanged`(
        cell: String,
        written: String
    ) {
        #expect(FormulaGuard.sameCell(cell) == written)
    }
}
