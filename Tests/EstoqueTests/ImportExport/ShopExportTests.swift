import Ledger
import TestSupport
import Testing

@testable import ImportExport
@testable import ProcessSupport
@testable import Tabular

@Suite struct `Importing other systems' exports` {
    private let cluster = FakeCluster()
    private let euros = FileOptions(currency: "EUR")

    private func addLocation(_ id: String, _ name: String) {
        cluster.apply(.upsertLocation(UpsertLocation(id: LocationID(unchecked: id), name: name)))
    }

    /// Returns an item's title, price, barcodes, unit and variant as one text.
    private func described(_ sku: String) -> String? {
        cluster.item(sku).map { item in
            let goods = [item.unit, item.product, item.productTitle, item.options.optionsText]
            var fields = [item.title, "\(item.price) \(item.currency)"] + item.barcodes
            fields += goods.filter { !$0.isEmpty } + item.attributes.map(\.name)
            return fields.joined(separator: " | ")
        }
    }

    private static let shopify = """
        Handle,Title,Option1 Name,Option1 Value,Option2 Name,Option2 Value,Variant SKU,\
        Variant Inventory Qty,Variant Price,Variant Compare At Price,Variant Barcode,Image Src,Status
        apron,Work apron,Size,S,Colour,Navy,'0071,4,19.00,25.00,'0036000291452,a.jpg,active
        apron,,,Extra large,,Navy,,-2,21.50,,,b.jpg,
        apron,,,,,,,,,,,c.jpg,
        peg,Peg,Title,Default Title,,,,7,0.40,,,,active

        """

