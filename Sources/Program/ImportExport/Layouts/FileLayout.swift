import Ledger
import ProcessSupport
import Tabular

/// Turns the rows of a file that is arranged in another way, such as another system's export, into ordinary lines.
protocol FileLayout: Sendable {
    /// The column names of the lines that ``lines(of:)`` returns.
    var columns: [String] { get }
    /// Phrases for the user on how the file is read.
    var notes: [String] { get }
    /// The number of fields that a row must have, if it may have fewer than the header.
    var fieldsMin: Int? { get }
    /// The number of things that the file has, but that don't go on sale.
    var omissions: [Omission: Int] { get }
    /// Returns the lines that a well-formed row stands for, which are none if it has nothing to import.
    func lines(of row: TableRow) throws(Rejection) -> [[TableCell]]
}

/// A reason why something in another system's export doesn't go on sale.
enum Omission: String, CaseIterable, Sendable {
    /// Items, or lines of stock, that the other system doesn't sell.
    case drafts
    /// Items whose quantity the other system doesn't keep count of.
    case untracked
    /// Units that the other system has committed to orders or marked unavailable.
    case withheld
}

/// The error with which an analysis requests the ledger's locations and measures, which most files don't need.
package struct LedgerDetailsNeeded: Error {}

/// Where a file's header is, and how its rows become lines with standard columns.
struct FileShape: Sendable {
    /// The position of the file's header, and the columns of its lines.
    var found: HeaderSearch.Found
    /// The number of columns in the file's own header.
    private let width: Int
    private let totals: TotalsRow?
    var layout: (any FileLayout)?
    /// The system that exported the file, if it was recognized.
    private(set) var system: ShopSystem?
    /// The standard column that each of the file's own columns is read as; empty for another system's export.
    private(set) var ownNames: [String?] = []

    init<Rows: RowMapping>(
        of input: some TableInput,
        as rows: Rows.Type,
        _ options: FileOptions
    ) throws {
        let isList = options.spread != nil || options.location != nil
        if options.spread == nil,
            let export = try ExportColumns.find(in: input, of: rows, options.columns)
        {
            let layout = try ExportLayout(export, of: input, options)
            let header = try TableHeader(layout.header(on: export.line), of: rows)
            found = HeaderSearch.Found(
                separator: export.separator,
                line: export.line,
                header: header
            )
            (width, totals, system) = (export.texts.count, TotalsRow(export), export.system)
            self.layout = layout
            return
        }
        let isPurchasingList = rows.isPurchasingByLocation && options.spread == nil
        guard !isList || isPurchasingList || ListKind(rawValue: rows.kind)?.hasLocations == true
        else {
            throw FileError(
                "--per-store and --per-size are only for stock and offers, and --at for lines that have a location"
            )
        }
        found = try HeaderSearch.find(
            in: input,
            of: rows,
            map: options.columns,
            needsLocation: !isList
        )
        width = found.header.count
        totals = TotalsRow(found.header)
        guard isList else {
            layout = nil
            found.header.resolveProductColumn()
            ownNames = found.header.names
            return
        }
        let list = try ListLayout(found.header, isStock: rows.kind == StockRows.kind, options)
        layout = list
        ownNames = list.ownNames
        found.header = try TableHeader(list.header(on: found.line), of: rows, map: options.columns)
    }

    /// Creates the shape of a file whose own header is `found`, and whose `layout` gives lines with `header`.
    init(
        _ found: HeaderSearch.Found,
        _ layout: any FileLayout,
        header: TableHeader,
        totals: TotalsRow?
    ) {
        self.found = HeaderSearch.Found(
            separator: found.separator,
            line: found.line,
            header: header
        )
        (width, self.totals) = (found.header.count, totals)
        self.layout = layout
    }

    func lines(of input: some TableInput) throws -> LineReader {
        LineReader(
            try input.reader(separator: found.separator),
            below: found.line,
            width: width,
            layout: layout,
            totals: totals
        )
    }
}

/// The kinds of import that a layout can produce lines for, named like ``RowMapping/kind``.
enum ListKind: String, Sendable {
    case items
    case offers
    case stock

    var hasLocations: Bool { self != .items }
}

extension FileLayout {
    var fieldsMin: Int? { nil }
    var omissions: [Omission: Int] { [:] }

    fileprivate func header(on line: Int) -> TableRow {
        TableRow(line: line, cells: columns.map { TableCell($0) })
    }
}
