import CLIOutput
import JSON
import Ledger
import LedgerAPI
import LedgerClient

/// Derives events from the journal, which serves as the outbox of every endpoint.
extension JournalEntry {
    /// The item that this row edited, whose price the journal doesn't record.
    var editedItem: SKU? {
        guard kind == "UPSERT_ITEM", case .done = result else { return nil }
        return document.map { SKU(unchecked: $0.text) }
    }

    /// The levels whose sellable units this row lowered, and which may thus have reached their minimum.
    var loweredLevels: [LevelIdentifiers] {
        movements.filter { $0.change.sellable < 0 }.map(\.level)
    }

    /// Returns the row's events, given the current state of ``editedItem`` and the minimums of ``loweredLevels``.
    ///
    /// `before` is the ``routedOrder`` as it was before this row.
    func events(
        items: [SKU: Item],
        minimums: [LevelIdentifiers: Quantity],
        before: Reservation?
    ) -> [WebhookEvent] {
        orderEvents(since: before) + [priceEvent(items)].compactMap(\.self)
            + movements.enumerated().compactMap { stockEvent($1, index: $0) }
            + movements.enumerated().compactMap { lowEvent($1, index: $0, minimums[$1.level]) }
    }

    /// Returns the event for a movement that starts above the minimum and ends at or below it.
    private func lowEvent(_ movement: Movement, index: Int, _ minimum: Quantity?) -> WebhookEvent? {
        let after = movement.balance.sellable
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

    private func stockEvent(_ movement: Movement, index: Int) -> WebhookEvent? {
        let (change, balance) = (movement.change, movement.balance)
        // Allotted units stay on sale, so moving them changes nothing for other systems.
        let changes = [change.onHand, change.reserved, change.unavailable, change.incoming]
        guard changes.contains(where: { $0 != 0 }) || kind == "SET_STOCK_POLICY" else { return nil }
        let available =
            balance.onHand - balance.reserved - balance.unavailable - movement.safetyStock
        let measure = measures[movement.sku]
        let data: JSONValue = [
            "sku": .string(movement.sku.text),
            "location": .string(movement.location.text),
            "available": measure.json(max(0, available)),
            "onHand": measure.json(balance.onHand),
            "reserved": measure.json(balance.reserved),
            "unavailable": measure.json(balance.unavailable),
            "incoming": measure.json(balance.incoming),
            "onHandChange": measure.json(change.onHand),
            "cause": .string(kind),
            "document": .text(document?.text),
        ]
        return event(
            .stockChanged,
            suffix: "\(index)",
            about: "\(movement.location) \(movement.sku)",
            at: [movement.location],
            data + measure.members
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
            var event = event(
                type,
                suffix: type.rawValue,
                about: order.id.text,
                at: locations,
                ["order": anonymous.json(measures)]
            )
            if order.recipient?.isRedacted == false {
                event.bodyWithRecipient = WebhookEvent.body(
                    type,
                    logTime,
                    ["order": order.json(measures)] + stamp
                )
            }
            return event
        }
    }

    private func priceEvent(_ items: [SKU: Item]) -> WebhookEvent? {
        let (sku, location, price): (SKU, LocationID?, Money?)
        if case .done(.offer(let offer)) = result {
            (sku, location, price) = (offer.sku, offer.location, offer.price)
        } else if let item = editedItem.flatMap({ items[$0] }) {
            let money = Money(amount: item.price, currency: item.currency)
            (sku, location, price) = (item.sku, nil, item.currency.isEmpty ? nil : money)
        } else {
            return nil
        }
        return event(
            .priceUpdated,
            suffix: "price",
            about: "\(location?.text ?? "") \(sku)",
            at: location.map { [$0] } ?? [],
            [
                "sku": .string(sku.text), "location": .text(location?.text),
                "price": price?.json ?? .null,
            ]
        )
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

extension JournalEntry.Movement {
    fileprivate var level: LevelIdentifiers { LevelIdentifiers(sku, at: location) }
}

extension JournalEntry.Buckets {
    fileprivate var sellable: Quantity { onHand - reserved - unavailable }
}