    @Test func `Shopify's variants become items with their product's title and their options`()
        async throws
    {
        let result = try await runImport(Self.shopify, as: ItemRows.self, into: cluster, euros)
        #expect(result.summaries == ["2 ok", "3 ok", "4 -", "5 ok"])
        #expect(result.tallyAddsUp)
        #expect(
            described("0071")
                == "Work apron - S, Navy | 1900 EUR | 0036000291452 | apron | Work apron | Size=S|Colour=Navy"
        )
        #expect(
            described("apron-extra-large-navy")
                == "Work apron - Extra large, Navy | 2150 EUR | apron | Work apron | Size=Extra large|Colour=Navy"
        )
        #expect(described("peg") == "Peg | 40 EUR")
        for phrase in ["Read as: Shopify's product export", "extra-large-navy: 2"] {
            #expect(result.understood?.contains(phrase) == true)
        }
        let again = try await runImport(Self.shopify, as: ItemRows.self, into: cluster)
        #expect(again.summaries == ["2 there", "3 there", "4 -", "5 there"])
    }

    @Test func `a row of totals below an export is not a product`() async throws {
        let text = Self.shopify + "Total,,,,,,,9,40.90,,,,\n"
        let result = try await runImport(text, as: ItemRows.self, into: cluster, euros)
        #expect(result.summaries.last == "6 -")
        #expect(result.understood?.contains("line 6 has totals") == true)
    }

    @Test func `a sorted export gives the same items`() async throws {
        let lines = Self.shopify.split(separator: "\n")
        let text = (lines.prefix(1) + lines.dropFirst().reversed()).joined(separator: "\n")
        _ = try await runImport(text, as: ItemRows.self, into: cluster, euros)
        #expect(cluster.item("apron-extra-large-navy")?.title == "Work apron - Extra large, Navy")
    }

    @Test func `the user's mapping wins over the system's columns`() async throws {
        var options = euros
        options.columns.add("Variant Compare At Price", "price")
        options.columns.add("Variant Barcode", "")
        _ = try await runImport(Self.shopify, as: ItemRows.self, into: cluster, options)
        #expect(
            described("0071")
                == "Work apron - S, Navy | 2500 EUR | apron | Work apron | Size=S|Colour=Navy"
        )
    }

    @Test
    func `an export without locations is the stock of the only location, or of the named one`()
        async throws
    {
        addLocation("s1", "High Street")
        _ = try await runImport(Self.shopify, as: ItemRows.self, into: cluster, euros)
        let result = try await runImport(Self.shopify, as: StockRows.self, into: cluster)
        #expect(result.summaries == ["2 ok", "3 ok", "4 -", "5 ok"])
        #expect(cluster.onHand("apron-extra-large-navy", "s1") == -2)
        addLocation("s2", "Harbour")
        let error = await #expect(throws: FileError.self) {
            try await runImport(Self.shopify, as: StockRows.self, into: cluster)
        }
        #expect(error?.description.contains("--at LOCATION") == true)
        var options = FileOptions()
        options.location = "Harbour"
        _ = try await runImport(Self.shopify, as: StockRows.self, into: cluster, options)
        #expect([cluster.onHand("0071", "s1"), cluster.onHand("0071", "s2")] == [4, 4])
    }

    @Test(arguments: [
        """
        Handle,Title,Option1 Name,Option1 Value,Option2 Name,Option2 Value,SKU,COO,Location,\
        Available (not editable),On hand (current),On hand (new)
        apron,Work apron,Size,Extra large,Colour,Navy,,,High Street,5,5,
        apron,Work apron,Size,Extra large,Colour,Navy,,,Harbour,not stocked,not stocked,
        peg,Peg,Title,Default Title,,,,,Harbour,1,1,8
        """,
        """
        Handle,Title,Option1 Name,Option1 Value,Option2 Name,Option2 Value,SKU,COO,High Street,Harbour
        apron,Work apron,Size,Extra large,Colour,Navy,,,5,not stocked
        peg,Peg,Title,Default Title,,,,,0,8
        """,
    ])
    func `Shopify's inventory finds the items of its product export`(text: String) async throws {
        addLocation("s1", "High Street")
        addLocation("s2", "Harbour")
        _ = try await runImport(Self.shopify, as: ItemRows.self, into: cluster, euros)
        let result = try await runImport(text, as: StockRows.self, into: cluster)
        #expect(result.tally.imported == 2 && result.tally.refused == 0 && result.tallyAddsUp)
        #expect(cluster.onHand("apron-extra-large-navy", "s1") == 5)
        #expect(cluster.onHand("peg", "s2") == 8)
        var options = FileOptions()
        options.location = "s1"
        await #expect(throws: FileError.self) {
            try await runImport(text, as: StockRows.self, into: cluster, options)
        }
    }

    @Test func `a handle that can't be a SKU gives a stable one for each variant`() async throws {
        let long = String(repeating: "long-", count: 14)
        let text = """
            Handle,Title,Option1 Name,Option1 Value,Variant SKU,Variant Price
            \(long),Long,Size,S,,1
            \(long),,,M,,1
            湯呑,Cup,Title,Default Title,,1
            """
        let first = try await runImport(text, as: ItemRows.self, into: cluster, euros)
        let second = try await runImport(text, as: ItemRows.self, into: cluster, euros)
        #expect([first.tally.imported, second.tally.alreadyThere] == [3, 3])
    }

    @Test(arguments: [
        "ID,Type,SKU,\"GTIN, UPC, EAN, or ISBN\",Name,Published,Stock,Sale price,Regular price,Parent,"
            + "Attribute 1 name,Attribute 1 value(s)",
        "ID,Tipo,SKU,\"GTIN, UPC, EAN o ISBN\",Nombre,Publicado,Inventario,Precio rebajado,Precio normal,"
            + "Superior,Nombre del atributo 1,Valor(es) del atributo 1",
        "ID,Tipo,REF,\"GTIN, UPC, EAN ou ISBN\",Nome,Publicado,Estoque,Preço promocional,Preço,"
            + "Produto ascendente,Nome do atributo 1,Valores do atributo 1",
    ])
    func `WooCommerce's variations have their regular price, and their parent is no item`(
        header: String
    ) async throws {
        addLocation("s1", "High Street")
        let text = """
            \(header)
            11,simple,stool,4006381333931,Pine stool,1,3,,40,
            21,"variation, virtual",,,,1,'-1,79,99,id:20,Length,"1\\,5 m"
            20,variable,bench,,Bench,1,6,,,,Length,"1\\,5 m, 2 m"
            22,variation,bench-2,,Bench - 2 m,1,parent,,120,bench,Length,2 m
            30,grouped,set,,Garden set,1,,,,,,
            31,simple,cut,,Cut short,1,2,,1
            """
        let items = try await runImport(text, as: ItemRows.self, into: cluster, euros)
        #expect(items.summaries == ["2 ok", "3 ok", "4 -", "5 ok", "6 -", "7 WRONG_COLUMNS"])
        #expect(described("stool") == "Pine stool | 4000 EUR | 4006381333931")
        #expect(described("wc-21") == "Bench - 1,5 m | 9900 EUR | bench | Bench | Length=1,5 m")
        #expect(described("bench-2") == "Bench - 2 m | 12000 EUR | bench | Bench | Length=2 m")
        let stock = try await runImport(text, as: StockRows.self, into: cluster)
        #expect(
            stock.summaries == [
                "2 ok", "3 ok", "4 INVALID_QUANTITY", "5 -", "6 -", "7 WRONG_COLUMNS",
            ]
        )
        #expect(stock.message(of: 4)?.contains("shared by all variants of 'Bench'") == true)
        #expect([cluster.onHand("stool", "s1"), cluster.onHand("wc-21", "s1")] == [3, -1])
    }

    @Test func `Magento's variants get their options from their product's row`() async throws {
        addLocation("s1", "High Street")
        addLocation("s2", "Harbour")
        let text = """
            sku,store_view_code,product_type,name,price,special_price,additional_attributes,qty,configurable_variations,\
            configurable_variation_labels
            cap-s,,simple,Cap,14.500000,9,"fit=low,ean=4006381333931",12.0000,,
            cap-s,fr,simple,Casquette,,,,,,
            cap-m,,simple,Cap-M-Red,15.000000,,,0.0000,,
            cap,,configurable,Cap,15.000000,,,0.0000,"sku=cap-s,size=S,color=Red|sku=cap-m,size=M,color=Red",color=Colour
            """
        let items = try await runImport(text, as: ItemRows.self, into: cluster, euros)
        #expect(items.summaries == ["2 ok", "3 -", "4 ok", "5 -"])
        #expect(
            described("cap-s")
                == "Cap - S, Red | 1450 EUR | 4006381333931 | cap | Cap | size=S|Colour=Red"
        )
        #expect(described("cap-m") == "Cap-M-Red | 1500 EUR | cap | Cap | size=M|Colour=Red")
        var options = FileOptions()
        options.location = "s1"
        _ = try await runImport(text, as: StockRows.self, into: cluster, options)
        let sources = "source_code,sku,status,quantity\ns2,cap-s,1,3.0000\n"
        _ = try await runImport(sources, as: StockRows.self, into: cluster)
        #expect([cluster.onHand("cap-s", "s1"), cluster.onHand("cap-s", "s2")] == [12, 3])
    }

    private static let loyverse = """
        Handle,SKU,Name,Sold by weight,Option 1 name,Option 1 value,Cost,Barcode,SKU of included item,\
        Price [High Street],In stock [High Street],Price [Harbour],In stock [Harbour]
        soap,10001,Soap,N,Scent,Lime,1.00,4006381333931,,2.50,12.000,2.80,-3.000
        soap,10002,,,,Rose,1.00,,,2.50,1.000,2.50,
        olives,10003,Olives,Y,,,4.00,,,9.90,2.350,9.90,4.000
        hamper,10004,Hamper,N,,,0.00,,10001,variable,,variable,
        ,,,,,,,,10003,,,,
        """

    @Test func `Loyverse's export gives items, each store's prices and each store's stock`()
        async throws
    {
        addLocation("s1", "High Street")
        addLocation("s2", "Harbour")
        let items = try await runImport(Self.loyverse, as: ItemRows.self, into: cluster, euros)
        #expect(items.summaries == ["2 ok", "3 ok", "4 ok", "5 ok", "6 -"])
        #expect(items.understood?.contains("`import offers` reads: 1") == true)
        #expect(described("10002") == "Soap - Rose | 250 EUR | soap | Soap | Scent=Rose")
        #expect(described("10003") == "Olives | 990 EUR | kg")
        #expect(described("10004") == "Hamper | 0 ")
        _ = try await runImport(Self.loyverse, as: OfferRows.self, into: cluster)
        let offer = try await cluster.offer(
            SKU(unchecked: "10001"),
            at: LocationID(unchecked: "s2"),
            from: Position(0)
        )
        #expect(offer?.price == Money(amount: 280, currency: "EUR"))
        let stock = try await runImport(Self.loyverse, as: StockRows.self, into: cluster)
        #expect(
            stock.summaries == ["2 ok", "2 ok", "3 ok", "4 ok", "4 ok", "5 -", "6 -"]
        )
        #expect([cluster.onHand("10003", "s1"), cluster.onHand("10003", "s2")] == [2_350, 4_000])
        #expect([cluster.onHand("10001", "s1"), cluster.onHand("10001", "s2")] == [12, -3])
    }

    @Test func `options that the ledger would refuse are adapted`() async throws {
        let text = """
            Handle,Title,Option1 Name,Option1 Value,Option2 Name,Option2 Value,Option3 Name,Option3 Value,Variant SKU
            cable,Cable,A=B,red|black,,2 m,A=B,flat,c1
            """
        _ = try await runImport(text, as: ItemRows.self, into: cluster)
        #expect(cluster.item("c1")?.options.optionsText == "A:B=red/black|Option 2=2 m|A:B 3=flat")
    }

    @Test func `a unit that the user adds to Loyverse's export wins over the kilo`() async throws {
        let text = "Handle,SKU,Name,Sold by weight,unit\nnuts,1,Nuts,Y,lb\n"
        _ = try await runImport(text, as: ItemRows.self, into: cluster)
        #expect(cluster.item("1")?.measure == Measure(unit: "lb", decimals: 3))
    }

    @Test func `Loyverse's three decimals are not thousands`() async throws {
        addLocation("s1", "Centro")
        let text = """
            Handle,REF,Nombre,Vendido por peso,Precio [Centro],En inventario [Centro]
            pan,7,Pan,N,2,15.000
            """
        _ = try await runImport(text, as: ItemRows.self, into: cluster, euros)
        _ = try await runImport(text, as: StockRows.self, into: cluster)
        #expect(cluster.onHand("7", "s1") == 15)
        await #expect(throws: FileError.self) {
            try await runImport(text.replacing(",", with: ";"), as: StockRows.self, into: cluster)
        }
    }

    @Test func `an export with a mapped movement is read as an ordinary stock file`() async throws {
        let cluster = cluster.stocked()
        var options = FileOptions()
        options.columns.add("On hand", "receive")
        for (delivery, total) in [("one", Quantity(5)), ("two", 10)] {
            let text = "Handle,Option1 Value,SKU,COO,Location,On hand\nx,S,a,,s1,5\n"
            _ = try await runImport(
                text,
                as: StockRows.self,
                into: cluster,
                options,
                importID: delivery
            )
            #expect(cluster.onHand("a", "s1") == total)
        }
    }

    @Test func `every line of a damaged export has an outcome, or the file is refused`()
        async throws
    {
        addLocation("s1", "High Street")
        let marks = Array(",\"\n='[]|#-".utf8)
        var finished = 0
        for text in [Self.shopify, Self.loyverse] {
            for position in stride(from: 0, to: text.utf8.count, by: 3) {
                var bytes = Array(text.utf8)
                bytes[position] = marks[position % marks.count]
                do {
                    let items = try await runImport(bytes, as: ItemRows.self, into: cluster, euros)
                    let stock = try await runImport(bytes, as: StockRows.self, into: cluster)
                    #expect(items.tallyAddsUp && stock.tallyAddsUp)
                    finished += 1
                } catch is FileError {
                    continue
                }
            }
        }
        #expect(finished > 100)
    }
}
