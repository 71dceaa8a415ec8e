import Ledger
import Testing

@testable import ImportExport
@testable import ProcessSupport

@Suite struct `A file of the catalogue` {
    private static func pan(_ cluster: FakeCluster) {
        cluster.apply(
            .upsertItem(
                UpsertItem(
                    sku: SKU(unchecked: "pan"),
                    title: "Pan",
                    attributes: [
                        Attribute(name: "colour", value: "red"),
                        Attribute(name: "size", value: "26cm"),
                    ],
                    price: 900,
                    currency: "EUR",
                    state: .archived
                )
            )
        )
    }

    @Test(arguments: [
        ("sku,title\npan,Frying pan\n", "Frying pan 900 EUR colour=red size=26cm archived"),
        ("sku,price,currency\npan,8.50,EUR\n", "Pan 850 EUR colour=red size=26cm archived"),
        ("sku,title,price,currency\npan,Pan,,\n", "Pan 900 EUR colour=red size=26cm archived"),
        ("sku,attribute:size\npan,28cm\n", "Pan 900 EUR colour=red size=28cm archived"),
        ("sku,ATTRIBUTE:SIZE\npan,28cm\n", "Pan 900 EUR colour=red size=28cm archived"),
        ("sku,attribute:lid\npan,glass\n", "Pan 900 EUR colour=red lid=glass size=26cm archived"),
        ("sku,state\npan,active\n", "Pan 900 EUR colour=red size=26cm active"),
    ])
    func `changes what it says, and leaves the rest`(text: String, becomes: String) async throws {
        let cluster = FakeCluster()
        Self.pan(cluster)
        let (_, tried) = try await dryRun(text, as: ItemRows.self, at: cluster)
        let report = try await runImport(text, as: ItemRows.self, into: cluster)
        #expect(report.summaries == tried.summaries)
        #expect(report.tally.refused == 0)
        let item = try #require(cluster.item("pan"))
        let summaries =
            [item.title, "\(item.price)", item.currency]
            + item.attributes.map { "\($0.name)=\($0.value)" }
            + [item.state == .active ? "active" : "archived"]
        #expect(summaries.joined(separator: " ") == becomes)
    }

