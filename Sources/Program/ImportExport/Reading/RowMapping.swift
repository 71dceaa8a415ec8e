package import Ledger
package import ProcessSupport
package import Tabular

/// How the rows of one kind of file become commands.
package protocol RowMapping: Sendable {
    /// What the kind is called; part of the lines' identities.
    static var kind: String { get }
    static var columns: [TableColumn] { get }
    /// The beginning of the names of further columns; nil when there are none.
    static var prefix: String? { get }

    init(_ header: TableHeader, _ format: FieldFormat) throws(FileError)

    /// What a row asks for.
    ///
    /// Commands of the catalogue name in `fields` what the row says, and are completed by what the
    /// ledger has of the rest.
    ///
    /// - Precondition: the row has no problem, and says something.
    func command(of row: TableRow) throws(Rejection) -> Command

    /// The row asks for nothing: it isn't filled in yet, as on a list to count by, or tells of what is over.
    func skips(_ row: TableRow) -> Bool

    /// Takes a further row's command into that of the row before it, where they are one.
    func join(_ next: Command, to command: inout Command) -> Bool

    /// How many columns the file has.
    var columnCount: Int { get }
    /// The fields that together name what a row is about, where no two rows can be about the same.
    var subject: [Int] { get }
    /// The fields with numbers that people may have written.
    var numbers: [NumberField] { get }
}

/// A field with a number.
package struct NumberField: Sendable {
    var index: Int
    /// Where the currency stands that it is an amount of.
    var currency: Int?
}

extension RowMapping {
    package static var prefix: String? { nil }

    package var subject: [Int] { [] }
    package var numbers: [NumberField] { [] }

    package func skips(_ row: TableRow) -> Bool { false }
    package func join(_ next: Command, to command: inout Command) -> Bool { false }

    /// What a row asks for, if it and the command are well formed.
    func checkedCommand(of row: TableRow) throws(Rejection) -> Command {
        let command = try command(of: row)
        let request = Request(
            id: RequestID(unchecked: "-"),
            actor: Ledger.Actor(unchecked: "-"),
            command: command
        )
        if let violation = request.validate().first {
            throw Rejection(.malformed, "\(violation.field) \(violation.description)")
        }
        return command
    }

    /// Refuses a row that can't be taken apart; empty fields behind the last column are none.
    func check(_ row: TableRow) throws(Rejection) {
        if let problem = row.problem { throw Rejection(.malformedCSV, "\(problem)") }
        guard
            row.count == columnCount || row.count < columnCount && row.mayBeShort
                || row.count > columnCount && (columnCount..<row.count).allSatisfy(row.isEmpty)
        else {
            throw Rejection(
                .wrongColumns,
                "\(row.count) fields where the header has \(columnCount)"
            )
        }
    }
}
