package import Ledger
package import ProcessSupport
package import Tabular

/// Maps the rows of another system's stock export, `sku,location,quantity`, to counts that are never sent.
package struct ShownStockRows: RowMapping {
    package static let kind = "shown stock"
    package static let columns = [
        TableColumn.sku, TableColumn.location,
        TableColumn(
            name: "quantity",
            alsoCalled: ["available", "disponivel"] + ColumnName.quantities + ["onhand", "saldo"]
        ),
        TableColumn.unit,
    ]

    private let format: FieldFormat
    private let sku: Int
    private let location: Int
    private let quantity: Int
    private let unit: Int?

    package init(_ header: TableHeader, _ format: FieldFormat) throws(FileError) {
        self.format = format
        sku = header.required("sku")
        location = header.required("location")
        quantity = header.required("quantity")
        unit = header.index(of: "unit")
    }

    package var subject: [Int] { [sku, location] }
    package var numbers: [NumberField] { [NumberField(index: quantity, sku: sku)] }

    package func command(of row: TableRow) throws(Rejection) -> Command {
        let limit = LedgerLimits.bucketMax
        let item = try format.sku(row.trimmed(sku))
        let measure = try format.measure(of: item, row, unit: unit)
        let units =
            row.isEmpty(quantity)
            ? 0
            : try format.number(row, quantity, "quantity", in: -limit...limit, measure: measure)
        let line = CountLine(
            sku: item,
            location: try format.locationNames.location(row.trimmed(location)),
            // Customers see a negative balance as nothing in stock.
            counted: max(0, units),
            book: 0
        )
        return .count(Count(lines: [line]))
    }
}

/// The stock that another system showed, as its export lists it.
package struct ShownStock: Sendable {
    package private(set) var units: [SKU: [LocationID: Quantity]] = [:]
    package private(set) var locations: Set<LocationID> = []
    /// The rows that can't be read, each as a message with its line number.
    package private(set) var refused: [String] = []

    /// Reads a file of ``ShownStockRows``, and refuses rows of locations that are not `known`.
    package init(_ entries: some EntrySource, known: Set<LocationID>) async throws {
        while let batch = try await entries.next() {
            for entry in batch.entries {
                if case .command(.count(let count), _) = entry.content {
                    add(count.lines[0], onLine: entry.line, known: known)
                } else if case .settled(.refused(let rejection)) = entry.content {
                    refused.append("line \(entry.line): \(rejection.message)")
                }
            }
        }
    }

    private mutating func add(_ count: CountLine, onLine line: Int, known: Set<LocationID>) {
        guard known.contains(count.location) else {
            return refused.append("line \(line): the ledger has no location \(count.location)")
        }
        // The first pass finds repeated rows only if they spell the location in the same way.
        guard
            units[count.sku, default: [:]].updateValue(count.counted, forKey: count.location) == nil
        else {
            return refused.append("line \(line): \(count.sku) at \(count.location) is listed twice")
        }
        locations.insert(count.location)
    }
}
