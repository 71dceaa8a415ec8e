import TestSupport
import Testing

@testable import Tabular

@Suite struct `Workbook archives` {
    private static let delivery = WorkbookFile(
        rows: [
            ["sku", "receive", "day"],
            [
                "<c t=\"s\"><v>0</v></c>", "<c r=\"B2\"><v>177</v></c>",
                "<c s=\"1\"><v>46374</v></c>",
            ],
        ],
        texts: ["tea"]
    )
    private static let rows = [["1", "sku", "receive", "day"], ["2", "tea", "177", "2026-12-18"]]

    @Test func `a workbook with a corrupted quantity fails its checksum`() throws {
        var bytes = Self.delivery.bytes
        let quantity = try #require(bytes.firstRange(of: Array(">177<".utf8)))
        bytes[quantity.lowerBound + 2] = UInt8(ascii: "9")
        let error = #expect(throws: ByteSourceError.self) { try WorkbookFile.open(bytes) }
        #expect(error?.description.contains("xl/sheet.xml doesn't match its checksum") == true)
    }

    @Test(arguments: [-1, 1])
    func `a workbook part whose size differs from the ZIP directory is refused`(
        difference: Int
    ) throws {
        var bytes = Self.delivery.bytes
        let entry = try #require(bytes.firstRange(of: [0x50, 0x4B, 1, 2] as [UInt8]))
        bytes[entry.lowerBound + 24] &+= UInt8(truncatingIfNeeded: difference)
        #expect(throws: ByteSourceError.self) { try WorkbookFile.open(bytes) }
    }

    @Test func `a part that announces far more than its size is refused before it is unpacked`()
        throws
    {
        var bytes = Self.delivery.bytes
        let entry = try #require(bytes.firstRange(of: [0x50, 0x4B, 1, 2] as [UInt8]))
        // The part's own header and its entry in the directory both have the size.
        (bytes[25], bytes[entry.lowerBound + 27]) = (0x40, 0x40)
        let error = #expect(throws: ByteSourceError.self) { try WorkbookFile.open(bytes) }
        #expect(error?.description.contains("more than 200 times its size") == true)
    }

    @Test func `a row that repeats a long shared string is refused before its end`() {
        let cells = String(repeating: "<c t=\"s\"><v>0</v></c>", count: 20)
        let text = String(repeating: "x", count: 60_000)
        let file = WorkbookFile(sheet: "<row>" + cells, texts: [text])
        let error = #expect(throws: ByteSourceError.self) { try file.rows() }
        #expect(error?.description.contains("row 1 is longer than") == true)
    }

    @Test func `a workbook with a password is refused with the remedy`() throws {
        var bytes = Self.delivery.bytes
        let entry = try #require(bytes.firstRange(of: [0x50, 0x4B, 1, 2] as [UInt8]))
        (bytes[6], bytes[entry.lowerBound + 8]) = (1, 1)
        let asExcelSavesIt: [UInt8] = [0xD0, 0xCF, 0x11, 0xE0, 0xA1, 0xB1, 0x1A, 0xE1]
        for file in [bytes, asExcelSavesIt] {
            let error = #expect(throws: ByteSourceError.self) { try WorkbookFile.open(file) }
            #expect(error?.description.contains("without a password") == true)
        }
    }

    @Test func `a truncated workbook is refused`() {
        let bytes = Array(Self.delivery.bytes.dropLast(30))
        let error = #expect(throws: ByteSourceError.self) { try WorkbookFile.open(bytes) }
        #expect(error?.description.contains("truncated") == true)
    }

    @Test func `a file with an accented name doesn't disturb the workbook's parts`() throws {
        var file = Self.delivery
        file.parts["xl/media/café.png"] = "picture"
        #expect(try file.rows() == Self.rows)
    }

    @Test(arguments: [
        "<!DOCTYPE a [<!ENTITY b \"c\">]><a/>",
        String(repeating: "<a>", count: 300) + String(repeating: "</a>", count: 300),
    ])
    func `a sheet with a DTD or with very deep elements is refused`(sheet: String) {
        var file = Self.delivery
        file.parts["xl/sheet.xml"] = sheet
        let error = #expect(throws: ByteSourceError.self) { try file.rows() }
        #expect(error?.description.contains("not complete and valid XML") == true)
    }

    @Test func `a zip64 workbook is read`() throws {
        var file = Self.delivery
        file.isZip64 = true
        #expect(try file.rows() == Self.rows)
    }

