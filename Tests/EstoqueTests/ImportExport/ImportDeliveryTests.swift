import CLIOutput
import Ledger
import Testing

@testable import ImportExport
@testable import ProcessSupport

@Suite struct `Importing a delivery` {
    private static let first = """
        sku,location,receive,document
        a,s1,10,gr-90
        typo,s1,10,gr-90
        b,s1,10,gr-90
        b,s1,10,gr-90
        c,s1,10,gr-90
        """

    @Test func `a bad cost refuses its line, and the fixed file books only that line`() async throws
    {
        let cluster = FakeCluster().stocked()
        let text =
            "sku,location,receive,document,unit_cost,currency\na,s1,10,n2,30.00,EUR\nb,s1,10,n2,n/a,EUR\n"
        let first = try await runImport(text, as: StockRows.self, into: cluster)
        #expect(first.summaries == ["2 ok", "3 INVALID_PRICE"])
        let fixed = text.replacing("n/a", with: "2.00")
        let second = try await runImport(fixed, as: StockRows.self, into: cluster)
        #expect(second.summaries == ["2 there", "3 ok"])
        #expect(["a", "b"].map { cluster.onHand($0, "s1") } == [10, 10])
    }

    @Test(arguments: [
        // Variants of the first file: the bad row is deleted, the rows are reordered, a column is added.
        "sku,location,receive,document\na,s1,10,gr-90\nb,s1,10,gr-90\nb,s1,10,gr-90\nc,s1,10,gr-90\n",
        "sku,location,receive,document\nc,s1,10,gr-90\nb,s1,10,gr-90\na,s1,10,gr-90\nb,s1,10,gr-90\n",
        "document;note;location;sku;receive\ngr-90;x;s1;a;10\ngr-90;x;s1;b;10,0\n",
    ])
    func `a repeated delivery is recognized by its document and lines, however the file was edited`(
        text: String
    ) async throws {
        try await expectKnown(text, in: FakeCluster().stocked())
        // With a long journal, the import reads only the rows of the file's documents.
        let old = FakeCluster().stocked()
        old.journalOffset = 1_000_000
        try await expectKnown(text, in: old)
    }

    private func expectKnown(_ text: String, in cluster: FakeCluster) async throws {
        let report = try await runImport(Self.first, as: StockRows.self, into: cluster)
        #expect(report.summaries == ["2 ok", "3 ITEM_NOT_FOUND", "4 ok", "5 ok", "6 ok"])
        let (_, tried) = try await dryRun(text, as: StockRows.self, at: cluster)
        let again = try await runImport(text, as: StockRows.self, into: cluster)
        #expect(again.summaries == tried.summaries)
        #expect(again.tally.alreadyThere == again.read)
        #expect(cluster.onHand("a", "s1") == 10)
        #expect(cluster.onHand("b", "s1") == 20)
    }

    @Test
    func `a repeated delivery imports only its new lines, even after its request ids have expired`()
        async throws
    {
        let cluster = FakeCluster().stocked()
        _ = try await runImport(Self.first, as: StockRows.self, into: cluster)
        cluster.passDays(20)
        cluster.apply(.upsertItem(UpsertItem(sku: SKU(unchecked: "typo"), title: "Right")))
        let text = Self.first + "\nb,s1,10,gr-90\n"
        let again = try await runImport(text, as: StockRows.self, into: cluster)
        #expect(again.summaries == ["2 there", "3 ok", "4 there", "5 there", "6 there", "7 ok"])
        #expect(cluster.onHand("b", "s1") == 30)
    }

    @Test func `a delivery line that was entered by hand is not imported again`() async throws {
        let cluster = FakeCluster().stocked()
        let (b, s1) = (SKU(unchecked: "b"), LocationID(unchecked: "s1"))
        cluster.apply(
            .receive(
                Receive(
                    lines: [StockLine(sku: b, location: s1, quantity: 10)],
                    document: Reference(unchecked: "gr-90")
                )
            )
        )
        let report = try await runImport(Self.first, as: StockRows.self, into: cluster)
        #expect(report.summaries == ["2 ok", "3 ITEM_NOT_FOUND", "4 there", "5 ok", "6 ok"])
    }

    @Test func `a delivery without a document is recognized by its rows, in any order`()
        async throws
    {
        let cluster = FakeCluster().stocked()
        let text = "sku,location,receive\na,s1,10\nb,s1,5\n"
        _ = try await runImport(text, as: StockRows.self, into: cluster)
        cluster.passDays(2)
        let sorted = "sku,location,receive\nb,s1,5\na,s1,10\n"
        let again = try await runImport(sorted, as: StockRows.self, into: cluster)
        #expect(again.tally.alreadyThere == 2)
        #expect(again.notice?.contains("2 of 2 lines") == true)
        #expect(again.notice?.contains("--import-id") == true)
        #expect(cluster.onHand("a", "s1") == 10)
    }

