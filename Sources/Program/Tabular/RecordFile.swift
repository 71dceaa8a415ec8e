import CSVText

/// The output file of an export: a workbook if its name ends with `.xlsx`, and otherwise CSV.
package struct RecordFile {
    private let numberColumns: Set<String>
    private var file: CSVWriter
    private var workbook: WorkbookWriter?
    /// Whether each column is numeric, or nil until the header has been written.
    private var isNumber: [Bool]?

    /// Starts a file in which `numberColumns` hold numbers, and all other columns hold text.
    package init(_ path: String, numberColumns: Set<String>) throws {
        self.numberColumns = numberColumns
        file = try CSVWriter(path)
        if path.lowercased().hasSuffix(".xlsx") { workbook = try WorkbookWriter() }
    }

    /// Appends a record.
    ///
    /// The first record is the header.
    package mutating func write(_ fields: [String]) throws {
        let isNumber = self.isNumber ?? fields.map { _ in false }
        if self.isNumber == nil { self.isNumber = fields.map(numberColumns.contains) }
        if workbook != nil {
            try workbook?.write(fields, isNumber: isNumber)
        } else {
            let cells = zip(fields, isNumber).map { $1 ? $0 : FormulaGuard.cell($0) }
            try file.write(cells)
        }
    }

    package mutating func close() throws {
        if var workbook {
            var file = file
            try workbook.finish { try file.write(bytes: $0) }
            self.file = file
        }
        try file.close()
    }
}