    @Test func `workbook parts are found through their relationships, in any letter case`() throws {
        var file = Self.delivery
        let old = file.parts
        file.parts = [
            "_rels/.rels": WorkbookFile.links(["officeDocument": "/book/main.xml"]),
            "book/_rels/main.xml.rels": WorkbookFile.links([
                "worksheet": "../my%20sheet.xml", "sharedStrings": "./texts.xml",
                "styles": "/a/looks.xml",
            ]),
        ]
        file.parts["book/main.xml"] = old["xl/workbook.xml"]
        file.parts["my sheet.xml"] = old["xl/sheet.xml"]
        file.parts["book/Texts.xml"] = old["xl/sharedStrings.xml"]
        file.parts["a\\looks.xml"] = old["xl/styles.xml"]
        #expect(try file.rows() == Self.rows)
    }

    @Test(arguments: ["xl/sharedStrings.xml", "xl/styles.xml", "xl/sheet.xml"])
    func `a workbook with a missing or truncated part is an error`(path: String) throws {
        var file = Self.delivery
        let text = try #require(file.parts[path])
        file.parts[path] = String(text[..<(try #require(text.lastIndex(of: "<")))])
        #expect(throws: ByteSourceError.self) { try file.rows() }
        file.parts[path] = nil
        #expect(throws: ByteSourceError.self) { try file.rows() }
    }

    @Test(arguments: [
        "<row r=\"2\"/><row r=\"1\"/>", "<row r=\"0\"/>", "<row r=\"9223372036854775807\"/><row/>",
        "<row><c r=\"A1\"><v>1</v></c><c r=\"A1\"><v>2</v></c></row>",
        "<row><c r=\"ZZZ1\"><v>1</v></c></row>", "<row><c t=\"s\"><v>7</v></c></row>",
    ])
    func `a sheet with inconsistent rows or cells is an error`(sheet: String) {
        #expect(throws: ByteSourceError.self) { try WorkbookFile(sheet: sheet).rows() }
    }

    @Test(arguments: [false, true])
    func `a damaged workbook archive is refused or read correctly, never misread`(
        isZip64: Bool
    ) throws {
        var file = Self.delivery
        file.isZip64 = isZip64
        let sound = file.bytes
        var random = SplitMix(seed: isZip64 ? 1 : 2)
        var refused = 0
        for round in 0..<400 {
            var bytes = sound
            // Every second round hits the directory, whose numbers no checksum covers.
            let start = round.isMultiple(of: 2) ? 4 : bytes.count - 600
            let index = Int.random(in: start..<bytes.count - 8, using: &random)
            if round % 10 < 2 {
                bytes.replaceSubrange(index..<index + 8, with: repeatElement(0xFF, count: 8))
            } else {
                bytes[index] ^= 1 << UInt8.random(in: 0..<8, using: &random)
            }
            do {
                let rows = try WorkbookFile.rows(of: bytes)
                #expect(rows == Self.rows, "byte \(index)")
            } catch is ByteSourceError {
                refused += 1
            }
        }
        #expect(refused > 100)
    }

    @Test func `a random sheet is either refused or read with ascending row numbers`() throws {
        let cells = [
            "<c>", "<c r=\"B2\" t=\"s\">", "<c t=\"e\">", "<c s=\"1\">", "<c r=\"é\">",
            "<c r=\"c1\" t=\"str\">",
        ]
        let contents = [
            "<v>0</v>", "<v/>", "<v>-1</v>", "<v>1e400</v>", "<v>nan</v>", "<v>0.5</v>",
            "<f>A1</f>",
            "<f t=\"array\" ref=\"D9:A1\"/>", "<f t=\"array\" ref=\"A1:C99999999999999999999\"/>",
            "<f t=\"array\" ref=\"A1:B3\"/>", "<is><t>_xD83D__x0001_\"\n7,</t></is>", "<row/>",
            "<mergeCell ref=\":\"/>", "&#0;", "</c><c>",
        ]
        var random = SplitMix(seed: 3)
        func pick(_ texts: [String]) -> String {
            texts[Int.random(in: texts.indices, using: &random)]
        }
        var read = 0
        for _ in 0..<300 {
            let sheet = (0..<3).map { _ in
                "<row>\(pick(cells))\(pick(contents))\(pick(contents))</c></row>"
            }
            do {
                let rows = try WorkbookFile(sheet: sheet.joined(), texts: ["a"]).rows()
                let numbers = rows.compactMap { Int($0[0]) }
                #expect(
                    numbers.count >= 3 && numbers[0] > 0 && numbers == numbers.sorted(),
                    "\(sheet)"
                )
                read += 1
            } catch is ByteSourceError {
                continue
            }
        }
        #expect(read > 30)
    }
}