    @Test func `codes that lost their zeros are asked about`() async throws {
        let cluster = FakeCluster()
        cluster.apply(.upsertItem(UpsertItem(sku: SKU(unchecked: "00123"), title: "Old")))
        let text = [UInt8]("sku,title\n123,New\n".utf8)
        await #expect(throws: FileError.self) {
            try await runImport(text, as: ItemRows.self, into: cluster)
        }
        #expect(cluster.item("123") == nil)
        let report = try await runImport(text, as: ItemRows.self, into: cluster, hasNewCodes: true)
        #expect(report.summaries == ["2 ok"])
        // Both are there now, so nothing is to be asked.
        #expect(try await runImport(text, as: ItemRows.self, into: cluster).tally.refused == 0)
        #expect(cluster.item("00123")?.title == "Old")
    }

    @Test func `letters that a program misread are named, and nothing is imported`() async throws {
        let cluster = FakeCluster()
        let text = "sku,title\na,Cup\nchÃ¡,ChÃ¡ â€œverdeâ€\u{9D}\n"
        let error = await #expect(throws: FileError.self) {
            try await runImport(text, as: ItemRows.self, into: cluster)
        }
        #expect(error?.description.contains("'chÃ¡' on line 3 was 'chá'") == true)
        // These are as they are meant.
        for title in ["MAÇÃ", "«LÃ»", "20 °C", "5 £", "Ã–", "犬"] {
            let report = try await runImport(
                "sku,title\na,\(title)\nb,não\n",
                as: ItemRows.self,
                into: cluster
            )
            #expect(report.summaries == ["2 ok", cluster.journalCount > 2 ? "3 there" : "3 ok"])
            #expect(cluster.item("a")?.title == title)
        }
    }

    @Test func `a location is known without the zeros of its id, too`() async throws {
        let cluster = FakeCluster().stocked()
        _ = try await runImport("id,name\n007,Seven\n", as: LocationRows.self, into: cluster)
        _ = try await runImport("id,name\n7,Bond\n", as: LocationRows.self, into: cluster)
        let received = "sku,location,receive\na,7,5\n"
        #expect(
            try await runImport(received, as: StockRows.self, into: cluster).summaries == ["2 ok"]
        )
        #expect(cluster.onHand("a", "007") == 5)
        let places = try await cluster.locations(from: Position(0))
        #expect(places.filter { $0.id.text.hasSuffix("7") }.map(\.name) == ["Bond"])
        // A second one makes it two, and then nobody can tell.
        _ = try await runImport("id,name\n0007,Other\n", as: LocationRows.self, into: cluster)
        let again = try await runImport("id,name\n7,New\n", as: LocationRows.self, into: cluster)
        #expect(again.summaries == ["2 ok"])
        #expect(try await cluster.locations(from: Position(0)).contains { $0.id.text == "7" })
    }

    @Test func `texts of several lines become one, and words may be Portuguese`() async throws {
        let cluster = FakeCluster()
        _ = try await runImport("sku,title\na,\"Big\n\tpan\"\n", as: ItemRows.self, into: cluster)
        #expect(cluster.item("a")?.title == "Big pan")
        let text =
            "id,nome,tipo,online,prioridade\ns1,Um,Loja,SIM,15.0\nw1,Dois,Depósito,FALSE,-1.5E+01\n"
        let report = try await runImport(text, as: LocationRows.self, into: cluster)
        #expect(report.summaries == ["2 ok", "3 ok"])
        let places = try await cluster.locations(from: Position(0))
        #expect(places.map(\.kind) == [.store, .warehouse])
        #expect(places.map(\.sellsOnline) == [true, false])
        #expect(places.map(\.priority) == [15, -15])
    }

    @Test(arguments: [10, 1_000])
    func `sends items with long descriptions a few at a time`(length: Int) async throws {
        let cluster = FakeCluster()
        let summaries = String(repeating: "x", count: length)
        let text =
            "sku,title,attribute:about\n" + (0..<20).map { "i\($0),Thing,\(summaries)\n" }.joined()
        let report = try await runImport(
            text,
            as: ItemRows.self,
            into: cluster,
            limits: .small(entriesPerBatch: 100)
        )
        #expect(report.tally.imported == 20)
        #expect((cluster.callSizes.count > 1) == (length == 1_000))
    }

    @Test func `empties a field only when that is said`() async throws {
        let cluster = FakeCluster()
        Self.pan(cluster)
        let text = "sku,price,currency,attribute:size\npan,,,\n"
        #expect(try await runImport(text, as: ItemRows.self, into: cluster).summaries == ["2 -"])
        #expect(cluster.item("pan")?.price == 900)
        var options = FileOptions()
        options.clearsEmpty = true
        _ = try await runImport(text, as: ItemRows.self, into: cluster, options)
        let item = try #require(cluster.item("pan"))
        #expect(item.currency.isEmpty)
        #expect(item.attributes == [Attribute(name: "colour", value: "red")])
    }

    @Test func `writes nothing where it says what is so`() async throws {
        let cluster = FakeCluster().stocked()
        Self.pan(cluster)
        let before = cluster.journalCount
        let items = try #require(cluster.item("pan"))
        let names = items.attributes.map(\.name)
        let rows =
            [ExportRows.items + names.map { "attribute:\($0)" }]
            + [ExportRows.fields(items, attributes: names)]
        let text = rows.map { $0.joined(separator: ",") + "\n" }.joined()
        let report = try await runImport(text, as: ItemRows.self, into: cluster)
        #expect(report.summaries == ["2 there"])
        let places = try await cluster.locations(from: Position(0))
        let list = ([ExportRows.locations] + places.map(ExportRows.fields))
            .map { $0.joined(separator: ",") + "\n" }.joined()
        #expect(
            try await runImport(list, as: LocationRows.self, into: cluster).tally.alreadyThere == 2
        )
        #expect(cluster.journalCount == before)
    }

    @Test func `of locations' names opens no closed one`() async throws {
        let cluster = FakeCluster()
        let id = LocationID(unchecked: "outlet")
        cluster.apply(
            .upsertLocation(
                UpsertLocation(
                    id: id,
                    name: "Outlet",
                    priority: 500,
                    sellsOnline: false,
                    state: .closed
                )
            )
        )
        let text = "id,name\noutlet,Outlet Norte\n"
        _ = try await runImport(text, as: LocationRows.self, into: cluster)
        let place = try #require(try await cluster.location(id, from: Position(0)))
        #expect(place.name == "Outlet Norte")
        #expect(place.priority == 500)
        #expect(!place.sellsOnline)
        #expect(place.state == .closed)
    }

    @Test func `of offers leaves properties that it has no column for`() async throws {
        let cluster = FakeCluster().stocked()
        let first = "sku,location,price,currency,attribute:shelf,attribute:note\na,s1,1,GBP,A3,x\n"
        _ = try await runImport(first, as: OfferRows.self, into: cluster)
        let next = "sku,location,attribute:shelf\na,s1,B7\n"
        #expect(try await runImport(next, as: OfferRows.self, into: cluster).summaries == ["2 ok"])
        let offer = try await cluster.offer(
            SKU(unchecked: "a"),
            at: LocationID(unchecked: "s1"),
            from: Position(0)
        )
        #expect(offer?.price == Money(amount: 100, currency: "GBP"))
        #expect(offer?.attributes.map(\.value) == ["x", "B7"])
        let before = cluster.journalCount
        #expect(
            try await runImport(next, as: OfferRows.self, into: cluster).summaries == ["2 there"]
        )
        #expect(cluster.journalCount == before)
    }

    @Test func `names items that come twice, and codes that a spreadsheet has rounded`()
        async throws
    {
        let cluster = FakeCluster()
        let text = """
            sku,title,price,currency
            7.89123E+12,Açúcar,4.99,BRL
            7.89123E+12,Sal,2.99,BRL
            tea,Tea,1,BRL
            cup,Cup,1,BRL
            tea,Green tea,2,BRL
            """
        let report = try await runImport(text, as: ItemRows.self, into: cluster)
        #expect(
            report.summaries == [
                "2 INVALID_SKU", "3 INVALID_SKU", "4 REPEATED", "5 ok", "6 REPEATED",
            ]
        )
        #expect(report.message(of: 2)?.contains("format the column as text") == true)
        #expect(report.message(of: 4)?.contains("line 6") == true)
        #expect(cluster.item("tea") == nil)
    }

    @Test func `that says too little for something new is told so`() async throws {
        let report = try await runImport(
            "sku,price,currency\nnew,1,EUR\n",
            as: ItemRows.self,
            into: FakeCluster()
        )
        #expect(report.summaries == ["2 NOT_THERE_YET"])
    }
}
