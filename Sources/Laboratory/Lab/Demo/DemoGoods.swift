import Ledger

/// The demo's goods that are sold by measure or come in variants, which only its history sells.
struct DemoGoods: Sendable {
    let item: UpsertItem
    /// The stock of each of the demo's shops, in the item's smallest steps.
    let stock: [Quantity]
    /// The quantity that a customer buys.
    let portion: Quantity

    static let all = measured + shirts

    private static let measured = [
        DemoGoods(
            "sheep-cheese",
            "Sheep's cheese, cured",
            2_490,
            for: "kg",
            from: "Serpa",
            code: "1"
        ),
        DemoGoods("green-olives", "Green olives", 890, for: "kg", from: "Elvas", code: "2"),
        DemoGoods("linen-cloth", "Linen cloth, 150 cm wide", 1_850, for: "m", from: "Guimarães"),
    ]

    /// One size is sold out everywhere, and others in some shops.
    private static let shirts = [
        DemoGoods(shirt: "Blue", "S", stock: [8, 6, 0, 3, 20]),
        DemoGoods(shirt: "Blue", "M", stock: [12, 0, 7, 2, 30]),
        DemoGoods(shirt: "Blue", "L", stock: [4, 9, 6, 0, 25]),
        DemoGoods(shirt: "White", "S", stock: [0, 0, 0, 0, 0]),
        DemoGoods(shirt: "White", "M", stock: [10, 7, 1, 6, 30]),
        DemoGoods(shirt: "White", "L", stock: [6, 0, 0, 5, 18]),
    ]

    private init(
        _ sku: String,
        _ title: String,
        _ price: Int64,
        for unit: String,
        from origin: String,
        code: String = ""
    ) {
        let measure = Measure(unit: unit, decimals: Measure.defaultDecimals(for: unit))
        var item = DemoCatalogue.Product(sku, title, price, from: origin).edit
        item.unit = unit
        item.decimals = Int32(measure.decimals)
        item.tolerance = 10
        item.scaleCode = code
        self.item = item
        stock = [1_845, 1_220, 435, 960, 14_000].map { $0 * measure.one / 100 }
        portion = 35 * measure.one / 100
    }

    private init(shirt colour: String, _ size: String, stock: [Quantity]) {
        let sku = "linen-shirt-\(colour)-\(size)".lowercased()
        let title = "Linen shirt, \(colour.lowercased()), \(size)"
        var item = DemoCatalogue.Product(sku, title, 5_900, from: "Barcelos").edit
        item.product = "linen-shirt"
        item.productTitle = "Linen shirt"
        item.options = [
            Attribute(name: "Colour", value: colour), Attribute(name: "Size", value: size),
        ]
        self.item = item
        self.stock = stock
        portion = 1
    }
}
