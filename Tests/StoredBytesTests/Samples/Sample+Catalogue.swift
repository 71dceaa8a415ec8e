@testable import Ledger

extension Sample {
    static let item = Item(
        sku: tea,
        title: "Chá",
        attributes: attributes,
        price: 650,
        currency: "EUR",
        state: .archived,
        version: 21
    )
    static let codedItem = with(item) {
        ($0.barcodes, $0.cases) = (["4006381333931"], ["14006381333938=12"])
        $0.image = "https://shop.example/tea.png"
    }
    static let fullItem = with(codedItem) {
        ($0.unit, $0.decimals, $0.tolerance, $0.scaleCode) = ("kg", 3, 10, "00123")
        ($0.product, $0.productTitle) = ("teas", "Teas")
        $0.options = [Attribute(name: "size", value: "L")]
    }
    static let items: Named<Item> = [
        ("item", item), ("item with codes", codedItem), ("item with unit and product", fullItem),
        ("item that was renamed", renamedItem),
    ]

    static let location = Location(
        id: north,
        name: "North",
        kind: .warehouse,
        priority: -22,
        sellsOnline: true,
        state: .closed,
        version: 23
    )
    static let fullLocation = with(location) {
        ($0.quantityBound, $0.address, $0.coordinates) = (500, "Rua 2", "41.1,-8.6")
        ($0.timeZone, $0.openingHours) = ("Europe/Lisbon", "Mo-Fr 09:00-18:00")
        ($0.scaleLabels, $0.taxId) = ("2IIIIIWWWWWWC", "11222333000181")
    }
    static let locations: Named<Location> = [
        ("location", location),
        ("location with a bound", with(location) { $0.quantityBound = 500 }),
        ("location with details", fullLocation),
    ]

    static let offer = Offer(
        sku: tea,
        location: north,
        price: price,
        attributes: attributes,
        version: 24
    )
    static let offers: Named<Offer> = [
        ("offer", offer), ("offer without a price", with(offer) { $0.price = nil }),
    ]

    static let level = with(StockLevel()) {
        ($0.onHand, $0.reserved, $0.allotted, $0.unavailable) = (-31, 32, 33, 34)
        ($0.incoming, $0.safetyStock, $0.backorderLimit, $0.version) = (35, 36, 37, 38)
    }
    /// A level stores only its buckets that aren't 0, so each has a sample that pins its bit.
    static let levels: Named<StockLevel> = [
        ("level", level),
        ("level without stock", StockLevel()),
        ("level on hand", with(StockLevel()) { $0.onHand = LedgerLimits.bucketMax }),
        ("level reserved", with(StockLevel()) { $0.reserved = 32 }),
        ("level allotted", with(StockLevel()) { $0.allotted = 33 }),
        ("level unavailable", with(StockLevel()) { $0.unavailable = 34 }),
        ("level incoming", with(StockLevel()) { $0.incoming = 35 }),
        ("level with safety stock", with(StockLevel()) { $0.safetyStock = 36 }),
        ("level with backorders", with(StockLevel()) { $0.backorderLimit = 37 }),
    ]
    static let view = LevelView(sku: tea, location: north, level: level)
}
