import Ledger
import Testing

@testable import ImportExport

@Suite struct `A dry run` {
    @Test
    func
        `a dry run reports which items would be created, changed or unchanged, and writes nothing`()
        async throws
    {
        let cluster = FakeCluster().stocked()
        let before = cluster.journalCount
        let text = "sku,title\na,a\nb,Bee\nd,Dee\nb\u{7F}b,x\n"
        let (effects, report) = try await dryRun(text, as: ItemRows.self, at: cluster)
        #expect(
            effects.changes.map { "\($0.name) \($0.isNew) \($0.details)" } == [
                #"b false ["title b → Bee"]"#, #"d true ["title Dee", "state ACTIVE"]"#,
            ]
        )
        #expect(effects.same == 1)
        #expect(report.summaries == ["2 there", "3 ok", "4 ok", "5 INVALID_SKU"])
        #expect(cluster.journalCount == before)
    }

    @Test func `a dry run adds up stock movements starting from the current stock`() async throws {
        let cluster = FakeCluster().stocked()
        let (a, s1) = (SKU(unchecked: "a"), LocationID(unchecked: "s1"))
        cluster.apply(.receive(Receive(lines: [StockLine(sku: a, location: s1, quantity: 10)])))
        cluster.apply(
            .upsertLocation(
                UpsertLocation(id: LocationID(unchecked: "s2"), name: "s2", state: .closed)
            )
        )
        cluster.apply(
            .upsertItem(UpsertItem(sku: SKU(unchecked: "c"), title: "c", state: .archived))
        )
        let before = cluster.journalCount
        let text = """
            sku,location,adjust,reason
            a,s1,-12,damaged
            b,s1,1,found
            a,s1,5,found
            a,s2,1,found
            c,s1,1,found
            x,s1,1,found
            """
        let (effects, tried) = try await dryRun(text, as: StockRows.self, at: cluster)
        #expect(effects.movements.map(\.before) == [10, 0])
        #expect(effects.movements.map(\.change) == [-7, 1])
        #expect(effects.movements.map(\.after) == [3, 1])
        #expect(tried.tally.imported == 3)
        #expect(
            tried.tally.refusedByReason
                == ["LOCATION_CLOSED": 1, "ITEM_ARCHIVED": 1, "ITEM_NOT_FOUND": 1]
        )
        #expect(cluster.journalCount == before)
        // The real import must have the outcomes that the dry run predicted.
        let report = try await runImport(text, as: StockRows.self, into: cluster)
        #expect(report.summaries == tried.summaries)
        #expect(cluster.onHand("a", "s1") == 3)
    }

    @Test
    func `a dry run keeps the effects of earlier lines when a second location appears in the file`()
        async throws
    {
        let cluster = FakeCluster().stocked()
        let receipts = "sku,location,receive,document\na,s1,10,d\na,s2,20,d\nb,s1,30,d\nb,s2,40,d\n"
        _ = try await runImport(receipts, as: StockRows.self, into: cluster)
        let lines = ["a,s1,1", "a,s1,2", "a,s2,4", "b,s2,8", "a,s1,16", "b,s1,32"]
        let text = "sku,location,receive,document\n" + lines.map { $0 + ",e\n" }.joined()
        let limits = ImportLimits.small(entriesPerBatch: 2)
        let (effects, _) = try await dryRun(text, as: StockRows.self, at: cluster, limits: limits)
        #expect(effects.movements.map(\.before).sorted() == [10, 20, 30, 40])
        #expect(effects.movements.map(\.after).sorted() == [24, 29, 48, 62])
        #expect(cluster.levelCalls.reduce(0, +) == 4)

        let holds = """
            reservation,owner,sku,location,quantity
            h1,customer:c,a,s1,4
            h2,customer:c,a,s1,4
            h3,customer:c,a,s2,4
            h4,customer:c,a,s1,4
            """
        let held = try await dryRun(
            holds,
            as: ReservationRows.self,
            at: cluster,
            limits: .small(entriesPerBatch: 1)
        )
        #expect(held.report.tally.refusedByReason == ["INSUFFICIENT_STOCK": 1])
    }

    @Test func `a dry run predicts the outcomes of counts, offers and holds`() async throws {
        let cluster = FakeCluster().stocked()
        let (a, s1) = (SKU(unchecked: "a"), LocationID(unchecked: "s1"))
        cluster.apply(.receive(Receive(lines: [StockLine(sku: a, location: s1, quantity: 10)])))
        let before = cluster.journalCount
        let counts = "sku,location,counted,book,book_version\na,s1,7,10,1\nb,s1,1,0,5\n"
        let (counted, counting) = try await dryRun(counts, as: StockRows.self, at: cluster)
        #expect(counted.movements.map(\.after) == [7])
        #expect(counting.tally.refusedByReason == ["COUNT_OUTDATED": 1])

        let offers = "sku,location,price,currency\na,s1,1.50,GBP\nb,s1,2,GBP\nx,s1,2,GBP\n"
        let (offered, offering) = try await dryRun(offers, as: OfferRows.self, at: cluster)
        #expect(offered.changes.map(\.isNew) == [true, true])
        #expect(offering.tally.refusedByReason == ["ITEM_NOT_FOUND": 1])

        let holds = """
            reservation,owner,sku,location,quantity
            h1,customer:ada,a,s1,4
            h2,customer:bob,a,s1,4
            """
        let (_, holding) = try await dryRun(holds, as: ReservationRows.self, at: cluster)
        #expect(holding.tally.imported == 2)
        #expect(cluster.journalCount == before)
        let held = try await runImport(holds, as: ReservationRows.self, into: cluster)
        #expect(held.summaries == holding.summaries)
        let more = "reservation,owner,sku,location,quantity\nh3,customer:eve,a,s1,3\n"
        let (_, asking) = try await dryRun(more, as: ReservationRows.self, at: cluster)
        #expect(asking.tally.refusedByReason == ["INSUFFICIENT_STOCK": 1])
        #expect(
            try await runImport(counts, as: StockRows.self, into: cluster).tally.refusedByReason
                == ["COUNT_OUTDATED": 2]
        )
        let set = try await runImport(offers, as: OfferRows.self, into: cluster)
        #expect(set.summaries == offering.summaries)
    }

    @Test func `a dry run refuses a hold at a draining location, as the ledger does`() async throws
    {
        let cluster = FakeCluster().stocked()
        _ = try await runImport("sku,location,receive\na,s1,4\n", as: StockRows.self, into: cluster)
        _ = try await runImport("id,state\ns1,draining\n", as: LocationRows.self, into: cluster)
        let holds = "reservation,owner,sku,location,requested\nr1,customer:c,a,s1,1\n"
        let (_, tried) = try await dryRun(holds, as: ReservationRows.self, at: cluster)
        #expect(tried.summaries == ["2 LOCATION_CLOSED"])
        #expect(
            try await runImport(holds, as: ReservationRows.self, into: cluster).summaries
                == tried.summaries
        )
    }

    @Test func `a dry run reports the lines that the user's role does not permit`() async throws {
        let grant = AccessGrant(
            name: Ledger.Actor(unchecked: "lisbon"),
            role: .store,
            locations: [LocationID(unchecked: "s1")],
            tokens: []
        )
        let cluster = FakeCluster(of: grant).stocked()
        let stock = "sku,location,receive\na,s1,4\na,s2,4\nb,s2,4\n"
        let (effects, tried) = try await dryRun(stock, as: StockRows.self, at: cluster)
        #expect(tried.summaries == ["2 ok", "3 STORE_SCOPE", "4 STORE_SCOPE"])
        #expect(effects.movements.map(\.after) == [4])
        #expect(
            try await runImport(stock, as: StockRows.self, into: cluster).summaries
                == tried.summaries
        )
        let items = "sku,title,state\na,Other,active\nb,b,archived\n"
        let (_, catalogue) = try await dryRun(items, as: ItemRows.self, at: cluster)
        #expect(catalogue.summaries == ["2 ROLE", "3 ROLE"])
    }
}
