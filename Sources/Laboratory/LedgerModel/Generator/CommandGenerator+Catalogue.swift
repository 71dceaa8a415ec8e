import Ledger

/// Generates edits of the catalogue and of the chain's settings.
extension CommandGenerator {
    mutating func itemEdit() -> UpsertItem {
        let sku = rarely(3) ? lateSKU : sku()
        let price = sometimes(8) { _ in Money(amount: 0, currency: "") } ?? money()
        var edit = UpsertItem(
            sku: sku,
            title: chance.pick(["A", "B"]),
            attributes: attributes(),
            price: price.amount,
            currency: price.currency,
            state: rarely(ledger.items[sku] == nil ? 3 : 5) ? .archived : .active,
            expectedVersion: version(ledger.items[sku]?.version)
        )
        if rarely(3) { edit.barcodes = [chance.pick(["96385074", "0000096385074", "code-128"])] }
        if rarely(6) { (edit.unit, edit.decimals) = ("kg", chance.pick([0, 1, 1, 5])) }
        if rarely(6) { edit.tolerance = chance.pick([20, 50]) }
        // An edit without a mask would create the item that has to stay unknown.
        if sku == Self.ghost || rarely(2) {
            edit.fields = chance.pick([
                .title, .price, .price, .state, [.attributes, .state], .barcodes, .tolerance,
                [.unit, .decimals],
            ])
        }
        return edit
    }

    mutating func rename() -> RenameItem {
        let sku = sku()
        let names = ["new-1", "new-2", "new-3", "code-128"].map { SKU(unchecked: $0) }
        return RenameItem(
            sku: sku,
            newSKU: chance.pick(rarely(10) ? [lateSKU] : names + [sku, self.sku(), name("sku")]),
            expectedVersion: version(ledger.items[sku]?.version)
        )
    }

    /// Usually changes the unit of an item that has not been traded.
    mutating func unitChange() -> ChangeUnit {
        let traded = ledger.histories.filter { $0.value.lastTrade != nil }.map(\.key.sku)
        let sku = recent(ledger.items.keys.filter { !traded.contains($0) }, or: [sku()])
        let (unit, decimals) = chance.pick([
            ("", 0), ("", 0), ("kg", 0), ("kg", 1), ("m", 1), ("kg", 2),
        ])
        return ChangeUnit(
            sku: sku,
            measure: Measure(unit: unit, decimals: rarely(20) ? 1 : decimals),
            expectedVersion: version(ledger.items[sku]?.version)
        )
    }

    mutating func locationEdit() -> UpsertLocation {
        let id = rarely(4) ? LocationID(unchecked: "kiosk") : place()
        var edit = UpsertLocation(
            id: id,
            name: chance.pick(["A", "B"]),
            kind: chance.pick([.store, .warehouse]),
            priority: chance.pick([1, 2, 3]),
            sellsOnline: !rarely(4),
            state: rarely(3) ? chance.pick([.draining, .closed, .closed]) : .active,
            expectedVersion: version(ledger.locations[id]?.version)
        )
        edit.defaultTimeZone = chance.pick(["", "Europe/Lisbon"])
        if rarely(6) { edit.quantityBound = chance.pick([-1, 5, 5]) }
        if id.text == "nowhere" || rarely(2) {
            edit.fields = chance.pick([
                [.name, .kind], .priority, .sellsOnline, .state, [.state, .quantityBound],
                .quantityBound,
            ])
        }
        return edit
    }

    mutating func offer() -> SetOffer {
        let pair = NaiveLedger.Pair(sku(), place())
        let current = ledger.offers[pair]
        var edit = SetOffer(
            sku: pair.sku,
            location: pair.location,
            price: rarely(4) ? nil : money(),
            attributes: attributes(),
            fields: chance.pick([[], .price, .price, .attributes, .all]),
            expectedVersion: version(current?.version)
        )
        if edit.fields == .price, rarely(2) {
            edit.basePrice = chance.pick([.nothing, .price(current?.price ?? money())])
        }
        return edit
    }

    private mutating func attributes() -> [Attribute] {
        ["b", "a"].prefix(chance.below(3)).map { Attribute(name: $0, value: "x") }
    }

    mutating func access() -> SetAccess {
        let role = rarely(5) ? nil : chance.pick(NamedRole.allCases)
        let hasLocations = (role?.hasLocations == true) != rarely(10)
        let token = role == nil ? nil : sometimes(2) { $0.hash() }
        var change = SetAccess(
            name: Actor(unchecked: chance.pick(["till", "web-shop"])),
            as: role,
            locations: hasLocations ? [place()] : [],
            token: token,
            rotates: token != nil && rarely(2)
        )
        change.isForTill = role == .store && rarely(2)
        return change
    }

    mutating func settings() -> SetSettings {
        SetSettings(
            timeZone: chance.pick([nil, "", "America/Sao_Paulo"]),
            currency: rarely(8) ? "USD" : chance.pick(["", "EUR", "EUR", "euros"]),
            requestMinutes: rarely(10) ? -1 : chance.pick([nil, 0, 1, 1]),
            backingDays: rarely(10) ? 61 : chance.pick([nil, 0, 5]),
            shopName: rarely(20) ? "two\nlines" : chance.pick([nil, "", "Casa do Chá"]),
            logo: rarely(20)
                ? Logo(bytes: Array("<svg/>".utf8))
                : chance.pick([nil, Logo(), Logo(bytes: [0xFF, 0xD8, 0xFF, 0xE0])]),
            imageHosts: rarely(20) ? "*" : chance.pick([nil, "", "https://a.example http://b:81"]),
            dailyCounts: rarely(20) ? 4 : chance.pick([nil, 0, 30])
        )
    }

    mutating func orderPolicy() -> SetOrderPolicy {
        SetOrderPolicy(
            unpaidMinutes: chance.pick([0, 0, 1, 1, 60, .max]),
            recipientDays: chance.pick([0, 90])
        )
    }
}
