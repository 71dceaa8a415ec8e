import Tabular

/// Reads the lines below a file's header, through its layout if it has one, and leaves out blank rows.
struct LineReader: Sendable {
    /// The reason why a line is not read like the others.
    enum Exception: Equatable, Sendable {
        case totals
        /// The layout has found nothing to import in the row.
        case nothing
        case refused(Rejection)
    }

    private(set) var source: any TableReader
    /// The exception that applies to the line that was read last.
    private(set) var exception: Exception?
    private let headerLine: Int
    private let width: Int
    private let layout: (any FileLayout)?
    private let totals: TotalsRow?
    /// The row after one that looked like totals, which was read to see whether that one was the last.
    private var ahead: TableRow?
    /// The remaining lines of the current row, last first.
    private var pending: [TableRow] = []

    init(
        _ source: any TableReader,
        below headerLine: Int,
        width: Int,
        layout: (any FileLayout)? = nil,
        totals: TotalsRow? = nil
    ) {
        self.source = source
        self.headerLine = headerLine
        self.width = width
        self.layout = layout
        self.totals = totals
    }

    /// Reads the next line, and returns false at the end.
    mutating func next(_ row: inout TableRow) throws(ByteSourceError) -> Bool {
        exception = nil
        if let line = pending.popLast() {
            row = line
            return true
        }
        guard try nextRow(&row) else { return false }
        if totals?.matches(row) == true {
            var following = TableRow()
            guard try nextRow(&following) else {
                exception = .totals
                return true
            }
            ahead = following
        }
        guard let layout else { return true }
        do throws(Rejection) {
            let isLongEnough = layout.fieldsMin.map { row.count >= $0 } == true
            try row.check(columnCount: isLongEnough ? min(width, row.count) : width)
            let number = row.line
            pending = try layout.lines(of: row).reversed().map { TableRow(line: number, cells: $0) }
            if let line = pending.popLast() { row = line } else { exception = .nothing }
        } catch {
            exception = .refused(error)
        }
        return true
    }

    private mutating func nextRow(_ row: inout TableRow) throws(ByteSourceError) -> Bool {
        if let following = ahead.take() {
            row = following
            return true
        }
        while try source.next(&row) {
            if row.line > headerLine, !row.isBlank { return true }
        }
        return false
    }
}

/// Recognizes the row of totals with which many lists end.
struct TotalsRow: Sendable {
    private static let labels: Set = [
        "total", "totals", "totais", "totales", "grandtotal", "totalgeral", "totalgeneral", "sum",
        "soma", "suma",
    ]

    /// The column that names a row's item.
    private let identity: Int
    /// The columns in which a value shows that the row is about an item, even if its SKU is `TOTAL`.
    private let describing: [Int]

    init?(_ header: TableHeader) {
        guard let sku = header.index(of: "sku") else { return nil }
        identity = sku
        describing = ["title", "location", "currency", "barcodes", "state"]
            .compactMap(header.index(of:))
    }

    init?(_ export: ExportColumns) {
        // A variant may have no SKU, but it always has its product's handle or id.
        guard let key = export[.handle] ?? export[.id] ?? export[.sku] else { return nil }
        identity = key
        describing = [export[.title], export.options.first?.value, export[.location]]
            .compactMap(\.self).filter { $0 != key }
    }

    func matches(_ row: TableRow) -> Bool {
        guard row.problem == nil else { return false }
        if row.isEmpty(identity) {
            return (0..<row.count).contains { Self.isLabel(row.trimmed($0)) }
        }
        return describing.allSatisfy(row.isEmpty) && Self.isLabel(row.trimmed(identity))
    }

    private static func isLabel(_ text: String) -> Bool {
        guard !text.utf8.contains(where: { UInt8(ascii: "0")...UInt8(ascii: "9") ~= $0 }) else {
            return false
        }
        return labels.contains(text.lowercased().filter(\.isLetter))
    }
}
