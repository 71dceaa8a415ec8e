import Ledger
import Testing

@testable import ImportExport
@testable import ProcessSupport

@Suite struct `Importing` {
    private static let receipts = "sku,location,receive,document\n"

    private static func receipts(_ count: Int) -> String {
        receipts
            + (0..<count).map { "\(["a", "b", "c"][$0 % 3]),s\($0 % 2 + 1),\($0 % 5 + 1),d\($0)\n" }
            .joined()
    }

    private static func total(_ cluster: FakeCluster) -> Quantity {
        ["a", "b", "c"].reduce(0) { sum, sku in
            sum + (cluster.onHand(sku, "s1") ?? 0) + (cluster.onHand(sku, "s2") ?? 0)
        }
    }

    @Test func `every line is imported once, and reported in the file's order`() async throws {
        let cluster = FakeCluster().stocked()
        let report = try await runImport(Self.receipts(100), as: StockRows.self, into: cluster)
        #expect(report.tally.imported == 100)
        #expect(report.tallyAddsUp)
        #expect(report.lines.map(\.line) == Array(2...101))
        #expect(Self.total(cluster) == 300)
        #expect(1...4 ~= cluster.inFlightMax)
    }

    @Test func `an import's calls start small and grow to a whole batch while replies are fast`()
        async throws
    {
        let cluster = FakeCluster().stocked()
        var limits = ImportLimits.small(entriesPerBatch: 200)
        limits.batchesInFlightMax = 1
        let text = Self.receipts(1_000)
        let report = try await runImport(text, as: StockRows.self, into: cluster, limits: limits)
        #expect(report.tally.imported == 1_000)
        #expect(cluster.callSizes.first == ImportLimits.initialCallSize)
        #expect(cluster.callSizes.max() == 200)
    }

    @Test func `an import and a dry run limit their number of reads in flight`() async throws {
        let limits = ImportLimits.small(entriesPerBatch: 300)
        let cluster = FakeCluster().stocked()
        // A long journal makes the import query each document separately.
        cluster.journalOffset = 1_000_000
        func bring<Rows: RowMapping>(
            _ rows: Rows.Type,
            _ header: String,
            _ line: (Int) -> String
        ) async throws {
            let text = ([header] + (0..<300).map(line)).joined(separator: "\n") + "\n"
            let tried = try await dryRun(text, as: rows, at: cluster, limits: limits).report
            let report = try await runImport(text, as: rows, into: cluster, limits: limits)
            #expect([tried.tally.imported, report.tally.imported] == [300, 300], "\(header)")
            #expect(1...ImportLimits.readsInFlightMax ~= cluster.readsMax, "\(header)")
        }
        try await bring(LocationRows.self, "id,name") { "shop-\($0),Shop" }
        try await bring(OfferRows.self, "sku,location,price,currency") { "a,shop-\($0),1.50,EUR" }
        try await bring(StockRows.self, "sku,location,receive,document") { "a,s1,1,d\($0)" }
        try await bring(ReservationRows.self, "reservation,owner,sku,location,quantity") {
            "h\($0),customer:c\($0),a,s1,1"
        }
    }

    @Test func `importing prices or one location's stock reads no stock of other locations`()
        async throws
    {
        let cluster = FakeCluster().stocked()
        func bring(_ rows: (some RowMapping).Type, _ text: String) async throws {
            let tried = try await dryRun(text, as: rows, at: cluster).report
            let report = try await runImport(text, as: rows, into: cluster)
            #expect([tried.tally.imported, report.tally.imported] == [2, 2], "\(text)")
        }
        try await bring(ItemRows.self, "sku,price,currency\na,1.50,EUR\nb,2.50,EUR\n")
        try await bring(OfferRows.self, "sku,location,price,currency\na,s1,1,EUR\na,s2,2,EUR\n")
        try await bring(StockRows.self, Self.receipts + "a,s1,5,d\nb,s1,5,d\n")
        try await bring(StockRows.self, "sku,location,counted,book\na,s1,4,5\nb,s1,3,5\n")
        // The dry run reads the receipts' two levels, and both runs read those of the counts.
        #expect(cluster.levelCalls == [2, 2, 2])
    }

    @Test func `an import of opening stock reads many levels in each call`() async throws {
        let cluster = FakeCluster().stocked()
        let items = "sku,title\n" + (0..<1_000).map { "i\($0),Item\n" }.joined()
        _ = try await runImport(items, as: ItemRows.self, into: cluster)
        let stock = "sku,location,opening\n" + (0..<1_000).map { "i\($0),s1,5\n" }.joined()
        let report = try await runImport(
            stock,
            as: StockRows.self,
            into: cluster,
            limits: ImportLimits()
        )
        #expect(report.tally.imported == 1_000)
        #expect(cluster.levelCalls.reduce(0, +) == 1_000)
        #expect(cluster.levelCalls.count <= 1_000 / ImportLimits.initialCallSize)
    }

