import Ledger
import Testing

@testable import ImportExport
@testable import ProcessSupport

@Suite struct `An import after journal rows were dropped` {
    private static func run(
        _ text: String,
        _ delivery: DeliveryName = DeliveryName(),
        into cluster: FakeCluster
    ) async throws -> ImportResult {
        let file = try await AnalyzedFile<StockRows>(
            Array(text.utf8),
            at: cluster,
            FileOptions(),
            importID: delivery.importID,
            .small()
        )
        return try await runImport(file, into: cluster, delivery)
    }

    private static let receipt = "sku,location,receive,document\na,s1,50,note-1\n"

    @Test(
        arguments: [
            receipt, "sku,location,receive\na,s1,50\n",
            "sku,location,adjust,reason\na,s1,50,found\n",
            "sku,location,counted,book\na,s1,50,0\n",
        ],
        [DeliveryName(), DeliveryName(importID: "monday"), DeliveryName(isContinued: true)]
    )
    func `an import stops instead of booking a file twice when the journal was dropped`(
        text: String,
        delivery: DeliveryName
    ) async throws {
        let cluster = FakeCluster().stocked()
        #expect(try await Self.run(text, delivery, into: cluster).summaries == ["2 ok"])
        cluster.dropJournal()
        // The journal is empty in the first round, and has a later row in the second.
        for _ in 0..<2 {
            let error = await #expect(throws: FileError.self) {
                try await Self.run(text, delivery, into: cluster)
            }
            #expect(error?.description.contains("--accept-short-history") == true)
            await #expect(throws: FileError.self) {
                try await dryRun(text, as: StockRows.self, at: cluster)
            }
            cluster.passDays(22)
        }
        #expect(cluster.onHand("a", "s1") == 50)
    }

    @Test func `a delivery is recognized by its document, however old it is`() async throws {
        let cluster = FakeCluster().stocked()
        #expect(try await Self.run(Self.receipt, into: cluster).summaries == ["2 ok"])
        cluster.passDays(400)
        let recent = DeliveryName(since: LogTime(microseconds: 340 * 86_400_000_000))
        #expect(try await Self.run(Self.receipt, recent, into: cluster).summaries == ["2 there"])
        #expect(cluster.onHand("a", "s1") == 50)
    }

    @Test func `with --accept-short-history, a delivery is booked exactly once`() async throws {
        let cluster = FakeCluster().stocked()
        cluster.dropJournal()
        let confirmed = DeliveryName(acceptsShortHistory: true)
        #expect(try await Self.run(Self.receipt, confirmed, into: cluster).summaries == ["2 ok"])
        #expect(try await Self.run(Self.receipt, confirmed, into: cluster).summaries == ["2 there"])
    }

    @Test
    func `with a dropped journal, stock movements are refused even if the first batch has none`()
        async throws
    {
        let cluster = FakeCluster().stocked()
        cluster.dropJournal()
        let text = "sku,location,receive\n" + String(repeating: "b,s1,\n", count: 7) + "a,s1,50\n"
        #expect(try await Self.run(text, into: cluster).summaries.last == "9 HISTORY_DROPPED")
        #expect(cluster.onHand("a", "s1") == 0)
    }

    @Test func `an import proceeds when the dropped journal rows are too old or irrelevant to it`()
        async throws
    {
        let cluster = FakeCluster().stocked()
        cluster.dropJournal()
        cluster.passDays(10)
        cluster.passDays(70)
        let recent = DeliveryName(since: LogTime(microseconds: 20 * 86_400_000_000))
        #expect(try await Self.run(Self.receipt, recent, into: cluster).summaries == ["2 ok"])
        let count = "sku,location,counted,book,book_version\nb,s1,5,0,0\n"
        #expect(try await Self.run(count, into: cluster).summaries == ["2 ok"])
        let items = try await runImport("sku,title\nd,Tea\n", as: ItemRows.self, into: cluster)
        #expect(items.summaries == ["2 ok"])
    }
}
