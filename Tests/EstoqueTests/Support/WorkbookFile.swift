import Foundation

@testable import ImportExport
@testable import Tabular

/// A workbook that a test assembles from its parts, independently of the product's ZIP writer.
struct WorkbookFile {
    var parts: [String: String]
    var isZip64 = false

    /// Makes a workbook with one sheet; `settings` is XML for the workbook's main part.
    init(sheet: String, texts: [String] = [], settings: String = "") {
        parts = [
            "_rels/.rels": Self.links(["officeDocument": "xl/workbook.xml"]),
            "xl/workbook.xml":
                "<workbook><sheets><sheet name=\"One\" r:id=\"worksheet\"/></sheets>\(settings)</workbook>",
            "xl/_rels/workbook.xml.rels": Self.links([
                "worksheet": "sheet.xml", "sharedStrings": "sharedStrings.xml",
                "styles": "styles.xml",
            ]),
            "xl/sheet.xml": "<worksheet><sheetData>\(sheet)</sheetData></worksheet>",
            "xl/sharedStrings.xml": "<sst>\(texts.map { "<si><t>\($0)</t></si>" }.joined())</sst>",
            "xl/styles.xml":
                "<styleSheet><cellXfs><xf numFmtId=\"0\"/><xf numFmtId=\"22\"/></cellXfs></styleSheet>",
        ]
    }

    /// Makes a workbook from rows of cells; a cell is text unless it begins with `<c`.
    init(rows: [[String]], texts: [String] = [], settings: String = "") {
        let sheet = rows.map { row in
            let cells = row.map {
                $0.hasPrefix("<c") ? $0 : "<c t=\"inlineStr\"><is><t>\($0)</t></is></c>"
            }
            return "<row>\(cells.joined())</row>"
        }
        self.init(sheet: sheet.joined(), texts: texts, settings: settings)
    }

    /// Returns a relationships part in which each link's type is also its id.
    static func links(_ targets: KeyValuePairs<String, String>) -> String {
        let links = targets.map {
            "<Relationship Id=\"\($0)\" Type=\"http://example.test/\($0)\" Target=\"\($1)\"/>"
        }
        return "<Relationships>\(links.joined())</Relationships>"
    }

    /// The workbook as a ZIP archive.
    ///
    /// Its parts are uncompressed, so that changing a byte changes one character.
    var bytes: [UInt8] {
        var (body, directory) = ([UInt8](), [UInt8]())
        for (path, text) in parts.sorted(by: { $0.key < $1.key }) {
            let (name, data) = (Array(path.utf8), Array(text.utf8))
            let sum = Self.checksum(data)
            let common = Self.little(2, 45, 0, 0, 0, 0) + Self.little(4, sum)
            let wide = Self.little(2, 1, 24) + Self.little(8, data.count, data.count, body.count)
            let extra = isZip64 ? wide : []
            let (size, offset) = isZip64 ? (0xFFFF_FFFF, 0xFFFF_FFFF) : (data.count, body.count)
            directory += Self.little(4, 0x0201_4B50) + Self.little(2, 45) + common
            directory +=
                Self.little(4, size, size) + Self.little(2, name.count, extra.count, 0, 0, 0)
            directory += Self.little(4, 0, offset) + name + extra
            body += Self.little(4, 0x0403_4B50) + common + Self.little(4, data.count, data.count)
            body += Self.little(2, name.count, 0) + name + data
        }
        var end: [UInt8] = []
        if isZip64 {
            end +=
                Self.little(4, 0x0606_4B50) + Self.little(8, 44)
                + Self.little(2, 45, 45, 0, 0, 0, 0)
            end += Self.little(8, parts.count, parts.count, directory.count, body.count)
            end += Self.little(4, 0x0706_4B50, 0) + Self.little(8, body.count + directory.count)
            end += Self.little(4, 1)
        }
        let count = isZip64 ? 0xFFFF : parts.count
        end += Self.little(4, 0x0605_4B50) + Self.little(2, 0, 0, count, count)
        end +=
            Self.little(4, directory.count, isZip64 ? 0xFFFF_FFFF : body.count) + Self.little(2, 0)
        return body + directory + end
    }

    /// The CRC-32 that ZIP uses.
    private static func checksum(_ bytes: [UInt8]) -> Int {
        Int(~bytes.reduce(UInt32.max) { checksumTable[Int($0 & 0xFF) ^ Int($1)] ^ ($0 >> 8) })
    }

    private static let checksumTable: [UInt32] = (0..<256).map { (byte: UInt32) in
        (0..<8).reduce(byte) { (sum: UInt32, _: Int) in
            sum & 1 == 1 ? 0xEDB8_8320 ^ (sum >> 1) : sum >> 1
        }
    }

    private static func little(_ width: Int, _ numbers: Int...) -> [UInt8] {
        numbers.flatMap { number in
            (0..<width).map { UInt8(truncatingIfNeeded: number >> (8 * $0)) }
        }
    }

    /// Opens bytes in the same way as an import opens a file.
    static func open(_ bytes: [UInt8]) throws -> any TableInput {
        let file = try AnonymousFile()
        try file.append(bytes)
        return try withExtendedLifetime(file) { try TableFile(file.path).input }
    }

    /// Reads all rows of a workbook, each with its number in front.
    static func rows(of bytes: [UInt8]) throws -> [[String]] {
        var reader = try open(bytes).reader(separator: UInt8(ascii: ","))
        var row = TableRow()
        var rows: [[String]] = []
        while try reader.next(&row) { rows.append(["\(row.line)"] + row.fields) }
        return rows
    }

    func rows() throws -> [[String]] { try Self.rows(of: bytes) }

    func imported<Rows: RowMapping>(
        as rows: Rows.Type,
        into cluster: FakeCluster
    ) async throws -> ImportResult {
        try await runImport(AnalyzedFile<Rows>(Self.open(bytes), at: cluster), into: cluster)
    }
}