    @Test func `lines imported with --import-id are recognized when imported again without it`()
        async throws
    {
        let cluster = FakeCluster().stocked()
        let text = Self.receipts(50)
        _ = try await runImport(text, as: StockRows.self, into: cluster, importID: "monday")
        let again = try await runImport(text, as: StockRows.self, into: cluster)
        #expect(again.tally.alreadyThere == 50)
        #expect(Self.total(cluster) == 150)
    }

    @Test func `importing the same file twice adds no stock the second time`() async throws {
        let cluster = FakeCluster().stocked()
        let text = Self.receipts(50)
        _ = try await runImport(text, as: StockRows.self, into: cluster)
        let again = try await runImport(
            text,
            as: StockRows.self,
            into: cluster,
            limits: .small(entriesPerBatch: 11)
        )
        #expect(again.tally.alreadyThere == 50)
        #expect(again.tallyAddsUp)
        #expect(Self.total(cluster) == 150)
    }

    @Test func `importing a file that has grown adds only its new lines`() async throws {
        let cluster = FakeCluster().stocked()
        _ = try await runImport(Self.receipts(30), as: StockRows.self, into: cluster)
        let longer = try await runImport(Self.receipts(50), as: StockRows.self, into: cluster)
        #expect(longer.tally.alreadyThere == 30)
        #expect(longer.tally.imported == 20)
    }

    @Test func `the same lines under a different --import-id are imported again`() async throws {
        let cluster = FakeCluster().stocked()
        let text = Self.receipts(10)
        _ = try await runImport(text, as: StockRows.self, into: cluster, importID: "monday")
        let next = try await runImport(
            text,
            as: StockRows.self,
            into: cluster,
            importID: "tuesday"
        )
        #expect(next.tally.imported == 10)
        #expect(Self.total(cluster) == 60)
    }

    @Test func `identical lines within one file are all imported`() async throws {
        let cluster = FakeCluster().stocked()
        let text = Self.receipts + String(repeating: "a,s1,1,d\n", count: 20)
        let report = try await runImport(text, as: StockRows.self, into: cluster)
        #expect(report.tally.imported == 20)
        #expect(cluster.onHand("a", "s1") == 20)
    }

    @Test(arguments: [
        FakeCluster.CallResult.lostAnswer, .unreachable, .everySecond,
    ])
    func `network failures during an import neither lose nor duplicate a line`(
        _ trouble: FakeCluster.CallResult
    ) async throws {
        let cluster = FakeCluster { $0 % 3 == 0 ? .answered : trouble }.stocked()
        let report = try await runImport(Self.receipts(100), as: StockRows.self, into: cluster)
        // A line whose answer was lost and retried counts as imported by this run.
        #expect(report.tally.imported == 100)
        #expect(report.tallyAddsUp)
        #expect(Self.total(cluster) == 300)
    }

    @Test func `an import stops when the cluster is unreachable, and the next run finishes it`()
        async throws
    {
        let text = Self.receipts(100)
        let cluster = FakeCluster { $0 <= 5 ? .answered : .unreachable }.stocked()
        let cut = try await runImport(
            text,
            as: StockRows.self,
            into: cluster,
            limits: .small(timeout: .milliseconds(30))
        )
        #expect(cut.tally.imported == 35)
        #expect(cut.tally.unanswered > 0)
        #expect(cut.tally.unansweredReason?.contains("UNREACHABLE") == true)
        #expect(cut.tally.total == cut.lines.count)
        let before = Self.total(cluster)
        #expect(before < 300)

        cluster.recover()
        let rest = try await runImport(text, as: StockRows.self, into: cluster)
        #expect(rest.tally.alreadyThere == 35)
        #expect(rest.tally.imported == 65)
        #expect(rest.tallyAddsUp)
        #expect(Self.total(cluster) == 300)
    }

