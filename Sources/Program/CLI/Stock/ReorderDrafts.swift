import ImportExport
import Ledger
import LedgerAPI

/// Groups suggestions into one draft for each pair of a source and a location.
///
/// The back office has a twin, `refills.js`, because it drafts only the rows that were selected.
struct ReorderDrafts {
    struct Route: Hashable {
        enum Source: Hashable {
            case location(LocationID)
            case supplier(SupplierID)
        }

        let source: Source
        let to: LocationID
    }

    private(set) var lines = Groups<Route, ItemLine>()
    /// The number of suggested purchases of items that no supplier sells.
    private(set) var withoutSupplier = 0

    mutating func add(_ row: ReorderSuggestion) {
        func add(_ quantity: Quantity, from source: Route.Source) {
            lines.add(
                ItemLine(sku: row.sku, quantity: quantity),
                to: Route(source: source, to: row.location)
            )
        }
        for part in row.transfers { add(part.quantity, from: .location(part.from)) }
        guard row.purchase > 0 else { return }
        guard let supplier = row.supplier else {
            withoutSupplier += 1
            return
        }
        add(row.purchase, from: .supplier(supplier))
    }
}
