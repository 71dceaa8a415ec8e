import CSVText

/// The output file of an export: a workbook if its name ends with `.xlsx`, and otherwise CSV.
package struct RecordFile {
    private let numberColumns: Set<String>
    private var text: CSVWriter?
    private var workbook: WorkbookWriter?
    /// Whether each column is numeric, or nil until the header has been written.
    private var isNumber: [Bool]?

    /// Starts a file in which `numberColumns` hold numbers, and all other columns hold text.
    package init(_ path: String, numberColumns: Set<String>) throws {
        self.numberColumns = numberColumns
        if path.lowercased().hasSuffix(".xlsx") {
            workbook = try WorkbookWriter(path)
        } else {
            text = try CSVWriter(path)
        }
    }

    /// Appends a record.
    ///
    /// The first record is the header.
    package mutating func write(_ fields: [String]) throws {
        let isNumber = self.isNumber ?? fields.map { _ in false }
        if self.isNumber == nil { self.isNumber = fields.map(numberColumns.contains) }
        try workbook?.write(fields, isNumber: isNumber)
        try text?.write(zip(fields, isNumber).map { $1 ? $0 : FormulaGuard.cell($0) })
    }

    package mutating func close() throws {
        try workbook?.close()
        try text?.close()
    }
}
