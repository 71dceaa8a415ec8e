import Ledger
import Testing

@testable import ImportExport
@testable import ProcessSupport
@testable import Tabular

@Suite struct `Importing a catalogue` {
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
    func `an item import changes only the fields that the file has`(
        text: String,
        becomes: String
    ) async throws {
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

    @Test
    func `an import stops at SKUs that lost their leading zeros, unless --new-codes is given`()
        async throws
    {
        let cluster = FakeCluster()
        cluster.apply(.upsertItem(UpsertItem(sku: SKU(unchecked: "00123"), title: "Old")))
        let text = [UInt8]("sku,title\n123,New\n".utf8)
        await #expect(throws: FileError.self) {
            try await runImport(text, as: ItemRows.self, into: cluster)
        }
        #expect(cluster.item("123") == nil)
        let report = try await runImport(text, as: ItemRows.self, into: cluster, hasNewCodes: true)
        #expect(report.summaries == ["2 ok"])
        // Both SKUs exist at this point, so the import needs no confirmation.
        #expect(try await runImport(text, as: ItemRows.self, into: cluster).tally.refused == 0)
        #expect(cluster.item("00123")?.title == "Old")
    }

    @Test
    func `an import stops at UTF-8 text that was misread as Windows-1252, and names the line`()
        async throws
    {
        let cluster = FakeCluster()
        let text = "sku,title\na,Cup\nchÃ¡,ChÃ¡ â€œverdeâ€\u{9D}\n"
        let error = await #expect(throws: FileError.self) {
            try await runImport(text, as: ItemRows.self, into: cluster)
        }
        #expect(error?.description.contains("'chÃ¡' on line 3 was 'chá'") == true)
        // These titles only resemble misread text, and must be imported.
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

    @Test func `a file that mixes UTF-8 with Windows-1252 imports nothing, in either order`()
        async throws
    {
        let cluster = FakeCluster()
        func analyze(_ lines: [UInt8]) async throws -> AnalyzedFile<ItemRows> {
            let input = TextInput(encoding: .windows1252) { () throws(ByteSourceError) in
                ChunkedSource(Array("sku,title\n".utf8) + lines)
            }
            return try await AnalyzedFile(input, at: cluster)
        }
        let unicode = Array("a,Feijão\n".utf8)
        let windows = Array("b,Ma".utf8) + [0xE7, 0xE3, 0x0A]
        for (lines, other) in [(unicode + windows, 3), (windows + unicode, 2)] {
            let error = await #expect(throws: FileError.self) { _ = try await analyze(lines) }
            #expect(error?.description.contains("is UTF-8 and line \(other) is not") == true)
        }
        _ = try await runImport(analyze(Array("a,NESCAF".utf8) + [0xC9, 0xAE]), into: cluster)
        #expect(cluster.item("a")?.title == "NESCAFÉ®")
    }

    @Test func `an import finds a location whose id lost its leading zeros`() async throws {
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
        // With two candidates the id is ambiguous, so it is taken literally.
        _ = try await runImport("id,name\n0007,Other\n", as: LocationRows.self, into: cluster)
        let again = try await runImport("id,name\n7,New\n", as: LocationRows.self, into: cluster)
        #expect(again.summaries == ["2 ok"])
        #expect(try await cluster.locations(from: Position(0)).contains { $0.id.text == "7" })
    }

    @Test func `an import joins multi-line titles into one line, and accepts Portuguese values`()
        async throws
    {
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
    func `an import splits items with long descriptions over several calls`(
        length: Int
    ) async throws {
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

    @Test func `an empty cell clears a field only with --clear-empty`() async throws {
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

    @Test func `importing an unchanged export writes nothing to the ledger`() async throws {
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

    @Test func `importing a new name for a closed location leaves it closed`() async throws {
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

    @Test func `an offer import keeps the properties for which the file has no column`()
        async throws
    {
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

    @Test func `an item import refuses duplicate SKUs and SKUs that a spreadsheet has rounded`()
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

    @Test func `a row for a new item without a title is refused with NOT_THERE_YET`() async throws {
        let report = try await runImport(
            "sku,price,currency\nnew,1,EUR\n",
            as: ItemRows.self,
            into: FakeCluster()
        )
        #expect(report.summaries == ["2 NOT_THERE_YET"])
    }
}