    @Test
    func
        `a delivery without a document that resembles an earlier one needs --import-id or --continue`()
        async throws
    {
        let cluster = FakeCluster().stocked()
        let text = "sku,location,receive\na,s1,10\nb,s1,5\n"
        _ = try await runImport(text, as: StockRows.self, into: cluster)
        let next = text + "c,s1,1\n"
        for attempt in 0..<2 {
            let error = await #expect(throws: FileError.self) {
                if attempt == 0 {
                    _ = try await dryRun(next, as: StockRows.self, at: cluster)
                } else {
                    _ = try await runImport(next, as: StockRows.self, into: cluster)
                }
            }
            #expect(error?.description.contains("--import-id") == true)
        }
        #expect(cluster.onHand("a", "s1") == 10)
        for outcome in ["imported", "there"] {
            cluster.passDays(2)
            let report = try await runImport(
                next,
                as: StockRows.self,
                into: cluster,
                importID: "tuesday"
            )
            #expect(report.tally.imported == (outcome == "imported" ? 3 : 0))
            #expect(report.tally.alreadyThere == (outcome == "imported" ? 0 : 3))
        }
        let longer = try await runImport(
            text + "c,s2,1\n",
            as: StockRows.self,
            into: cluster,
            isContinued: true
        )
        #expect(longer.summaries == ["2 there", "3 there", "4 ok"])
        #expect(cluster.onHand("a", "s1") == 20)
    }

    @Test func `rows with an empty or zero quantity are skipped, and the others are imported`()
        async throws
    {
        let cluster = FakeCluster().stocked()
        let text = "sku,location,receive,document\na,s1,0,d\nb,s1,,d\nc,s1,10.0,NF 881\n,,,\n"
        let report = try await runImport(text, as: StockRows.self, into: cluster)
        #expect(report.summaries == ["2 -", "3 -", "4 ok"])
        #expect(cluster.onHand("c", "s1") == 10)
        // `NF 881` and `NF-881` are the same document.
        let again = "sku,location,receive,document\nc,S1,10,NF-881\n"
        #expect(
            try await runImport(again, as: StockRows.self, into: cluster).summaries == ["2 there"]
        )
    }
}

@Suite struct `Importing a stock count` {
    @Test func `a count file refuses both rows if it counts the same level twice`() async throws {
        let cluster = FakeCluster().stocked()
        let stock = "sku,location,receive,document\na,s1,10,d\nb,s1,10,d\n"
        _ = try await runImport(stock, as: StockRows.self, into: cluster)
        let text = "sku,location,counted,book\na,s1,6,10\na,s1,4,10\nb,s1,9,10\nb,s1,,10\n"
        let (_, tried) = try await dryRun(text, as: StockRows.self, at: cluster)
        let report = try await runImport(text, as: StockRows.self, into: cluster)
        #expect(report.summaries == ["2 REPEATED", "3 REPEATED", "4 ok", "5 -"])
        #expect(tried.summaries == report.summaries)
        #expect(cluster.onHand("a", "s1") == 10)
    }

    @Test func `an imported count that would make the stock negative is refused`() async throws {
        let cluster = FakeCluster().stocked()
        let text = "sku,location,counted,book\na,s1,998,1000\n"
        let (_, tried) = try await dryRun(text, as: StockRows.self, at: cluster)
        let report = try await runImport(text, as: StockRows.self, into: cluster)
        #expect(report.summaries == ["2 BELOW_ZERO"])
        #expect(tried.summaries == report.summaries)
    }

    @Test func `a count file with semicolons and a byte-order mark is imported`() async throws {
        let cluster = FakeCluster().stocked()
        let stock = "sku,location,receive,document\na,s1,5,d\n"
        _ = try await runImport(stock, as: StockRows.self, into: cluster)
        let text = "\u{FEFF}sku;location;counted;book;book_version\r\na;s1;4;5;1\r\nb;s1;;0;0\r\n"
        let report = try await runImport(text, as: StockRows.self, into: cluster)
        #expect(report.summaries == ["2 ok", "3 -"])
        #expect(report.understood == "Read as: semicolons.")
        #expect(cluster.onHand("a", "s1") == 4)
    }
}

