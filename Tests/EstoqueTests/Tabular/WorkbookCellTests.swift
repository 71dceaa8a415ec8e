import Foundation
import Ledger
import TestSupport
import Testing

@testable import CLIOutput
@testable import ImportExport
@testable import ProcessSupport
@testable import Tabular

@Suite struct `Spreadsheet cells` {
    /// Imports a delivery with the given quantity cells.
    private static func receive(
        _ cells: [String],
        settings: String = "",
        into cluster: FakeCluster
    ) async throws -> ImportResult {
        let rows = [["sku", "location", "receive"]] + cells.map { ["a", "s1", $0] }
        return try await WorkbookFile(rows: rows, settings: settings)
            .imported(as: StockRows.self, into: cluster)
    }

    @Test func `a row with a formula that has no stored result is refused`() async throws {
        let cluster = FakeCluster().stocked()
        let result = try await Self.receive(
            [
                "<c><f>C2*D2</f><v/></c>", "<c><f t=\"shared\" si=\"0\"/></c>",
                "<c><f>2*2</f><v>4</v></c>", "<c t=\"str\"><f>\"\"</f><v></v></c>",
                "<c><f>1-1</f><v>0</v></c>",
            ],
            into: cluster
        )
        #expect(result.summaries == ["2 INVALID_CELL", "3 INVALID_CELL", "4 ok", "5 -", "6 -"])
        #expect(result.message(of: 2)?.hasPrefix("receive '=C2*D2' is a formula") == true)
        #expect(cluster.onHand("a", "s1") == 4)
    }

    @Test(arguments: ["<calcPr fullCalcOnLoad=\"1\"/>", "<calcPr calcOnSave=\"0\"/>"])
    func `the placeholder 0 of an uncalculated workbook is refused`(settings: String) async throws {
        let result = try await Self.receive(
            [
                "<c><f>6.5*1.1</f><v>0</v></c>",
                "<c><f t=\"array\" ref=\"C3:C4\">D3:D4</f><v>0</v></c>",
                "<c><v>0</v></c>", "<c><v>0</v></c>", "<c><f>2*2</f><v>4</v></c>",
            ],
            settings: settings,
            into: FakeCluster().stocked()
        )
        #expect(
            result.summaries == [
                "2 INVALID_CELL", "3 INVALID_CELL", "4 INVALID_CELL", "5 -", "6 ok",
            ]
        )
    }

    @Test func `cell errors and rounded codes refuse a row only in columns that the import reads`()
        async throws
    {
        let error = "<c t=\"e\"><f>X()</f><v>#BUSY!</v></c>"
        let cluster = FakeCluster().stocked()
        let items = WorkbookFile(rows: [
            ["sku", "title", "remark"], ["x", error], [error, "Tea"],
            ["<c><v>1234567890123456</v></c>", "Tea"], ["y", "#1 tea", error],
        ])
        let result = try await items.imported(as: ItemRows.self, into: cluster)
        #expect(result.summaries == ["2 INVALID_CELL", "3 INVALID_CELL", "4 INVALID_CELL", "5 ok"])
        let stock = WorkbookFile(rows: [
            ["sku", "title", "location", "receive"], ["a", error, "s1", "1"],
        ])
        #expect(try await stock.imported(as: StockRows.self, into: cluster).summaries == ["2 ok"])
    }

    @Test func `spreadsheet errors that were saved as CSV text are refused`() async throws {
        let text = "sku,title\n#REF!,Tea\nx,#N/D\ny,#1 tea\n"
        let result = try await runImport(text, as: ItemRows.self, into: FakeCluster())
        #expect(result.summaries == ["2 INVALID_CELL", "3 INVALID_CELL", "4 ok"])
    }

    @Test
    func `escapes, phonetic guides, times and unsorted cells are read as a spreadsheet shows them`()
        throws
    {
        let file = WorkbookFile(
            rows: [
                [
                    "<c t=\"s\"><v>0</v></c>", "_xD83E__xDED6_ _xD83E_ _x+041_", "_x0001_7",
                    "<c t=\"str\"><v>a_x005F_x0041_</v></c>",
                    "<c t=\"inlineStr\"><is><t>Tea</t><rPh><t>ti</t></rPh></is></c>",
                    "<c s=\"1\"><v>0.375</v></c>",
                ],
                ["<c r=\"B2\"><v>2</v></c>", "<c r=\"A2\"><v>1</v></c>"],
            ],
            texts: ["Green tea_x000D_"]
        )
        let first = [
            "1", "Green tea\r", "🫖 _xD83E_ _x+041_", "\u{1}7", "a_x0041_", "Tea", "09:00:00",
        ]
        #expect(try file.rows() == [first, ["2", "1", "2"]])
    }

    @Test func `cells that are merged across rows are mentioned in the import's notes`() throws {
        let file = WorkbookFile(sheet: "<mergeCell ref=\"A1:F1\"/><mergeCell ref=\"D2:D9\"/>")
        #expect(
            try WorkbookFile.open(file.bytes).notes == [
                "merged cells, such as D2:D9, count only in their first row"
            ]
        )
    }

    @Test func `any exported text is valid XML and is read back unchanged`() throws {
        let alphabet = [
            "_", "_x0041", "_x005F_", "x", "\r", "\n", "\u{1}", "\u{FFFF}", "&", "<", "]]>", "🫖",
            "\"",
        ]
        var random = SplitMix(seed: 1)
        let texts = (0..<500).map { _ in
            "a"
                + (0..<4).map { _ in alphabet[Int.random(in: alphabet.indices, using: &random)] }
                .joined()
        }
        let directory = try TemporaryDirectory()
        defer { withExtendedLifetime(directory) {} }
        let path = directory.path("texts.xlsx")
        var writer = try WorkbookWriter(path)
        for text in texts { try writer.write([text], isNumber: [false]) }
        try writer.close()
        let bytes = Array(try Data(contentsOf: URL(filePath: path)))
        #expect(try WorkbookFile.rows(of: bytes).map { $0[1] } == texts)
        #expect(
            CellText.escaped("\r\u{1}\u{FFFF}_x0041") == Array("&#13;_x0001__xFFFF__x0041".utf8)
        )
    }
}

