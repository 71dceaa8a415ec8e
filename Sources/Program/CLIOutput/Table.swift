import ProcessSupport

/// A text table for the terminal, with aligned columns.
package struct Table {
    package enum Alignment {
        case left
        case right
    }

    /// The meaning of a cell's value, which selects its colour on a terminal.
    package enum Tone {
        case plain
        case good
        case warning
        case bad
    }

    package struct Cell: ExpressibleByStringInterpolation {
        package var text: String
        var tone = Tone.plain

        package init(_ text: String, _ tone: Tone = .plain) {
            self.text = text
            self.tone = tone
        }

        /// Shows a count, or a dash if it is unknown.
        package init(count: UInt64?) { text = count.map(String.init) ?? "-" }

        package init(stringLiteral value: String) { text = value }
    }

    /// A column's title and alignment, with the function that makes its cell from a row.
    package struct Column<Row> {
        let title: String
        let alignment: Alignment
        let cell: (Row) -> Cell

        package static func left(_ title: String, cell: @escaping (Row) -> Cell) -> Self {
            Self(title: title, alignment: .left, cell: cell)
        }

        package static func right(_ title: String, cell: @escaping (Row) -> Cell) -> Self {
            Self(title: title, alignment: .right, cell: cell)
        }
    }

    private let columns: [(title: String, alignment: Alignment)]
    private var rows: [[Cell]] = []

    package init(_ columns: (title: String, alignment: Alignment)...) {
        self.columns = columns
    }

    package init(columns: [(title: String, alignment: Alignment)]) { self.columns = columns }

    package init<Row>(of rows: [Row], _ columns: Column<Row>...) {
        self.init(of: rows, columns: columns)
    }

    package init<Row>(of rows: [Row], columns: [Column<Row>]) {
        self.columns = columns.map { ($0.title, $0.alignment) }
        self.rows = rows.map { row in columns.map { $0.cell(row) } }
    }

    package mutating func add(_ cells: Cell...) { add(row: cells) }

    package mutating func add(row cells: [Cell]) {
        precondition(cells.count == columns.count, "a row must have one cell for each column")
        rows.append(cells)
    }

    /// Returns the table as lines of text, without a final line break.
    package func rendered(colour: Bool) -> String {
        let widths = columns.indices.map { column in
            rows.reduce(columns[column].title.count) { max($0, shown(in: $1[column]).count) }
        }
        let head = columns.indices.map { column in
            padded(columns[column].title, to: widths[column], column)
        }
        var lines = [trimmed(head.joined(separator: "  "))]
        if colour { lines[0] = "\u{1B}[1m" + lines[0] + "\u{1B}[0m" }
        for row in rows {
            let cells = columns.indices.map { column in
                let text = padded(shown(in: row[column]), to: widths[column], column)
                return colour ? painted(text, row[column].tone) : text
            }
            lines.append(trimmed(cells.joined(separator: "  ")))
        }
        return lines.joined(separator: "\n")
    }

    /// Replaces control characters, so that untrusted data can't move the cursor or change colours.
    private func shown(in cell: Cell) -> String { Printable.text(cell.text) }

    private func padded(_ text: String, to width: Int, _ column: Int) -> String {
        let padding = String(repeating: " ", count: width - text.count)
        return columns[column].alignment == .left ? text + padding : padding + text
    }

    private func trimmed(_ line: String) -> String {
        var line = line[...]
        while line.last == " " { line.removeLast() }
        return String(line)
    }

    private func painted(_ text: String, _ tone: Tone) -> String {
        switch tone {
        case .plain: text
        case .good: "\u{1B}[32m\(text)\u{1B}[0m"
        case .warning: "\u{1B}[33m\(text)\u{1B}[0m"
        case .bad: "\u{1B}[31m\(text)\u{1B}[0m"
        }
    }
}
