/// The file that an export's records go into: a workbook if its name says so, or else CSV.
package struct RecordFile {
    private let numberColumns: Set<String>
    private var file: CSVWriter
    private var workbook: WorkbookWriter?
    /// Of each column, once the first record has named them.
    private var isNumber: [Bool]?

    /// Begins a file in which the named columns hold numbers, and all others text.
    package init(_ path: String, numberColumns: Set<String>) throws {
        self.numberColumns = numberColumns
        file = try CSVWriter(path)
        if path.lowercased().hasSuffix(".xlsx") { workbook = try WorkbookWriter() }
    }

    /// Appends a record; the first names the columns.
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
