import Ledger
import TestSupport
import Testing

@testable import ImportExport
@testable import ProcessSupport

@Suite struct `What goes on sale from each system's export` {
    private let cluster = FakeCluster()

    init() {
        for (id, name) in [("s1", "High Street"), ("s2", "Harbour")] {
            let edit = UpsertLocation(id: LocationID(unchecked: id), name: name)
            cluster.apply(.upsertLocation(edit))
        }
    }

    /// Imports an export as items and as stock, expects no refusal, and returns how both were read.
    @discardableResult
    private func load(
        _ text: String,
        at location: String? = nil,
        isAllForSale: Bool = false
    ) async throws -> String {
        var options = FileOptions(currency: "EUR")
        options.isAllForSale = isAllForSale
        let items = try await runImport(text, as: ItemRows.self, into: cluster, options)
        options.location = location
        let stock = try await runImport(text, as: StockRows.self, into: cluster, options)
        #expect(items.tally.refused == 0 && stock.tally.refused == 0)
        return (items.understood ?? "") + (stock.understood ?? "")
    }

    /// Returns an item's title, price, barcodes, unit, variant, state and stock at both locations as one text.
    private func described(_ sku: String) -> String? {
        cluster.item(sku).map { item in
            var fields = [item.title, "\(item.price)"] + item.barcodes
            fields += [item.unit, item.product, item.options.optionsText].filter { !$0.isEmpty }
            let stock = ["s1", "s2"].map { "\(cluster.onHand(sku, $0) ?? 0)" }
            fields.append(item.state == .archived ? "archived" : stock.joined(separator: "+"))
            return fields.joined(separator: " | ")
        }
    }

    /// Returns the SKU and the cost in each line of an export that is read as opening costs.
    private func costs(_ text: String) async throws -> [String] {
        let file = try await AnalyzedFile<OpeningCostRows>(
            Array(text.utf8),
            at: cluster,
            FileOptions(currency: "EUR"),
            importID: nil,
            .small(entriesPerBatch: 100)
        )
        return try await (file.entries.next()?.entries ?? []).compactMap { entry in
            guard case .setOpeningCost(let edit)? = entry.command else { return nil }
            return "\(edit.lines[0].sku) \(edit.lines[0].cost.amount)"
        }
    }

    private static let shopify = """
        Handle,Title,Option1 Name,Option1 Value,Variant SKU,Variant Inventory Tracker,Variant Inventory Qty,\
        Variant Price,Cost per item,Status
        jug,Jug,Title,Default Title,jug,shopify,6,12.00,5.50,active
        kite,Next year's kite,Colour,Red,kite-r,shopify,4,30.00,,draft
        kite,,,Blue,kite-b,shopify,2,30.00,,
        wrap,Gift wrapping,Title,Default Title,wrap,,9999,2.00,0.00,active
        """

