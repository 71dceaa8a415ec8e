import Foundation
import Ledger
import TestSupport
import Testing

@testable import ImportExport
@testable import ProcessSupport
@testable import Tabular

@Suite struct `Workbooks` {
    /// Assembles a workbook from XML parts, as other programs write them, and runs `body` with its path.
    private static func workbook(
        sheet: String,
        shared: String = "",
        styles: String = "",
        _ body: (String) async throws -> Void
    ) async throws {
        let relation =
            "xmlns:r=\"http://schemas.openxmlformats.org/officeDocument/2006/relationships\""
        let parts = [
            "xl/workbook.xml":
                "<workbook \(relation)><sheets><sheet name=\"Capa\" state=\"hidden\" r:id=\"a\"/>"
                + "<sheet name=\"Preços &amp; mais\" r:id=\"b\"/></sheets></workbook>",
            "xl/_rels/workbook.xml.rels":
                "<Relationships><Relationship Id=\"a\" Target=\"worksheets/cover.xml\"/>"
                + "<Relationship Id=\"b\" Target=\"/xl/worksheets/prices.xml\"/></Relationships>",
            "xl/worksheets/cover.xml": "<worksheet><sheetData/></worksheet>",
            "xl/worksheets/prices.xml":
                "<x:worksheet><x:sheetData>\(sheet)</x:sheetData></x:worksheet>",
            "xl/sharedStrings.xml": "<sst>\(shared)</sst>",
            "xl/styles.xml": "<styleSheet>\(styles)</styleSheet>",
        ]
        try await withFile { path in
            let archive = try ZipWriter(path)
            for (name, text) in parts.sorted(by: { $0.key < $1.key }) {
                try archive.begin(name)
                try archive.write(Array(text.utf8))
            }
            try archive.close()
            try await body(path)
        }
    }

    private static func withFile(_ body: (String) async throws -> Void) async throws {
        let path = FileManager.default.temporaryDirectory
            .appending(path: "estoque-\(UUID().uuidString).xlsx").path
        defer { try? FileManager.default.removeItem(atPath: path) }
        try await body(path)
    }

    private static func rows(_ path: String, sheet: String? = nil) throws -> [[String]] {
        let file = try TableFile(path, sheet: sheet)
        var reader = try file.input.reader(separator: UInt8(ascii: ","))
        var row = TableRow()
        var rows: [[String]] = []
        while try reader.next(&row) { rows.append(["\(row.line)"] + row.fields) }
        return rows
    }

    @Test func `workbook cells are read according to their types and number formats`() async throws
    {
        let sheet = """
            <x:row r="2"><x:c r="A2" t="s"><x:v>0</x:v></x:c><x:c r="C2" t="s"><x:v>1</x:v></x:c></x:row>
            <x:row r="4" hidden="1"><x:c r="A4"><x:v>7.891234567895E12</x:v></x:c>
            <x:c r="B4" s="1"><x:v>46374</x:v></x:c><x:c r="C4"><x:v>12.899999999999999</x:v></x:c>
            <x:c r="D4" s="2"><x:v>42</x:v></x:c><x:c r="E4" t="inlineStr"><x:is><x:t>=A1&lt;2</x:t></x:is>
            </x:c><x:c r="F4" t="b"><x:f>1=1</x:f><x:v>1</x:v></x:c><x:c r="G4" s="3"/></x:row>
            """
        let shared = """
            <si><t>sku</t></si><si><r><t xml:space="preserve">Preço </t></r><r><t>"novo"</t></r>
            <rPh><t>x</t></rPh></si>
            """
        let styles = """
            <numFmts><numFmt numFmtId="164" formatCode="[$-416]dd/mm/yyyy"/>
            <numFmt numFmtId="165" formatCode="00000"/></numFmts><cellStyleXfs><xf numFmtId="14"/>
            </cellStyleXfs><cellXfs><xf numFmtId="0"/><xf numFmtId="164"/><xf numFmtId="165"/></cellXfs>
            """
        try await Self.workbook(sheet: sheet, shared: shared, styles: styles) { path in
            #expect(
                try Self.rows(path) == [
                    ["2", "sku", "", "Preço \"novo\""],
                    ["4", "7891234567895", "2026-12-18", "12.9", "00042", "=A1<2", "TRUE"],
                ]
            )
            #expect(try Self.rows(path, sheet: "capa").isEmpty)
            let cover = #expect(throws: FileError.self) {
                try FileAnalysis<ItemRows>(of: try TableFile(path, sheet: "capa").input)
            }
            #expect(cover?.description.contains("sheet Capa of 2, use --sheet NAME") == true)
            let notes = try TableFile(path).input.notes
            #expect(notes.count == 2)
            let error = #expect(throws: ByteSourceError.self) {
                try TableFile(path, sheet: "Janeiro")
            }
            #expect(error?.description.contains("Preços & mais") == true)
        }
    }

    @Test func `an exported workbook is read back unchanged`() async throws {
        try await Self.withFile { path in
            var file = try RecordFile(path, numberColumns: ExportRows.numbers)
            let records = [
                ["sku", "title", "price"], ["007", "=1+1", "12.90"],
                ["7891234567895", "\"A\" & <b>,\n 🫖 ", ""], ["1E+10", " ", "0.05"],
            ]
            for record in records { try file.write(record) }
            try file.close()
            #expect(
                try Self.rows(path) == [
                    ["1", "sku", "title", "price"], ["2", "007", "=1+1", "12.9"],
                    ["3", "7891234567895", "\"A\" & <b>,\n 🫖 "], ["4", "1E+10", " ", "0.05"],
                ]
            )
        }
    }

    @Test func `a workbook row may omit its trailing empty cells`() async throws {
        try await Self.withFile { path in
            var file = try RecordFile(path, numberColumns: ExportRows.numbers)
            try file.write(["sku", "title", "price", "currency", "attribute:size"])
            try file.write(["a", "Cup", "1.50", "EUR", "big"])
            try file.write(["b", "Jug", "", "", ""])
            try file.close()
            let cluster = FakeCluster()
            let sheet = try await AnalyzedFile<ItemRows>(try TableFile(path).input, at: cluster)
            #expect(try await runImport(sheet, into: cluster).summaries == ["2 ok", "3 ok"])
            #expect(cluster.item("b")?.title == "Jug")
        }
    }

    @Test(arguments: 0..<80)
    func `a damaged workbook is refused with a reason, or read correctly`(seed: UInt64) async throws
    {
        var random = SplitMix(seed: seed)
        try await Self.withFile { path in
            var file = try RecordFile(path, numberColumns: ExportRows.numbers)
            for index in 0..<20 { try file.write(["sku-\(index)", "title \(index)", "\(index)"]) }
            try file.close()
            let sound = try Self.rows(path)
            var bytes = try Data(contentsOf: URL(fileURLWithPath: path))
            if seed % 4 == 0 {
                bytes = bytes.prefix(Int.random(in: 4..<bytes.count, using: &random))
            } else {
                for _ in 0..<3 {
                    bytes[Int.random(in: 4..<bytes.count, using: &random)] =
                        UInt8.random(in: .min ... .max, using: &random)
                }
            }
            try bytes.write(to: URL(fileURLWithPath: path))
            do {
                let rows = try Self.rows(path)
                #expect(rows == sound)
            } catch let error as ByteSourceError {
                #expect(!error.description.isEmpty)
            }
        }
    }
}
