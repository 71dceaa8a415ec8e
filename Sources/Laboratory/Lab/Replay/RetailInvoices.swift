import ImportExport
import Ledger
import Tabular

/// Reads the invoices of an Online Retail file in the file's order.
///
/// If an invoice's lines aren't adjacent, they are returned as several invoices with the same number.
struct RetailInvoices<Source: ByteSource>: Sendable {
    private var reader: CSVReader<Source>
    private var record = TableRow()
    private var rows: OnlineRetailRows?
    private var open: RetailInvoice?
    /// The number of lines read, not counting the header and blank lines.
    private(set) var linesRead = 0
    /// The number of invalid lines, by reason.
    private(set) var refused: [String: Int] = [:]

    init(_ reader: CSVReader<Source>) { self.reader = reader }

    /// Returns the next invoice, or nil at the end of the file.
    mutating func next() throws -> RetailInvoice? {
        while let line = try nextLine() {
            guard var invoice = open else {
                open = RetailInvoice(line)
                continue
            }
            if invoice.holds(line) {
                // Clear `open` first, so that the invoice is mutated in place and not copied.
                open = nil
                invoice.add(line)
                open = invoice
            } else {
                open = RetailInvoice(line)
                return invoice
            }
        }
        defer { open = nil }
        return open
    }

    private mutating func nextLine() throws -> OnlineRetailRows.Line? {
        while try reader.next(&record) {
            guard !record.isBlank else { continue }
            guard let rows else {
                rows = try OnlineRetailRows(header: record)
                continue
            }
            linesRead += 1
            do throws(Rejection) {
                return try rows.checkedLine(of: record)
            } catch {
                refused[error.reason, default: 0] += 1
            }
        }
        return nil
    }
}
