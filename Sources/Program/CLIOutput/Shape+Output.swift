package import JSON
package import Ledger
package import Shapes

extension Presentation {
    package static func commandLine(
        _ measures: Measures = Measures(),
        currency: String = ""
    ) -> Self {
        var style = Self(isCommandLine: true, time: { $0.text }, measures: { measures[$0] })
        style.currency = currency
        return style
    }
}

extension Shaped {
    /// The record with the keys of the HTTP API, but with decimal text for a measured quantity.
    package var json: JSONValue { Self.shape.json(self, .commandLine()) }
}

extension Table {
    /// Selects a property of a shape as a column, whose title is by default the property's name in capitals.
    package struct Selection<Row>: ExpressibleByStringLiteral {
        fileprivate let name: String
        fileprivate var title: String?
        fileprivate var tone: (Row) -> Tone = { _ in .plain }

        package init(stringLiteral name: String) { self.name = name }

        package static func property(
            _ name: String,
            titled title: String? = nil,
            tone: @escaping (Row) -> Tone = { _ in .plain }
        ) -> Self {
            var selection = Self(stringLiteral: name)
            (selection.title, selection.tone) = (title, tone)
            return selection
        }
    }

    /// Creates a table of some properties of records; numbers are aligned to the right.
    package init<Row>(
        of rows: [Row],
        as shape: Shape<Row>,
        _ style: Presentation = .commandLine(),
        showing selections: [Selection<Row>]
    ) {
        let columns = selections.map { selection in
            let property = shape[selection.name]
            return Column<Row>(
                title: selection.title ?? property.words.joined(separator: " ").uppercased(),
                alignment: property.isNumber ? .right : .left
            ) { Cell(shape.label(property, $0, style), selection.tone($0)) }
        }
        self.init(of: rows, columns: columns)
    }

    package init<Row: Shaped>(of rows: [Row], showing selections: [Selection<Row>]) {
        self.init(of: rows, as: Row.shape, showing: selections)
    }
}
