package import Ledger
import LedgerAPI
package import ProcessSupport
package import Tabular

/// Converts the rows of one kind of import file into commands.
package protocol RowMapping: TableKind {
    init(_ header: TableHeader, _ format: FieldFormat) throws(FileError)

    /// Returns the command for a row, which must be well formed and must not be skipped.
    ///
    /// A catalogue command lists in `fields` what the row sets. Its other values are filled in from the ledger later.
    func command(of row: TableRow) throws(Rejection) -> Command

    /// Returns what the ledger's current rows must add to a row's command, or nil if it is complete.
    func completion(of row: TableRow) -> LineCompletion?

    /// Returns whether to skip a row, such as an empty line of a count sheet or a hold that has expired.
    func skips(_ row: TableRow) -> Bool

    /// Merges the next row's command into the previous row's if they belong together, and returns whether it did.
    func join(_ next: Command, to command: inout Command) -> Bool

    /// The indexes of the columns that together must be unique in the file, such as the SKU.
    ///
    /// Empty if rows may repeat.
    var subject: [Int] { get }
    /// The numeric columns, from which the decimal separator is detected.
    var numbers: [NumberField] { get }
}

/// A numeric column of an import file.
package struct NumberField: Sendable {
    var index: Int
    /// Whether the column has costs or prices.
    var isAmount = false
    /// For a price, the index of the column that has its currency.
    var currency: Int?
    /// For a quantity, the index of the column that names its item.
    var sku: Int?
}

extension RowMapping {
    package var subject: [Int] { [] }
    package var numbers: [NumberField] { [] }

    package func completion(of row: TableRow) -> LineCompletion? { nil }
    package func skips(_ row: TableRow) -> Bool { false }
    package func join(_ next: Command, to command: inout Command) -> Bool { false }

    /// Returns the row's command, after validating it as the ledger would.
    func checkedCommand(of row: TableRow) throws(Rejection) -> Command {
        let command = try command(of: row)
        if let violation = command.firstViolation {
            throw Rejection(.malformed, "\(violation.field) \(violation.description)")
        }
        return command
    }
}

extension TableRow {
    /// Refuses a row that is malformed or has the wrong number of fields.
    ///
    /// Extra empty fields at the end are ignored.
    func check(columnCount: Int) throws(Rejection) {
        if let problem { throw Rejection(.malformedCSV, "\(problem)") }
        guard
            count == columnCount || count < columnCount && mayBeShort
                || count > columnCount && (columnCount..<count).allSatisfy(isEmpty)
        else {
            throw Rejection(.wrongColumns, "\(count) fields where the header has \(columnCount)")
        }
    }
}

extension Command {
    /// The first reason for which the ledger would refuse the command as malformed.
    var firstViolation: FieldViolation? {
        Request(id: RequestID(unchecked: "-"), actor: Ledger.Actor(unchecked: "-"), command: self)
            .validateWithTimeZones().first
    }
}
