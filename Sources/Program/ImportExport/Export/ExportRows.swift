import CLIOutput
package import Ledger
import LedgerAPI
package import LedgerClient

/// The records of exports: those of items, locations, offers and stock can be imported again.
package enum ExportRows {
    package static let items = header(Item.briefFields)
    package static let locations = header(Location.briefFields)
    package static let offers = ["sku", "location"] + Offer.briefFields.flatMap(\.columns)
    /// `counted` is left empty for whoever counts; `book` and `book_version` are what was shown then.
    package static let stock = [
        "sku", "location", "counted", "book", "book_version", "reserved", "allotted",
        "unavailable", "incoming", "safety_stock", "backorder_limit", "available",
    ]
    /// The same for one location, for people who go along its shelves.
    package static let shelves = ["shelf", "title"] + stock
    package static let reservations = [
        "reservation", "owner", "state", "expires", "order", "sku", "location", "requested",
        "fulfilled", "released", "returned",
    ]
    package static let journal = [
        "sequence", "position", "time", "kind", "sku", "location", "on_hand", "reserved",
        "allotted", "unavailable", "incoming", "on_hand_after", "reserved_after", "actor",
        "request", "batch_index", "reason", "document", "refused",
    ]

    /// The columns of numbers; all others are text, codes too.
    package static let numbers: Set = [
        "price", "priority", "counted", "book", "book_version", "reserved", "allotted",
        "unavailable", "incoming", "safety_stock", "backorder_limit", "available", "requested",
        "fulfilled", "released", "returned", "sequence", "position", "on_hand", "on_hand_after",
        "reserved_after", "batch_index", "quantity_bound",
    ]

    private static func header<Thing: Entity>(_ fields: [Field<Thing>]) -> [String] {
        [Thing.identityNames.column] + fields.flatMap(\.columns)
    }

    /// Of an item, with the values of the properties named; later fields come last, where no reader counts columns.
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

    package static func fields(_ view: LevelView) -> [String] {
        let level = view.level
        return [view.sku.text, view.location.text, ""]
            + [
                level.onHand, Quantity(clamping: level.version), level.reserved, level.allotted,
                level.unavailable, level.incoming, level.safetyStock, level.backorderLimit,
                level.available,
            ].map { "\($0)" }
    }

    package static func fields(_ entry: ShelfEntry) -> [String] {
        [entry.shelf, entry.title] + fields(entry.view)
    }

    /// A record for each line.
    package static func fields(_ reservation: Reservation) -> [[String]] {
        reservation.lines.map { line in
            [
                reservation.id.text,
                "\(reservation.owner.kind.word.lowercased()):\(reservation.owner.reference)",
                reservation.state.word,
                reservation.state == .held ? reservation.expireTime.text : "",
                reservation.orderReference?.text ?? "",
                line.sku.text, line.location.text,
                "\(line.requested)", "\(line.fulfilled)", "\(line.released)", "\(line.returned)",
            ]
        }
    }

    /// A record for each movement, or one for a row that moved nothing.
    package static func fields(_ entry: JournalEntry) -> [[String]] {
        let head = [
            "\(entry.sequence)", "\(entry.position.rawValue)", entry.logTime.text, entry.kind,
        ]
        var refused = ""
        if case .refused(let problem) = entry.result { refused = problem.reason.rawValue }
        let tail = [
            entry.actor?.text ?? "", entry.request?.text ?? "",
            entry.batchIndex.map { "\($0)" } ?? "", entry.reason?.text ?? "",
            entry.document?.text ?? "", refused,
        ]
        guard !entry.movements.isEmpty else {
            return [head + Array(repeating: "", count: 9) + tail]
        }
        return entry.movements.map { movement in
            let change = movement.change
            let numbers = [
                change.onHand, change.reserved, change.allotted, change.unavailable,
                change.incoming, movement.balance.onHand, movement.balance.reserved,
            ]
            return head + [movement.sku.text, movement.location.text]
                + numbers.map { "\($0)" } + tail
        }
    }
}
