import ProcessSupport

/// One sheet of a workbook, unpacked into an unlinked temporary file.
struct SheetInput: TableInput {
    let separators = [UInt8(ascii: ",")]
    let encoding = TextEncoding.utf8
    let notes: [String]
    private let rows: AnonymousFile

    /// Unpacks the named sheet, or else the first visible one.
    init(_ archive: ZipArchive, name: String, sheet wanted: String?) throws(ByteSourceError) {
        let workbook = try Workbook(archive, name: name)
        let sheet = try workbook.sheet(named: wanted, in: name)
        let spool = try AnonymousFile()
        var sheetRows = SheetRows(workbook)
        var lines: [UInt8] = []
        var bytes = 0
        try workbook.read(sheet.path) { event in
            guard let line = try sheetRows.take(event) else { return }
            // Cells can repeat one long shared string, so the rows may be far larger than their XML.
            bytes += line.count
            try UnpackingLimit.check(unpacked: bytes, packed: archive.size, of: name)
            lines += line
            guard lines.count > 256 * 1_024 else { return }
            try spool.append(lines)
            lines.removeAll(keepingCapacity: true)
        }
        try spool.append(lines)
        rows = spool
        let hidden = sheetRows.hiddenRows
        var notes: [String] = []
        if workbook.sheets.count > 1 {
            notes.append(
                "sheet \(sheet.name) of \(workbook.sheets.count), use --sheet NAME for another"
            )
        }
        if hidden > 0 { notes.append("\(hidden) hidden rows were read too") }
        if let range = sheetRows.mergedRows {
            notes.append(
                "merged cells, such as \(Printable.shortened(range)), count only in their first row"
            )
        }
        self.notes = notes
    }

    func reader(separator: UInt8) throws(ByteSourceError) -> any TableReader {
        SheetReader(try rows.open())
    }
}

/// Reads the rows that `SheetRows` wrote.
private struct SheetReader: TableReader {
    private var reader: CSVReader<FileSource>
    private var line = TableRow()

    init(_ file: FileSource) { reader = CSVReader(file) }

    var bytesConsumed: Int { reader.bytesConsumed }
    var fileBytesConsumed: Int { reader.fileBytesConsumed }

    mutating func next(_ row: inout TableRow) throws(ByteSourceError) -> Bool {
        guard try reader.next(&line) else { return false }
        row.reset()
        row.line = Int(line[0]) ?? 0
        row.problem = line.problem
        row.mayBeShort = true
        guard line.problem == nil else { return true }
        let cells = line.fields.dropFirst()
        for text in cells.isEmpty ? [""] : cells {
            let mark = text.utf8.first
            row.append(
                field: String(decoding: text.utf8.dropFirst(), as: UTF8.self),
                isNumber: mark == SheetRows.numberMark,
                problem: mark.flatMap(CellProblem.init)
            )
        }
        return true
    }
}
