import CLIOutput
import Crypto
import JSON
import Ledger
import LedgerAPI
import LedgerClient

/// What the events of some rows need that the journal doesn't record, as it is at the time of reading.
struct EventContext {
    /// The edited items, under each of their SKUs.
    var items: [SKU: Item] = [:]
    /// The edited locations.
    var locations: [LocationID: Location] = [:]
    /// The minimums of the lowered levels.
    var minimums: [LevelIdentifiers: Quantity] = [:]
    /// The stock of the reported levels.
    var stock: [LevelIdentifiers: OnlineStock] = [:]
    /// The former SKUs of each renamed item, under which it is reported too, for the receivers that know only those.
    var aliases: [SKU: [SKU]] = [:]
}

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

    /// The location that this row created or edited.
    var editedLocation: LocationID? {
        guard isOf(.upsertLocation), case .done = result else { return nil }
        return document.map { LocationID(unchecked: $0.text) }
    }

    /// The levels whose movements send `stock.changed`.
    var reportedLevels: [LevelIdentifiers] { movements.filter(isReported).map(\.level) }

    /// Returns the row's events.
    ///
    /// `before` is the ``routedOrder`` as it was before this row. `affected` has the levels whose available units the
    /// row changed without moving them.
    func events(
        _ context: EventContext,
        before: Reservation?,
        affected: [(level: OnlineLevel, measure: Measure)]
    ) -> [WebhookEvent] {
        var events = orderEvents(since: before) + priceEvents(context.items, context.aliases)
        events += itemEvents(context.aliases) + locationEvents(context.locations)
        for (index, movement) in movements.enumerated() where isReported(movement) {
            let stock =
                context.stock[movement.level]?.with(movement.after) ?? OnlineStock(movement.after)
            events += stockEvents(
                OnlineLevel(sku: movement.sku, location: movement.location, stock: stock),
                in: measures[movement.sku],
                onHandChange: isOf(.changeUnit) ? 0 : movement.change.onHand,
                suffix: "\(index)",
                context.aliases
            )
        }
        for (level, measure) in affected {
            // The levels may differ when the row is read again, so an index would give one id to two of them.
            let digest = SHA256.hash(data: Array("\(level.location) \(level.sku)".utf8))
            let number = digest.prefix(8).reduce(UInt64(0)) { $0 << 8 | UInt64($1) }
            events += stockEvents(level, in: measure, suffix: "level\(number)", context.aliases)
        }
        return events
            + movements.enumerated().compactMap {
                lowEvent($1, index: $0, context.minimums[$1.level])
            }
    }

    private func isReported(_ movement: Movement) -> Bool {
        let change = movement.change
        // An agent's allotment stays on sale, unlike the allotted units that a till holds or that are frozen.
        let allotted = isOf(.grantAllotment) || isOf(.returnAllotment) ? 0 : change.allotted
        return change.onHand | change.reserved | change.unavailable | change.incoming | allotted
            != 0
            || isOf(.setStockPolicy) || isOf(.changeUnit)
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

    private func stockEvents(
        _ online: OnlineLevel,
        in measure: Measure,
        onHandChange: Quantity = 0,
        suffix: String,
        _ aliases: [SKU: [SKU]]
    ) -> [WebhookEvent] {
        let level = online.stock.level
        return EventName.all(of: online.sku, aliases).map { name in
            let data: JSONValue = [
                "sku": .string(name.sku.text),
                "location": .string(online.location.text),
                "available": measure.json(online.stock.available),
                "connected": .bool(online.stock.isConnected),
                "onHand": measure.json(level.onHand),
                "reserved": measure.json(level.reserved),
                "unavailable": measure.json(level.unavailable),
                "incoming": measure.json(level.incoming),
                "onHandChange": measure.json(onHandChange),
                "cause": .string(kind),
                "document": .text(document?.text),
            ]
            return event(
                .stockChanged,
                suffix: suffix + name.suffix,
                about: "\(online.location) \(name.sku)",
                at: [online.location],
                data + measure.members + name.members
            )
        }
    }

    private func itemEvents(_ aliases: [SKU: [SKU]]) -> [WebhookEvent] {
        guard case .item(let sku) = offeringChange else { return [] }
        return EventName.all(of: sku, aliases).map { name in
            let data: JSONValue = ["sku": .string(name.sku.text)]
            return event(
                reason == .offered ? .itemRestored : .itemArchived,
                suffix: "item\(name.suffix)",
                about: name.sku.text,
                at: [],
                data + name.members
            )
        }
    }

    private func locationEvents(_ locations: [LocationID: Location]) -> [WebhookEvent] {
        guard let id = document.map({ LocationID(unchecked: $0.text) }) else { return [] }
        let data: JSONValue = ["location": .string(id.text)]
        if let isConnected = connectsStore {
            let type: EventType = isConnected ? .locationConnected : .locationDisconnected
            return [event(type, suffix: "link", about: "\(id) link", at: [id], data)]
        }
        guard editedLocation != nil, let location = locations[id] else { return [] }
        let state: JSONValue = [
            "name": .string(location.name), "state": .string(location.state.word),
            "online": .bool(location.isOnline),
        ]
        return [event(.locationUpdated, suffix: "location", about: id.text, at: [id], data + state)]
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
                case .orderTakenBack: order.takenBack.last?.eventMembers ?? [:]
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

    fileprivate var after: StockLevel {
        var level = StockLevel()
        (level.onHand, level.reserved) = (balance.onHand, balance.reserved)
        (level.allotted, level.unavailable) = (balance.allotted, balance.unavailable)
        (level.incoming, level.safetyStock) = (balance.incoming, safetyStock)
        return level
    }
}

extension TakenBackEntry {
    fileprivate var eventMembers: JSONValue {
        [
            "entry": .string("\(kind)".uppercased()), "reference": .text(reference?.text),
            "amounts": .array(amounts.map(\.json)),
        ]
    }
}

extension JournalEntry.Buckets {
    fileprivate var sellable: Quantity { onHand - reserved - unavailable }
}
