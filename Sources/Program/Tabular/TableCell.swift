import CSVText

/// One cell of a table, for building a row from the cells of another.
package struct TableCell: Sendable {
    package var text: String
    fileprivate var isNumber = false
    package fileprivate(set) var problem: CellProblem?

    package init(_ text: String) { self.text = text }
}

extension TableRow {
    package init(line: Int, cells: [TableCell]) {
        self.init()
        self.line = line
        for cell in cells {
            // Reading a field removes an escape, which the cell's text has already lost.
            let text = FormulaGuard.typedCell(cell.text)
            append(field: text, isNumber: cell.isNumber, problem: cell.problem)
        }
    }

    /// Returns a field without the spaces around it, or an empty cell for a column that the table doesn't have.
    package func cell(_ index: Int?) -> TableCell {
        guard let index else { return TableCell("") }
        var cell = TableCell(trimmed(index))
        cell.isNumber = isNumber(index)
        cell.problem = cellProblem(index)
        return cell
    }
}
