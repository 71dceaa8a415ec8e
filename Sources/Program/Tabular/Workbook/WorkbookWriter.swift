import CSVText
import ProcessSupport

/// Writes an `.xlsx` workbook with one sheet, row by row.
///
/// Cells outside the numeric columns are typed as text, so that spreadsheets neither round codes nor evaluate a title
/// as a formula.
struct WorkbookWriter {
    private let archive: ZipWriter
    private var buffer: [UInt8] = []
    private var row = 0

    private static let bufferBytes = 256 * 1_024
    /// The maximum number of rows that spreadsheets can open.
    private static let rowsMax = 1_048_576

    /// Starts a workbook, which replaces any existing file when it is closed.
    init(_ path: String) throws(FileError) {
        archive = try ZipWriter(path)
        for (path, text) in Self.parts {
            try archive.begin(path)
            try archive.write(Array(text.utf8))
        }
        try archive.begin("xl/worksheets/sheet1.xml")
        buffer += Self.sheetStart.utf8
    }

    /// Appends a row.
    ///
    /// `isNumber` says for each field whether it is a number or text.
    mutating func write(_ fields: [String], isNumber: [Bool]) throws {
        row += 1
        guard row <= Self.rowsMax else {
            throw FileError(
                "a sheet can have at most \(Self.rowsMax) rows; export to a .csv file instead"
            )
        }
        buffer += "<row r=\"\(row)\">".utf8
        for (index, field) in fields.enumerated() {
            if field.isEmpty {
                buffer += "<c s=\"\(isNumber[index] ? 0 : 1)\"/>".utf8
            } else if isNumber[index] {
                buffer += "<c><v>\(field)</v></c>".utf8
            } else {
                buffer += "<c s=\"1\" t=\"inlineStr\"><is><t xml:space=\"preserve\">".utf8
                buffer += CellText.escaped(FormulaGuard.typedCell(field))
                buffer += "</t></is></c>".utf8
            }
        }
        buffer += "</row>".utf8
        if buffer.count >= Self.bufferBytes { try flush() }
    }

    private mutating func flush() throws {
        try archive.write(buffer)
        buffer.removeAll(keepingCapacity: true)
    }

    mutating func close() throws {
        buffer += "</sheetData></worksheet>".utf8
        try flush()
        try archive.close()
    }

    // MARK: - Parts

    private static let head = "<?xml version=\"1.0\" encoding=\"UTF-8\" standalone=\"yes\"?>\n"
    private static let schemas = "http://schemas.openxmlformats.org/"
    private static let main = "xmlns=\"\(schemas)spreadsheetml/2006/main\""
    private static let relation = "\(schemas)officeDocument/2006/relationships"
    private static let package = "\(schemas)package/2006"
    private static let type = "application/vnd.openxmlformats-officedocument.spreadsheetml"

    private static let sheetStart =
        head + "<worksheet \(main)><sheetViews><sheetView workbookViewId=\"0\">"
        + "<pane ySplit=\"1\" topLeftCell=\"A2\" activePane=\"bottomLeft\" state=\"frozen\"/>"
        + "</sheetView></sheetViews><sheetData>"

    private static let parts: [(path: String, text: String)] = [
        (
            "[Content_Types].xml",
            head + "<Types xmlns=\"\(package)/content-types\">"
                + "<Default Extension=\"rels\" "
                + "ContentType=\"application/vnd.openxmlformats-package.relationships+xml\"/>"
                + "<Default Extension=\"xml\" ContentType=\"application/xml\"/>"
                + "<Override PartName=\"/xl/workbook.xml\" ContentType=\"\(type).sheet.main+xml\"/>"
                + "<Override PartName=\"/xl/worksheets/sheet1.xml\" "
                + "ContentType=\"\(type).worksheet+xml\"/>"
                + "<Override PartName=\"/xl/styles.xml\" ContentType=\"\(type).styles+xml\"/></Types>"
        ),
        (
            "_rels/.rels",
            head + "<Relationships xmlns=\"\(package)/relationships\"><Relationship Id=\"rId1\" "
                + "Type=\"\(relation)/officeDocument\" Target=\"xl/workbook.xml\"/></Relationships>"
        ),
        (
            "xl/workbook.xml",
            head + "<workbook \(main) xmlns:r=\"\(relation)\"><sheets>"
                + "<sheet name=\"Estoque\" sheetId=\"1\" r:id=\"rId1\"/></sheets></workbook>"
        ),
        (
            "xl/_rels/workbook.xml.rels",
            head + "<Relationships xmlns=\"\(package)/relationships\"><Relationship Id=\"rId1\" "
                + "Type=\"\(relation)/worksheet\" Target=\"worksheets/sheet1.xml\"/>"
                + "<Relationship Id=\"rId2\" Type=\"\(relation)/styles\" Target=\"styles.xml\"/>"
                + "</Relationships>"
        ),
        (
            "xl/styles.xml",
            head + "<styleSheet \(main)><fonts count=\"1\"><font><sz val=\"11\"/>"
                // Spreadsheets reserve the first two fills, and openpyxl rejects a fill without a pattern.
                + "<name val=\"Calibri\"/></font></fonts><fills count=\"2\">"
                + "<fill><patternFill patternType=\"none\"/></fill>"
                + "<fill><patternFill patternType=\"gray125\"/></fill>"
                + "</fills><borders count=\"1\"><border/></borders><cellStyleXfs count=\"1\"><xf/>"
                + "</cellStyleXfs><cellXfs count=\"2\"><xf numFmtId=\"0\" xfId=\"0\"/>"
                // Number format 49 is the built-in format for text.
                + "<xf numFmtId=\"49\" xfId=\"0\" applyNumberFormat=\"1\"/></cellXfs>"
                + "<cellStyles count=\"1\"><cellStyle name=\"Normal\" xfId=\"0\" builtinId=\"0\"/>"
                + "</cellStyles></styleSheet>"
        ),
    ]
}
