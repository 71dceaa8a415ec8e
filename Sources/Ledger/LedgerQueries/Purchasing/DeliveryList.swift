package import Ledger
import LedgerDatabase
import SQLiteSupport

/// Lists the deliveries and opening costs that can be reversed or corrected, newest first and in one page.
///
/// An item's deliveries are those that its average costs are made of, and those among each level's newest journal rows.
/// The journal index alone would miss opening costs, which move no stock.
package struct DeliveryList: ListQuery {
    package enum Selection: Sendable {
        case item(SKU)
        /// The lines of the journal row with this sequence number.
        case entry(UInt64)
    }

    /// The units of one item that a purchase order or a journal row brought, and that are still booked.
    package struct Row: Equatable, Sendable {
        package var source: CostSource
        package var kind: JournalRow.Kind
        package var time: LogTime
        package var document: Reference?
        package var item: ItemLabel
        package var location: LocationID
        package var quantity: Quantity
        /// The total cost of the quantity.
        package var cost: Money?
    }

    /// The number of journal rows that are searched, shared among the item's levels.
    private static let searchedRows = 4_096

    package var selection: Selection

    package init(_ selection: Selection) { self.selection = selection }

    package func page(in context: ListContext) throws -> ListPage<Row> {
        switch selection {
        case .entry(let sequence):
            return context.page(try rows(ofEntry: sequence, item: nil, context))
        case .item(let sku):
            let item = try context.reader.knownItem(sku)
            var found: [Row] = []
            for source in try sources(of: item, context) {
                switch source {
                case .entry(let sequence): found += try rows(ofEntry: sequence, item: item, context)
                case .order(let id): found += try rows(of: id, item: item, context)
                }
            }
            found.sort { $0.time > $1.time }
            return context.page(Array(found.prefix(context.request.size)))
        }
    }

    private func sources(of item: ItemKey, _ context: ListContext) throws -> [CostSource] {
        let reader = context.reader
        let keys = try context.levels(of: item).map(\.key)
        let (cut, last) = (try reader.rows.cut().sequence, context.header.journalSequence)
        var sources: [CostSource] = []
        for key in keys {
            if case .cost(.sources(let mixed))? = try reader.rows.storeRecord(.costSources(key)) {
                sources += mixed.sources.reversed()
            }
            guard cut < last else { continue }
            let sequences = try reader.sequences(
                IndexTermRange(IndexTerm(key)),
                in: cut + 1...last,
                newestFirst: true,
                limit: max(1, Self.searchedRows / keys.count)
            )
            for sequence in sequences where context.decodesLeft > 0 {
                let row = try reader.anyRow(sequence)
                context.decodesLeft -= row.movements.count
                if row.kind == .receive { sources.append(.entry(sequence)) }
                if row.kind == .receivePurchase, let order = row.purchaseOrder {
                    sources.append(.order(order.id))
                }
            }
        }
        var seen: Set<CostSource> = []
        return sources.filter { seen.insert($0).inserted }
    }

    private func rows(
        ofEntry sequence: UInt64,
        item: ItemKey?,
        _ context: ListContext
    ) throws -> [Row] {
        let reader = context.reader
        guard sequence <= context.header.journalSequence, let row = try reader.journalRow(sequence),
            row.kind == .receive || row.kind == .setOpeningCost
        else { return [] }
        var currency = ""
        if case .cost(.totals(let totals))? = try reader.rows.storeRecord(.costTotals) {
            currency = totals.currency
        }
        let keys = row.kind == .receive ? row.movements.map(\.key) : row.values.map(\.key)
        var rows: [Row] = []
        for key in keys where key.item == item ?? key.item {
            let location = try context.site(key.location).location.id
            // The ledger corrects no units that were counted in another unit than today's.
            guard context.covers(location), try reader.item(key.item)?.unitChangedAt ?? 0 < sequence
            else { continue }
            var goods = DeliveredUnits(row, at: key)
            let record = try reader.rows.storeRecord(.delivered(by: sequence, to: key))
            if case .cost(.delivered(let rest))? = record { goods = rest }
            guard goods.units > 0 else { continue }
            rows.append(
                Row(
                    source: .entry(sequence),
                    kind: row.kind,
                    time: row.logTime,
                    document: row.document,
                    item: try context.label(key.item),
                    location: location,
                    quantity: goods.units,
                    cost: goods.cost.total(for: goods.units, in: currency)
                )
            )
        }
        return rows
    }

    private func rows(
        of id: PurchaseOrderID,
        item: ItemKey,
        _ context: ListContext
    ) throws -> [Row] {
        let reader = context.reader
        guard let order = try reader.purchaseOrder(numbered: UInt64(id.number)),
            context.covers(order.location),
            let line = try order.lines.first(where: { try reader.itemKey($0.sku) == item }),
            line.kept > 0
        else { return [] }
        let rate =
            line.invoiced > 0
            ? CostedUnits(units: line.invoiced, amount: line.invoicedCost)
            : line.cost.map { CostedUnits(units: line.ordered, amount: $0) }
        let row = Row(
            source: .order(id),
            kind: .receivePurchase,
            time: order.created,
            document: nil,
            item: try context.label(item),
            location: order.location,
            quantity: line.kept,
            cost: rate?.total(for: line.kept, in: order.currency)
        )
        return [row]
    }
}

extension CostedUnits {
    /// Returns the cost of a quantity at this rate, or nil if there are no costed units.
    fileprivate func total(for quantity: Quantity, in currency: String) -> Money? {
        units > 0 ? Money(amount: scaled(to: quantity).amount, currency: currency) : nil
    }
}