@Suite struct `Quotes and column names` {
    @Test func `a quote in a tab-separated file is text unless it encloses the field`() async throws
    {
        let cluster = FakeCluster()
        let text =
            "sku\ttitle\na\tTV 32\" LED\nb\t\"Big\" pan\nc\t\"TV 40\"\"\"\nd\t\"Two\nlines\"\n"
        let result = try await runImport(text, as: ItemRows.self, into: cluster)
        #expect(result.summaries == ["2 ok", "3 ok", "4 ok", "5 ok"])
        let titles = ["a", "b", "c", "d"].map { cluster.item($0)?.title }
        #expect(titles == ["TV 32\" LED", "\"Big\" pan", "TV 40\"", "Two lines"])
    }

    @Test func `two stray quotes in a tab-separated file swallow no line`() async throws {
        let text = "sku\ttitle\na\t\"Big pan\nb\tCup\nc\tTV 32\"\n"
        let result = try await runImport(text, as: ItemRows.self, into: FakeCluster())
        #expect(result.summaries == ["2 MALFORMED_CSV", "3 ok", "4 ok"])
    }

    @Test func `two quoted words in one CSV field are an error, and are not joined`() throws {
        #expect(
            try rows(of: ChunkedSource("\"a\" \"b\"\n")) == [Row(line: 1, problem: .textAfterQuote)]
        )
    }

    @Test
    func `the column Variant SKU is read as the SKU, and Regular price is preferred to Sale price`()
        async throws
    {
        let cluster = FakeCluster()
        let text =
            "Handle,Name,Variant SKU,Sale price,Regular price,Currency\napron,Apron,apron-s,15,19,EUR\n"
        let result = try await runImport(text, as: ItemRows.self, into: cluster)
        #expect(cluster.item("apron-s")?.price == 1_900)
        #expect(result.understood?.contains("not used: Handle, Sale price") == true)
        // A further size has no title of its own, so it must be refused instead of being skipped.
        let sizes = "Title,Variant SKU,Variant Price,Currency\n,apron-m,19,EUR\n"
        let further = try await runImport(sizes, as: ItemRows.self, into: cluster)
        #expect(further.summaries == ["2 NOT_THERE_YET"])
    }

    @Test(arguments: [
        ("Handle,Title,Child SKU", "Child SKU=sku"), ("Handle,Title", "COLUMN=sku"),
        ("Parent SKU,Title,Child SKU", "COLUMN=sku"),
    ])
    func `the hint for a missing column names a candidate only if exactly one fits`(
        header: String,
        hint: String
    ) async {
        let error = await #expect(throws: FileError.self) {
            try await runImport(header + "\n", as: ItemRows.self, into: FakeCluster())
        }
        #expect(error?.description.hasSuffix("--map \"\(hint)\"") == true)
    }
}