    @Test func `drafts are archived with all their variants, and untracked items get no stock`()
        async throws
    {
        let report = try await load(Self.shopify, at: "s1")
        #expect(described("jug") == "Jug | 1200 | 6+0")
        #expect(
            described("kite-b") == "Next year's kite - Blue | 3000 | kite | Colour=Blue | archived"
        )
        #expect(described("wrap") == "Gift wrapping | 200 | 0+0")
        for phrase in ["so not on sale: 2", "which are left out: 2", "which get no stock: 1"] {
            #expect(report.contains(phrase))
        }
        #expect(try await costs(Self.shopify) == ["jug 550"])
    }

    @Test func `drafts go on sale if the user ignores their column`() async throws {
        var options = FileOptions(currency: "EUR")
        options.columns.add("Status", "")
        _ = try await runImport(Self.shopify, as: ItemRows.self, into: cluster, options)
        #expect(cluster.item("kite-b")?.state == .active)
    }

    @Test(arguments: [
        ("Unavailable,Committed,Available,On hand", "4,7,9,20", 9, 11),
        ("Unavailable,Committed,On hand (current),On hand (new)", "4,7,20,25", 14, 11),
        ("Available (not editable),On hand (current),On hand (new)", "9,20,", 9, 11),
        ("Committed,Available,On hand", "1,-1,0", -1, 1),
    ])
    func `committed and unavailable units are left out`(
        columns: String,
        cells: String,
        onSale: Int,
        withheld: Int
    ) async throws {
        let text = """
            Handle,Title,Option1 Value,SKU,COO,Location,\(columns)
            jug,Jug,Default Title,jug,,Harbour,\(cells)
            """
        let report = try await load(text)
        #expect(described("jug") == "Jug | 0 | 0+\(onSale)")
        #expect(report.contains("committed and unavailable units, which are left out: \(withheld)"))
    }

    @Test func `a number from which nothing can be deducted with certainty is refused`()
        async throws
    {
        let text = "Handle;Option1 Value;SKU;Location;Committed;On hand\njug;S;jug;s1;2;1.200\n"
        let result = try await runImport(text, as: StockRows.self, into: cluster)
        #expect(result.summaries == ["2 INVALID_QUANTITY"])
    }

    @Test func `WooCommerce, Magento and Loyverse keep their unsold goods off sale`() async throws {
        try await load(
            """
            ID,Type,SKU,Name,Published,Stock,Regular price,Parent,Attribute 1 name,Attribute 1 value(s)
            1,variable,hat,Hat,'-1,,,,Size,S
            2,variation,hat-s,Hat - S,1,3,9,hat,Size,S
            """,
            at: "s1"
        )
        #expect(described("hat-s") == "Hat - S | 900 | hat | Size=S | archived")
        let magento = """
            sku,store_view_code,product_type,name,product_online,qty,is_in_stock,manage_stock,use_config_manage_stock,\
            additional_attributes
            on,,simple,On,1,5,1,0,1,cost=2.000000
            off,,simple,Off,2,5,1,1,1,
            out,,simple,Out,1,5,0,1,1,
            free,,simple,Free,1,5,1,0,0,
            """
        try await load(magento, at: "s1")
        #expect(
            ["on", "off", "out", "free"].map(described)
                == ["On | 0 | 5+0", "Off | 0 | archived", "Out | 0 | 0+0", "Free | 0 | 0+0"]
        )
        #expect(try await costs(magento) == ["on 200"])
        try await load(
            """
            Handle,SKU,Name,Sold by weight,Track stock,Available for sale [Harbour],In stock [Harbour],In stock [s1]
            pen,pen,Pen,N,Y,N,4,3
            """
        )
        #expect(described("pen") == "Pen | 0 | 3+0")
    }

    @Test func `Square's variations are grouped by their item's name`() async throws {
        let text = """
            Token,Item Name,Variation Name,SKU,GTIN,Price,Archived,Default Unit Cost,Option Name 1,Option Value 1,\
            Enabled Harbour,Current Quantity Harbour,New Quantity Harbour,Stock Alert Enabled Harbour,Price Harbour,\
            Current Quantity High Street
            AAA,Plum jam,Regular,jam-r,4006381333931,4.00,N,1.50,,,Y,3,8,N,4.50,1
            BBB,Plum jam,Large,,,7.00,N,,,,N,2,,N,,5
            CCC,Spoon,Regular,spoon,,variable,N,,,,Y,,,N,,2
            DDD,Sock,Grey,sock,,3.00,Y,,Colour,Grey,Y,6,,N,,
            """
        try await load(text)
        #expect(
            ["jam-r", "sq-BBB", "spoon", "sock"].map(described) == [
                "Plum jam - Regular | 400 | 4006381333931 | plum-jam | Variation=Regular | 1+8",
                "Plum jam - Large | 700 | plum-jam | Variation=Large | 5+0", "Spoon | 0 | 2+0",
                "Sock - Grey | 300 | sock | Colour=Grey | archived",
            ]
        )
        #expect(try await costs(text) == ["jam-r 150"])
        #expect(try await runImport(text, as: OfferRows.self, into: cluster).tally.imported == 1)
    }

    @Test func `Lightspeed's bundles get no stock, because their parts have it`() async throws {
        let text = """
            id,handle,sku,composite_sku,name,variant_option_one_name,variant_option_one_value,supply_price,\
            retail_price,active,track_inventory,inventory_High_Street,reorder_point_High_Street,inventory_Harbour
            a,vest,101,,Vest,Size,S,4,10,0,1,2,1,0
            b,vest,102,,Vest,Size,M,4,10,1,1,6,1,3
            c,pair,103,,Two vests,,,0,18,1,1,3,,1
            c,pair,103,102,,,,,,,,,,
            """
        try await load(text)
        #expect(
            ["101", "102", "103"].map(described) == [
                "Vest - S | 1000 | vest | Size=S | archived",
                "Vest - M | 1000 | vest | Size=M | 6+3",
                "Two vests | 1800 | 0+0",
            ]
        )
        #expect(try await costs(text) == ["101 400", "102 400"])
    }

    @Test func `an item of Lightspeed's R-Series without a SKU keeps its system id`() async throws {
        let text = """
            System ID,UPC,EAN,Custom SKU,Manufact. SKU,Item,Qty.,Price,MSRP,Default Cost
            210000000007,036000291452,,,X1,Bell,4,€6.50,7,2.250000000
            """
        try await load(text, at: "s2")
        #expect(described("210000000007") == "Bell | 650 | 036000291452 | 0+4")
        #expect(try await costs(text) == ["210000000007 225"])
    }

    @Test(arguments: [
        (
            "Identificador URL;Nome;Nome da variação 1;Valor da variação 1;Preço;Preço promocional;Estoque;SKU;"
                + "Exibir na loja;Custo", "NÃO"
        ),
        (
            "Identificador de URL;Nombre;Nombre de propiedad 1;Valor de propiedad 1;Precio;Precio promocional;Stock;"
                + "SKU;Mostrar en tienda;Costo", "NO"
        ),
    ])
    func `Nuvemshop's unlimited stock is no stock`(header: String, no: String) async throws {
        let text = """
            \(header)
            saia;Saia;Cor;Azul;1,299.90;999.00;3;;SIM;400.00
            saia;;Cor;Rosa;1,299.90;;;saia-r;;
            luva;Luva;;;20.00;;5;luva;\(no);
            """
        #expect(try await load(text, at: "s1").contains("which get no stock: 1"))
        #expect(
            ["saia-azul", "saia-r", "luva"].map(described) == [
                "Saia - Azul | 129990 | saia | Cor=Azul | 3+0",
                "Saia - Rosa | 129990 | saia | Cor=Rosa | 0+0", "Luva | 2000 | archived",
            ]
        )
        #expect(try await costs(text) == ["saia-azul 40000"])
    }

    @Test func `Tiny's shelf is no location, and its kits get no stock`() async throws {
        let text = """
            ID;Código (SKU);Descrição;Unidade;Preço;Situação;Estoque;Preço de custo;Localização;Tipo do produto;\
            Código do pai;Variações
            1;BL;Blusa;UN;50,00;Ativo;7;0;;V;;
            2;BL-P;Blusa - Preta - P;UN;50,00;Ativo;7;20,00;A3;S;BL;Cor:Preta||Tamanho:P||
            3;;Kit de blusas;UN;90,00;Ativo;3;0;;K;;
            4;MEIA;Meia;PAR;9,00;Inativo;2;0;;S;;
            """
        try await load(text, at: "s1")
        #expect(
            ["BL", "BL-P", "tiny-3", "MEIA"].map(described) == [
                nil, "Blusa - Preta - P | 5000 | BL | Cor=Preta|Tamanho=P | 7+0",
                "Kit de blusas | 9000 | 0+0", "Meia | 900 | archived",
            ]
        )
        #expect(try await costs(text) == ["BL-P 2000"])
    }

    @Test func `Bling's variants have their options in place of a title`() async throws {
        let text = """
            ID;Código;Descrição;Unidade;Preço;Situação;Estoque;Preço de custo;Localização;GTIN/EAN;Produto Variação;\
            Código Pai;Unidade de Medida;Preço de Compra
            1;"BT-1\t";"Cor:Preta;Tamanho:38";UN;200,00;Ativo;2,0000;0,00;A3;"\t4006381333931";Produto;BT;Centímetro;80,00
            2;BT-2;"Bota Cor:Café;Tamanho:39";UN;200,00;Ativo;1,0000;85,00;;;Produto;BT;Centímetro;80,00
            3;BT;Bota;UN;200,00;Ativo;3,0000;;;;Variação;;Centímetro;
            4;QJ;Queijo: meia cura;KG;60,00;Ativo;1,2500;;;;Variação;;Centímetro;
            """
        let error = await #expect(throws: FileError.self) { try await load(text, at: "s1") }
        #expect(error?.questions == [FileQuestion(.kits)] && cluster.onHand("BT-1", "s1") ?? 0 == 0)
        try await load(text, at: "s1", isAllForSale: true)
        #expect(
            ["BT", "BT-1", "BT-2", "QJ"].map(described) == [
                nil, "Bota - Preta, 38 | 20000 | 4006381333931 | BT | Cor=Preta|Tamanho=38 | 2+0",
                "Bota - Café, 39 | 20000 | BT | Cor=Café|Tamanho=39 | 1+0",
                "Queijo: meia cura | 6000 | kg | 1250+0",
            ]
        )
        #expect(try await costs(text) == ["BT-1 8000", "BT-2 8500"])
    }

    @Test func `PrestaShop's price is the one with tax, or else the import asks`() async throws {
        let list = """
            Product ID;Image;Name;Reference;Category;Price (tax excl.);Price (tax incl.);Quantity;Status;Position
            8;a.jpg;Vase;;Home;10.000000;12.3;4;0;1
            """
        let question = await #expect(throws: FileError.self) { try await load(list, at: "s1") }
        #expect(question?.questions == [FileQuestion(.disabled)])
        try await load(list, at: "s1", isAllForSale: true)
        #expect(described("ps-8") == "Vase | 1230 | 4+0")
        let file = """
            Product ID;Active (0/1);Name *;Price tax excluded;Wholesale price;Reference #;Quantity;Unit price
            1;1;Lamp;40;22.5;lamp;3;9
            2;0;Shade;10;;shade;1;
            """
        let error = await #expect(throws: FileError.self) { try await load(file, at: "s1") }
        #expect(error?.questions.first?.columns == ["Price tax excluded", "Unit price"])
        try await load(file.replacing("tax excluded", with: "tax included"), at: "s1")
        #expect(
            ["lamp", "shade"].map(described) == ["Lamp | 4000 | 3+0", "Shade | 1000 | archived"]
        )
        #expect(try await costs(file) == ["lamp 2250"])
    }
}
