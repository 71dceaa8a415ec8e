import Ledger

/// The products and shops of the demo's small retail chain.
enum DemoCatalogue {
    struct Product: Sendable {
        let sku: SKU
        let title: String
        /// The price in cents.
        let price: Int64
        /// The place of origin, which the product page shows.
        let origin: String

        init(_ sku: String, _ title: String, _ price: Int64, from origin: String) {
            self.sku = SKU(unchecked: sku)
            self.title = title
            self.price = price
            self.origin = origin
        }

        var edit: UpsertItem {
            let attributes = [Attribute(name: "made in", value: origin)]
            return UpsertItem(
                sku: sku,
                title: title,
                attributes: attributes,
                price: price,
                currency: "EUR"
            )
        }

        var command: Command { .upsertItem(edit) }
    }

    /// A store or a warehouse.
    struct Shop: Sendable {
        let id: LocationID
        let name: String
        let kind: Location.Kind
        let address: String
        let coordinates: String

        init(
            _ id: String,
            _ name: String,
            _ kind: Location.Kind,
            _ address: String,
            at coordinates: String
        ) {
            self.id = LocationID(unchecked: id)
            self.name = name
            self.kind = kind
            self.address = address
            self.coordinates = coordinates
        }

        var command: Command {
            var edit = UpsertLocation(id: id, name: name, kind: kind, sellsOnline: true)
            edit.address = address
            edit.coordinates = coordinates
            if kind == .store { edit.scaleLabels = "20IIIIIWWWWWC 21IIIIIPPPPPC" }
            edit.timeZone = "Europe/Lisbon"
            edit.openingHours =
                kind == .store ? "Mo-Fr 09:00-19:00; Sa 10:00-14:00" : "Mo-Fr 08:00-17:00"
            return .upsertLocation(edit)
        }
    }

    static let products: [Product] = [
        Product("espresso-cup", "Espresso cup, white", 690, from: "Alcobaça"),
        Product("moka-pot", "Moka pot for three", 2_990, from: "Águeda"),
        Product("coffee-beans-1kg", "Coffee beans, dark roast, 1 kg", 1_890, from: "Lisboa"),
        Product("tea-kettle", "Tea kettle, enamel, blue", 3_490, from: "Porto"),
        Product("linen-towel", "Kitchen towel, linen", 1_250, from: "Guimarães"),
        Product("bread-knife", "Bread knife, 21 cm", 4_490, from: "Caldas da Rainha"),
        Product("oak-board", "Cutting board, oak", 3_900, from: "Monchique"),
        Product("olive-oil", "Olive oil, 750 ml", 1_390, from: "Trás-os-Montes"),
        Product("sea-salt", "Sea salt flakes, 250 g", 590, from: "Castro Marim"),
        Product("cast-iron-pan", "Cast iron pan, 26 cm", 5_990, from: "Braga"),
        Product("preserving-jar", "Preserving jar, 1 l", 450, from: "Marinha Grande"),
        Product("beeswax-candle", "Candle, beeswax", 890, from: "Serra da Estrela"),
    ]

    /// Four stores, and the warehouse from which the web shop sells.
    static let shops: [Shop] = [
        Shop(
            "lisboa",
            "Lisboa, Rua Garrett",
            .store,
            "Rua Garrett 50, 1200-204 Lisboa",
            at: "38.7107,-9.1406"
        ),
        Shop(
            "porto",
            "Porto, Rua das Flores",
            .store,
            "Rua das Flores 120, 4050-263 Porto",
            at: "41.1441,-8.6139"
        ),
        Shop(
            "coimbra",
            "Coimbra, Baixa",
            .store,
            "Rua Ferreira Borges 80, 3000-179 Coimbra",
            at: "40.2085,-8.4292"
        ),
        Shop(
            "faro",
            "Faro, Rua de Santo António",
            .store,
            "Rua de Santo António 30, 8000-283 Faro",
            at: "37.0164,-7.9322"
        ),
        Shop(
            "warehouse",
            "Warehouse, Setúbal",
            .warehouse,
            "Estrada da Mitrena 12, 2910-738 Setúbal",
            at: "38.5079,-8.8412"
        ),
    ]

    /// The stores that sell through an agent as well as taking online orders, the last of which the demo disconnects.
    static let shopsWithAgents: [LocationID] = [shops[1].id, shops[3].id]
    /// The percentage of a store's stock that is kept out of its agent's allotment, for online orders.
    static let onlineShare: UInt8 = 40

    /// The units of each product in a shop's opening stock, and in each delivery.
    static let delivery: Quantity = 200
    /// A shop gets a delivery of a product when fewer units than this are available.
    static let low: Quantity = 60

    /// The commands that create the catalogue and the opening stock.
    static var commands: [Command] {
        let receipts = shops.map { shop in
            Command.receive(
                Receive(
                    lines: products.map {
                        StockLine(sku: $0.sku, location: shop.id, quantity: delivery)
                    },
                    document: Reference(unchecked: "opening")
                )
            )
        }
        let items = products.map { product in
            var edit = product.edit
            edit.image = "/assets/shop/sample/\(product.sku).svg"
            return edit.command
        }
        return items + shops.map(\.command) + receipts
    }
}
