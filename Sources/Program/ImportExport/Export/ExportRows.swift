import CLIOutput
package import Ledger
import LedgerAPI
package import LedgerClient

/// The columns and rows of export files.
///
/// Exports of items, locations, offers and stock can be imported again. A row with quantities has their unit after these
/// columns, which a file leaves out unless its header has that column.
package enum ExportRows {
    package static let items = header(Item.briefFields)
    package static let locations = header(Location.briefFields)
    package static let offers = ["sku", "location"] + Offer.briefFields.flatMap(\.columns)
    /// The columns of a stock export.
    ///
    /// `counted` is left empty for staff to fill in, and `book` and `book_version` record the level at export time.
    package static let stock = [
        "sku", "location", "counted", "book", "book_version", "reserved", "allotted",
        "unavailable", "incoming", "safety_stock", "backorder_limit", "available",
    ]
    /// The columns of one location's count sheet: the stock columns, preceded by shelf and title.
    package static let shelves = ["shelf", "title"] + stock
    package static let reservations = [
        "reservation", "owner", "state", "expires", "order", "sku", "location", "requested",
        "fulfilled", "released", "returned",
    ]
    /// The columns of reservations that follow the unit, so that the older ones keep their positions.
    package static let laterOfReservations = ["waiting"]
    /// The columns of the journal's export.
    ///
    /// `paid` and `discount` belong to a whole entry, and appear on only one of its rows so that they can be added up.
    package static let journal = [
        "sequence", "position", "time", "kind", "sku", "location", "on_hand", "reserved",
        "allotted", "unavailable", "incoming", "on_hand_after", "reserved_after", "actor",
        "request", "batch_index", "reason", "document", "refused", "sale", "order", "receipt",
        "price", "currency", "paid", "discount",
    ]

    /// The names of the numeric columns.
    ///
    /// All other columns, including codes, are exported as text.
    package static let numbers: Set = [
        "price", "priority", "counted", "book", "book_version", "reserved", "allotted",
        "unavailable", "incoming", "safety_stock", "backorder_limit", "available", "requested",
        "fulfilled", "released", "returned", "sequence", "position", "on_hand", "on_hand_after",
        "reserved_after", "batch_index", "quantity_bound", "paid", "discount", "decimals",
        "tolerance", "waiting",
    ]

    /// Returns the later fields that an export of items needs, given the names of those that some item uses.
    package static func laterItemFields(used: Set<String>) -> [Field<Item>] {
        // Without its decimals, an item that is counted in whole kilos would be imported with three.
        Item.fields.filter { $0.isLater && used.contains($0.name == "decimals" ? "unit" : $0.name) }
    }

    private static func header<Thing: Entity>(_ fields: [Field<Thing>]) -> [String] {
        [Thing.identityNames.column] + fields.flatMap(\.columns)
    }

    /// Returns an item's row, with the values of the named attributes.
    ///
    /// Fields from later releases come last, so that existing columns keep their positions.
    package static func fields(
        _ item: Item,
        attributes: [String],
        later: [Field<Item>] = []
    ) -> [String] {
        let first = [item.sku.text] + Item.briefFields.flatMap(item.cells)
        return first + attributes.map { item.attributes.value(of: $0) } + later.flatMap(item.cells)
    }

    package static func fields(_ location: Location) -> [String] {
        [location.id.text] + Location.briefFields.flatMap(location.cells)
    }

    package static func fields(_ offer: Offer, attributes: [String]) -> [String] {
        let first = [offer.sku.text, offer.location.text] + Offer.briefFields.flatMap(offer.cells)
        return first + attributes.map { offer.attributes.value(of: $0) }
    }

    package static func fields(_ view: LevelView, _ measure: Measure) -> [String] {
        let level = view.level
        let book = [measure.text(level.onHand), "\(level.version)"]
        let others = [
            level.reserved, level.allotted, level.unavailable, level.incoming, level.safetyStock,
            level.backorderLimit, level.available,
        ].map(measure.text)
        return [view.sku.text, view.location.text, ""] + book + others + [measure.unit]
    }

    package static func fields(_ entry: ShelfEntry) -> [String] {
        [entry.shelf, entry.title] + fields(entry.view, entry.measure)
    }

    /// Returns one row for each line of a reservation.
    package static func fields(_ reservation: Reservation, _ measures: Measures) -> [[String]] {
        reservation.lines.map { line in
            let measure = measures[line.sku]
            let quantities = [line.requested, line.fulfilled, line.released, line.returned]
            let head: [String] = [
                reservation.id.text,
                "\(reservation.owner.kind.word.lowercased()):\(reservation.owner.reference)",
                reservation.state.word,
                reservation.state == .held ? reservation.expireTime.text : "",
                reservation.orderReference?.text ?? "",
                line.sku.text, line.location.text,
            ]
            return head + quantities.map(measure.text) + [measure.unit, measure.text(line.waiting)]
        }
    }

    /// Returns one row for each stock movement of a journal entry, or a single row if it moved nothing.
    package static func fields(_ entry: JournalEntry) -> [[String]] {
        let head = [
            "\(entry.sequence)", "\(entry.position.rawValue)", entry.logTime.text, entry.kind,
        ]
        var refused = ""
        if case .refused(let problem) = entry.result { refused = problem.reason.rawValue }
        let payment = entry.payment
        let tail: [String?] = [
            entry.actor?.text, entry.request?.text, entry.batchIndex.map { "\($0)" },
            entry.reason?.text, entry.document?.text, refused, entry.saleID?.text,
            entry.order?.orderReference?.text, payment?.receipt.text,
        ]
        let discount = payment.map { payment in
            let amount = payment.discounts.reduce(0) { $0 + $1.amount }
            return Money(amount: amount, currency: payment.currency)
        }
        return entry.lines.map { line in
            let money: [String?] = [
                line.price?.number, (line.price ?? line.paid)?.currency, line.paid?.number,
                line.paid == nil ? nil : discount?.number,
            ]
            let measure = line.movement.map { entry.measures[$0.sku] } ?? .piece
            let rest: [String] = (tail + money).map { $0 ?? "" }
            return head + fields(line.movement, measure) + rest + [measure.unit]
        }
    }

    private static func fields(_ movement: JournalEntry.Movement?, _ measure: Measure) -> [String] {
        guard let movement else { return Array(repeating: "", count: 9) }
        let change = movement.change
        let numbers = [
            change.onHand, change.reserved, change.allotted, change.unavailable, change.incoming,
            movement.balance.onHand, movement.balance.reserved,
        ]
        return [movement.sku.text, movement.location.text] + numbers.map(measure.text)
    }
}
