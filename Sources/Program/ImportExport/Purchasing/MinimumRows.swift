package import Ledger
import LedgerAPI
import LedgerClient
package import Tabular

/// Maps the rows of a file of minimums and maximums, `sku,location,minimum,maximum`.
package struct MinimumRows: RowMapping {
    package static let kind = "minmax"
    package static let columns: [TableColumn] = [
        .sku, .location,
        TableColumn(
            name: "minimum",
            alsoCalled: [
                "min", "minimo", "minstock", "minimumstock", "estoqueminimo", "stockminimo",
                "existenciaminima", "reorderpoint", "pontodepedido", "puntodepedido",
                "puntodereorden",
            ]
        ),
        TableColumn(
            name: "maximum",
            alsoCalled: [
                "max", "maximo", "maxstock", "maximumstock", "estoquemaximo", "stockmaximo",
                "existenciamaxima",
            ]
        ),
        .shown("title"), .unit, .shown("decimals"),
    ]

    private let cells: PurchasingCells

    package init(_ header: TableHeader, _ format: FieldFormat) {
        cells = PurchasingCells(header, format)
    }

    package var subject: [Int] { cells.indexes("sku", "location") }
    package var numbers: [NumberField] { cells.numbers("minimum", "maximum") }

    package func skips(_ row: TableRow) -> Bool {
        !cells.sets("minimum", row) && !cells.sets("maximum", row)
    }

    package func command(of row: TableRow) throws(Rejection) -> Command {
        let sku = try cells.sku(row)
        let location = try cells.location(row)
        let measure = try cells.measure(row)
        let minimum = try cells.quantity("minimum", row, measure)
        let maximum = try cells.quantity("maximum", row, measure)
        guard (minimum == nil) == (maximum == nil) else {
            let empty = minimum == nil ? "minimum" : "maximum"
            throw Rejection(.invalidQuantity, "\(empty) is empty: give both numbers, or neither")
        }
        let point = ReorderPoint(
            sku: sku,
            location: location,
            minimum: minimum ?? 0,
            maximum: maximum ?? 0
        )
        guard point.minimum <= point.maximum else {
            throw Rejection(
                .invalidQuantity,
                "the minimum, \(measure.label(point.minimum)), must not exceed the maximum, \(measure.label(point.maximum))"
            )
        }
        return .setReorderPoints(SetReorderPoints(points: [point]))
    }
}

extension MinimumRows: PurchasingRows {
    static let needsWholeFile = false

    static func load(_ state: inout PurchasingState, from client: EstoqueClient) async throws {
        for point in try await client.reorderPoints().map(\.point) {
            state.points[LevelIdentifiers(point.sku, at: point.location)] = point
        }
    }

    func plan(_ entries: [ImportEntry]) -> [PlannedEntry] {
        entries.map { entry in
            guard case .setReorderPoints(let edit)? = entry.command else {
                return PlannedEntry(entry)
            }
            let point = edit.points[0]
            let present = cells.state.points[LevelIdentifiers(point.sku, at: point.location)]
            guard present != nil || point.maximum > 0 else {
                return PlannedEntry(entry, .alreadyThere)
            }
            let record = PlannedEntry.Record(
                noun: "minimum",
                name: "\(point.sku) @ \(point.location)",
                next: facts(point),
                present: present.map(facts)
            )
            return PlannedEntry(entry, .setReorderPoints(edit), record)
        }
    }

    private func facts(_ point: ReorderPoint) -> PlannedEntry.Facts {
        let measure = cells.format.measures[point.sku]
        return [
            ("minimum", measure.label(point.minimum)), ("maximum", measure.label(point.maximum)),
        ]
    }
}
