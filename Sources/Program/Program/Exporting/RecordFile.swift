/// The file that an export's records go into: a workbook if its name says so, or else CSV.
struct RecordFile {
    private var file: CSVWriter
    private var workbook: WorkbookWriter?
    /// Of each column, once the first record has named them.
    private var isNumber: [Bool]?

    init(_ path: String) throws {
        file = try CSVWriter(path)
        if path.lowercased().hasSuffix(".xlsx") { workbook = try WorkbookWriter() }
    }

    /// Appends a record; the first names the columns.
    mutating func write(_ fields: [String]) throws {
        let isNumber = self.isNumber ?? fields.map { _ in false }
        if self.isNumber == nil { self.isNumber = fields.map(ExportRows.numbers.contains) }
        if workbook != nil {
            try workbook?.write(fields, isNumber: isNumber)
        } else {
            let cells = zip(fields, isNumber).map { $1 ? $0 : FormulaGuard.cell($0) }
            try file.write(cells)
        }
    }

    mutating func close() throws {
        if var workbook {
            var file = file
            try workbook.finish { try file.write(bytes: $0) }
            self.file = file
        }
        try file.close()
    }
}
