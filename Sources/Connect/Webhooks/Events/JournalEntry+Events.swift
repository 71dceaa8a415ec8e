import CLIOutput
import JSON
import Ledger
import LedgerAPI
import LedgerClient

/// Derives events from the journal, which serves as the outbox of every endpoint.
extension JournalEntry {
    /// The item that this row edited, whose price the journal doesn't record.
    var editedItem: SKU? {
        guard kind == "UPSERT_ITEM" || isRename, case .done = result else { return nil }
        return document.map { SKU(unchecked: $0.text) }
    }

    var isRename: Bool { kind == JournalRow.Kind.renameItem.word }

    /// The levels whose sellable units this row lowered, and which may thus have reached their minimum.
    var loweredLevels: [LevelIdentifiers] {
        kind == "CHANGE_UNIT" ? [] : movements.filter { $0.change.sellable < 0 }.map(\.level)
    }

    /// Returns the row's events, given the current state of ``editedItem`` and the minimums of ``loweredLevels``.
    ///
    /// `before` is the ``routedOrder`` as it was before this row. `aliases` has the former SKUs of each renamed item,
    /// under which its stock and price are reported too, for the receivers that know only those.
    func events(
        items: [SKU: Item],
        minimums: [LevelIdentifiers: Quantity],
        before: Reservation?,
        aliases: [SKU: [SKU]] = [:]
    ) -> [WebhookEvent] {
        var events = orderEvents(since: before) + priceEvents(items, aliases)
        for (index, movement) in movements.enumerated() {
            events += EventName.all(of: movement.sku, aliases).compactMap {
                stockEvent(movement, index: index, $0)
            }
        }
        return events
            + movements.enumerated().compactMap { lowEvent($1, index: $0, minimums[$1.level]) }
    }

    /// Returns the event for a movement that starts above the minimum and ends at or below it.
    private func lowEvent(_ movement: Movement, index: Int, _ minimum: Quantity?) -> WebhookEvent? {
        let after = movement.balance.sellable
        guard kind != "CHANGE_UNIT" else { return nil }
        guard let minimum, after <= minimum, after - movement.change.sellable > minimum else {
            return nil
        }
        let measure = measures[movement.sku]
        let data: JSONValue = [
            "sku": .string(movement.sku.text), "location": .string(movement.location.text),
            "sellable": measure.json(after), "minimum": measure.json(minimum),
            "incoming": measure.json(movement.balance.incoming), "cause": .string(kind),
        ]
        // The subject differs from that of `stock.changed`, so that in the mode `latest` neither replaces the other.
        return event(
            .stockLow,
            suffix: "low\(index)",
            about: "\(movement.location) \(movement.sku) low",
            at: [movement.location],
            data + measure.members
        )
    }

    private func stockEvent(_ movement: Movement, index: Int, _ name: EventName) -> WebhookEvent? {
        let (change, balance) = (movement.change, movement.balance)
        // Allotted units stay on sale, so moving them changes nothing for other systems.
        let changes = [change.onHand, change.reserved, change.unavailable, change.incoming]
        let setsPolicy = kind == "SET_STOCK_POLICY" || kind == "CHANGE_UNIT"
        guard changes.contains(where: { $0 != 0 }) || setsPolicy else { return nil }
        let available =
            balance.onHand - balance.reserved - balance.unavailable - movement.safetyStock
        let measure = measures[movement.sku]
        let data: JSONValue = [
            "sku": .string(name.sku.text),
            "location": .string(movement.location.text),
            "available": measure.json(max(0, available)),
            "onHand": measure.json(balance.onHand),
            "reserved": measure.json(balance.reserved),
            "unavailable": measure.json(balance.unavailable),
            "incoming": measure.json(balance.incoming),
            "onHandChange": measure.json(kind == "CHANGE_UNIT" ? 0 : change.onHand),
            "cause": .string(kind),
            "document": .text(document?.text),
        ]
        return event(
            .stockChanged,
            suffix: "\(index)\(name.suffix)",
            about: "\(movement.location) \(name.sku)",
            at: [movement.location],
            data + measure.members + name.members
        )
    }

    private func orderEvents(since before: Reservation?) -> [WebhookEvent] {
        guard let order else { return [] }
        // The location that loses an order must learn that, and a pick-up's store waits for the goods.
        var locations = Set(order.lines.map(\.location))
        locations.formUnion(before?.lines.map(\.location) ?? order.routing?.formerLocations ?? [])
        if let store = order.routing?.pickUp { locations.insert(store) }
        var anonymous = order
        anonymous.recipient = nil
        return orderEventTypes(since: before).map { type in
            let amounts: JSONValue =
                switch type {
                case .orderPaid: ["amounts": .array(orderPayment.map(\.json))]
                case .orderRefunded: ["amounts": .array(orderRefund.map(\.json))]
                default: [:]
                }
            var event = event(
                type,
                suffix: type.rawValue,
                about: order.id.text,
                at: locations,
                ["order": anonymous.json(measures)] + amounts
            )
            if order.recipient?.isRedacted == false {
                event.bodyWithRecipient = WebhookEvent.body(
                    type,
                    logTime,
                    ["order": order.json(measures)] + amounts + stamp
                )
            }
            return event
        }
    }

    private func priceEvents(_ items: [SKU: Item], _ aliases: [SKU: [SKU]]) -> [WebhookEvent] {
        let (sku, location, price): (SKU, LocationID?, Money?)
        if case .done(.offer(let offer)) = result {
            (sku, location, price) = (offer.sku, offer.location, offer.price)
        } else if let item = editedItem.flatMap({ items[$0] }) {
            let money = Money(amount: item.price, currency: item.currency)
            (sku, location, price) = (item.sku, nil, item.currency.isEmpty ? nil : money)
        } else {
            return []
        }
        return EventName.all(of: sku, aliases).map { name in
            let data: JSONValue = [
                "sku": .string(name.sku.text), "location": .text(location?.text),
                "price": price?.json ?? .null,
            ]
            return event(
                .priceUpdated,
                suffix: "price\(name.suffix)",
                about: "\(location?.text ?? "") \(name.sku)",
                at: location.map { [$0] } ?? [],
                data + name.members
            )
        }
    }

    private var stamp: JSONValue {
        ["position": .number(position.rawValue), "sequence": .number(sequence)]
    }

    private func event(
        _ type: EventType,
        suffix: String,
        about subject: String,
        at locations: Set<LocationID>,
        _ data: JSONValue
    ) -> WebhookEvent {
        // A restored ledger uses sequence numbers again, but not their log times.
        WebhookEvent(
            id: "\(logTime.microseconds)_\(sequence)_\(suffix)",
            type,
            about: subject,
            at: locations,
            origin: .journal(position),
            time: logTime,
            data: data + stamp
        )
    }
}

/// One of the SKUs under which an event about an item is sent.
private struct EventName {
    let sku: SKU
    /// What sets the event's id apart from those of its copies.
    var suffix = ""
    var members: JSONValue = [:]

    static func all(of sku: SKU, _ aliases: [SKU: [SKU]]) -> [EventName] {
        [EventName(sku: sku)]
            + (aliases[sku] ?? []).enumerated().map { index, alias in
                EventName(
                    sku: alias,
                    suffix: "_alias\(index)",
                    members: ["aliasOf": .string(sku.text)]
                )
            }
    }
}

extension JournalEntry.Movement {
    fileprivate var level: LevelIdentifiers { LevelIdentifiers(sku, at: location) }
}

extension JournalEntry.Buckets {
    fileprivate var sellable: Quantity { onHand - reserved - unavailable }
}