@Suite struct `Importing holds` {
    @Test func `consecutive lines with the same reservation id are imported as one hold`()
        async throws
    {
        let cluster = FakeCluster().stocked()
        let stock = "sku,location,receive,document\na,s1,9,d\nb,s1,9,d\n"
        _ = try await runImport(stock, as: StockRows.self, into: cluster)
        let text = """
            reservation,owner,sku,location,quantity
            h-77,customer:ana,a,s1,1
            h-77,customer:ana,b,s1,2
            h-78,customer:ana,a,s1,9
            h-79,customer:ana,a,s1,1
            h-77,customer:ana,a,s1,1
            """
        let (_, tried) = try await dryRun(text, as: ReservationRows.self, at: cluster)
        let report = try await runImport(text, as: ReservationRows.self, into: cluster)
        #expect(
            report.summaries == ["2 ok", "4 INSUFFICIENT_STOCK", "5 ok", "6 RESERVATION_EXISTS"]
        )
        #expect(tried.summaries == report.summaries)
        #expect(report.tallyAddsUp)
        let hold = try await cluster.reservation(
            ReservationID(unchecked: "h-77"),
            from: Position(0)
        )
        #expect(hold?.lines.map(\.requested) == [1, 2])
    }
    @Test
    func
        `an export of reservations imports its open holds, and changes nothing in the same ledger`()
        async throws
    {
        let cluster = FakeCluster().stocked()
        let stock = "sku,location,receive,document\na,s1,9,d\nb,s1,9,d\n"
        _ = try await runImport(stock, as: StockRows.self, into: cluster)
        let holds = """
            reservation,owner,sku,location,quantity
            h-1,customer:ana,a,s1,1
            h-1,customer:ana,b,s1,2
            h-2,order:7,a,s1,3
            h-3,order:8,a,s1,4
            """
        _ = try await runImport(holds, as: ReservationRows.self, into: cluster)
        cluster.apply(.release(Release(reservation: ReservationID(unchecked: "h-2"))))
        var rows = [ExportRows.reservations + ["unit"] + ExportRows.laterOfReservations]
        for (id, left) in [("h-1", 3_600_000), ("h-2", 0), ("h-3", 0)] as [(String, UInt64)] {
            let found = try await cluster.reservation(
                ReservationID(unchecked: id),
                from: Position(0)
            )
            var hold = try #require(found)
            // The fake ledger's clock isn't real time, so set the expiry relative to the real clock.
            hold.expireTime = LogTime.now.advanced(by: Milliseconds(left))
            rows += ExportRows.fields(hold, Measures())
        }
        let export = rows.map { $0.joined(separator: ",") + "\n" }.joined()

        let again = try await runImport(export, as: ReservationRows.self, into: cluster)
        #expect(again.summaries == ["2 there", "4 -", "5 -"])
        #expect(again.tallyAddsUp)

        let other = FakeCluster().stocked()
        _ = try await runImport(stock, as: StockRows.self, into: other)
        let brought = try await runImport(export, as: ReservationRows.self, into: other)
        #expect(brought.summaries == ["2 ok", "4 -", "5 -"])
        let taken = try await other.reservation(ReservationID(unchecked: "h-1"), from: Position(0))
        let hold = try #require(taken)
        #expect(hold.lines.map(\.requested) == [1, 2])
        let further = (hold.maxExpireTime.microseconds - hold.expireTime.microseconds) / 1_000
        let lasts = LedgerLimits.lifetimeMax.rawValue - further
        #expect(lasts > 3_000_000 && lasts <= 3_600_000, "an hour, less what the test took")
    }

    @Test func `a request is not imported, and a hold's waiting units wait again`() async throws {
        let cluster = FakeCluster().stocked()
        let stock = "sku,location,receive,document\na,s1,9,d\nb,s1,9,d\n"
        _ = try await runImport(stock, as: StockRows.self, into: cluster)
        let (store, shelf) = (
            LocationID(unchecked: "s1"), ItemLine(sku: SKU(unchecked: "b"), quantity: 9)
        )
        cluster.apply(
            .registerStore(RegisterStore(location: store, instance: Reference(unchecked: "till")))
        )
        cluster.apply(.grantAllotment(GrantAllotment(location: store, epoch: 1, lines: [shelf])))
        let text = """
            reservation,owner,sku,location,requested,state,waiting
            r-1,customer:ana,a,s1,1,REQUESTED,1
            h-1,customer:ana,a,s1,1,HELD,0
            h-1,customer:ana,b,s1,2,HELD,2
            h-2,customer:ana,a,s1,1,HELD,2
            """
        let (_, tried) = try await dryRun(text, as: ReservationRows.self, at: cluster)
        let report = try await runImport(text, as: ReservationRows.self, into: cluster)
        #expect(report.summaries == ["2 -", "3 ok", "5 INVALID_NUMBER"])
        #expect(tried.summaries == report.summaries)
        let hold = try await cluster.reservation(ReservationID(unchecked: "h-1"), from: Position(0))
        #expect(hold?.lines.map(\.waiting) == [0, 2])
    }

    @Test func `a hold with an invalid expiry or state is refused, and an expired one is skipped`()
        async throws
    {
        let cluster = FakeCluster().stocked()
        let text = """
            reservation,owner,sku,location,quantity,expires,state
            h-1,customer:ana,a,s1,1,soon,held
            h-2,customer:ana,a,s1,1,,open
            h-3,customer:ana,a,s1,1,2020-01-01,HELD
            """
        let report = try await runImport(text, as: ReservationRows.self, into: cluster)
        #expect(report.summaries == ["2 INVALID_NUMBER", "3 INVALID_WORD", "4 -"])
    }
}