    @Test
    func `refused lines are reported with the ledger's reason, and are retried by the next import`()
        async throws
    {
        let cluster = FakeCluster().stocked()
        let text = Self.receipts + "a,s1,1,d\nnew,s1,5,d\nb,s1,1,d\na,nowhere,1,d\n"
        for _ in 0..<3 {
            let report = try await runImport(text, as: StockRows.self, into: cluster)
            #expect(report.tally.reasons.map(\.reason) == ["ITEM_NOT_FOUND", "LOCATION_NOT_FOUND"])
            #expect(
                report.outcome(of: 3)
                    == .refused(
                        Rejection(reason: "ITEM_NOT_FOUND", message: "there is no item new")
                    )
            )
            #expect(report.tallyAddsUp)
        }
        cluster.apply(.upsertItem(UpsertItem(sku: SKU(unchecked: "new"), title: "New")))
        let corrected = try await runImport(text, as: StockRows.self, into: cluster)
        #expect(corrected.outcome(of: 3) == .imported)
        #expect(corrected.tally.alreadyThere == 2)
        let again = try await runImport(text, as: StockRows.self, into: cluster)
        #expect(again.outcome(of: 3) == .alreadyThere)
        #expect(cluster.onHand("new", "s1") == 5)
    }

    @Test func `a SKU in the wrong letter case is refused with a hint at the right one`()
        async throws
    {
        let cluster = FakeCluster().stocked()
        let text = Self.receipts + "A,s1,1,d\n"
        let (_, tried) = try await dryRun(text, as: StockRows.self, at: cluster)
        let report = try await runImport(text, as: StockRows.self, into: cluster)
        #expect(report.message(of: 2) == "there is no item A; did you mean a?")
        #expect(tried.message(of: 2) == report.message(of: 2))
    }

    @Test func `malformed lines are reported, and the other lines are imported`() async throws {
        let cluster = FakeCluster().stocked()
        let text =
            Self.receipts
            + "a,s1,1,d\na,s1,0,d\n\na\u{7F}b,s1,1,d\na,,1,d\na,s1,1\n\"a,s1,1,d\na,s1,2,d\na,s1,1,d e\n"
        let report = try await runImport(text, as: StockRows.self, into: cluster)
        #expect(
            report.summaries == [
                "2 ok", "3 -", "5 INVALID_SKU", "6 INVALID_LOCATION", "7 WRONG_COLUMNS",
                "8 MALFORMED_CSV", "9 ok", "10 ok",
            ]
        )
        #expect(report.tallyAddsUp)
        #expect(cluster.onHand("a", "s1") == 4)
    }

    @Test(arguments: [
        ("", "is empty"), ("sku,receive\n", "location is missing"),
        ("sku,location,receive,sku\n", "twice"),
        ("sku,location,\"receive\n", "never closed"), ("sku,location,quantity\n", "--map"),
        ("sku,location\n", "one of the columns"),
        ("sku,location,receive,adjust,reason\n", "one of the columns"),
        ("sku,location,adjust\n", "reason is missing"),
        ("sku,location,receive,reason\n", "only together with the column adjust"),
    ])
    func `a stock file with wrong columns is refused as a whole`(
        text: String,
        says: String
    )
        async throws
    {
        let cluster = FakeCluster().stocked()
        let error = await #expect(throws: FileError.self) {
            try await runImport(text, as: StockRows.self, into: cluster)
        }
        #expect(error?.description.contains(says) == true)
    }

    @Test func `an import accepts columns in any order, with spaces around names and values`()
        async throws
    {
        let cluster = FakeCluster().stocked()
        let text = "reason,adjust , location,sku\nfound, 4 , s1 ,a\ndamaged,-1,s1,a\n"
        let report = try await runImport(text, as: StockRows.self, into: cluster)
        #expect(report.tally.imported == 2)
        #expect(cluster.onHand("a", "s1") == 3)
    }

    @Test func `imports set an item's price and attributes, and a location's kind and settings`()
        async throws
    {
        let cluster = FakeCluster()
        let items = """
            sku,title,price,currency,state,attribute:colour,attribute:size
            a,Apple,2.50,GBP,Archived,red,
            b,Pear,,,,green,small
            c,Plum,-1,GBP,,,
            d,Fig,1,,,,
            e,Kiwi,1,GBP,sold,,
            f,\(String(repeating: "x", count: 600)),,,,,
            """
        let report = try await runImport(items, as: ItemRows.self, into: cluster)
        #expect(report.tally.imported == 2)
        #expect(
            report.tally.reasons.map { "\($0.reason) \($0.count)" }
                == ["INVALID_PRICE 2", "INVALID_WORD 1", "MALFORMED 1"]
        )
        let apple = try #require(cluster.item("a"))
        #expect(apple.price == 250)
        #expect(apple.currency == "GBP")
        #expect(apple.state == .archived)
        #expect(apple.attributes == [Attribute(name: "colour", value: "red")])
        #expect(cluster.item("b")?.attributes.count == 2)

        let locations =
            "id,name,kind,priority,sells_online,state\nw,W,warehouse,5,no,draining\nx,X,,,,\n"
        let placed = try await runImport(locations, as: LocationRows.self, into: cluster)
        #expect(placed.tally.imported == 2)
        let w = try #require(
            try await cluster.location(LocationID(unchecked: "w"), from: Position(0))
        )
        #expect(w.kind == .warehouse)
        #expect(w.priority == 5)
        #expect(!w.sellsOnline)
        #expect(w.state == .draining)
        let x = try #require(
            try await cluster.location(LocationID(unchecked: "x"), from: Position(0))
        )
        #expect(x.kind == .store)
        #expect(x.sellsOnline)
    }

    @Test
    func
        `an imported count changes stock by its difference from the book value, and an outdated one is refused`()
        async throws
    {
        let cluster = FakeCluster().stocked()
        let stock = Self.receipts + "a,s1,10,d\nb,s1,4,d\n"
        _ = try await runImport(stock, as: StockRows.self, into: cluster)
        let text = """
            sku,location,counted,book,book_version,available
            a,s1,8,10,,0
            b,s1,4,4,9,0
            c,s1,,0,,0
            c,s2,3,0,,0
            """
        let report = try await runImport(text, as: StockRows.self, into: cluster, importID: "count")
        #expect(report.summaries == ["2 ok", "3 COUNT_OUTDATED", "4 -", "5 ok"])
        #expect(cluster.onHand("a", "s1") == 8)
        #expect(cluster.onHand("b", "s1") == 4)
        #expect(cluster.onHand("c", "s2") == 3)
    }

    @Test(arguments: [
        ("sku,location,counted\n", "book is missing"),
        ("sku,location,receive,book\n", "only together with the column counted"),
    ])
    func `the column book is required in a count file, and refused in other stock files`(
        text: String,
        says: String
    ) async throws {
        let cluster = FakeCluster().stocked()
        let error = await #expect(throws: FileError.self) {
            try await runImport(text, as: StockRows.self, into: cluster)
        }
        #expect(error?.description.contains(says) == true)
    }

    @Test func `offers and holds are imported line by line`() async throws {
        let cluster = FakeCluster().stocked()
        let offers = """
            sku,location,price,currency,attribute:shelf
            a,s1,1.50,GBP,A3
            b,s1,2,pounds,
            x,s1,2,GBP,
            """
        let set = try await runImport(offers, as: OfferRows.self, into: cluster)
        #expect(set.summaries == ["2 ok", "3 INVALID_PRICE", "4 ITEM_NOT_FOUND"])
        // Empty cells clear the offer's price and property.
        let back = "sku,location,price,currency,attribute:shelf\na,s1,,,\n"
        _ = try await runImport(back, as: OfferRows.self, into: cluster)
        let offer = try await cluster.offer(
            SKU(unchecked: "a"),
            at: LocationID(unchecked: "s1"),
            from: Position(0)
        )
        #expect(offer?.price == nil)
        #expect(offer?.attributes.isEmpty == true)

        let stock = Self.receipts + "a,s1,5,d\n"
        _ = try await runImport(stock, as: StockRows.self, into: cluster)
        let holds = """
            reservation,owner,sku,location,quantity,ttl
            h1,customer:ada,a,s1,3,30m
            h2,customer:bob,a,s1,3,
            h3,nobody,a,s1,1,
            h4,order:7,a,s1,1,3y
            """
        let held = try await runImport(holds, as: ReservationRows.self, into: cluster)
        #expect(held.tally.imported == 1)
        #expect(
            held.tally.refusedByReason
                == ["INSUFFICIENT_STOCK": 1, "INVALID_NUMBER": 1, "INVALID_WORD": 1]
        )
    }

    @Test func `an import fails if its totals don't add up, or if lines were refused`() {
        var tally = ImportTally()
        tally.count(.imported)
        tally.count(.refused(Rejection(.invalidSKU, "bad")))
        func failure(read: Int, accept: Bool) -> CommandFailure? {
            ImportSummary(
                lines: tally,
                read: read,
                catalogue: nil,
                catalogueRead: nil,
                isDryRun: false
            ).failure(acceptRefused: accept, rejects: nil)
        }
        #expect(failure(read: 2, accept: true) == nil)
        #expect(failure(read: 2, accept: false)?.description.contains("1 line was refused") == true)
        #expect(failure(read: 3, accept: true)?.description.contains("totals don't match") == true)
        tally.count(.unanswered("NO_QUORUM"))
        #expect(failure(read: 9, accept: true)?.isUnavailable == true)
    }
}
