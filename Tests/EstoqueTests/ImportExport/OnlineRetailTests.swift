import Foundation
import Ledger
import Testing

@testable import ImportExport
@testable import Tabular

@Suite struct `Online Retail` {
    private static let header =
        "InvoiceNo,StockCode,Description,Quantity,InvoiceDate,UnitPrice,CustomerID,Country\n"

    private static let lines = """
        1,A1,damaged?,5,2010-12-01 08:26:00,0.0,17850.0,United Kingdom
        2,A1,WHITE LANTERN,6,2010-12-01 08:26:00,2.55,17850.0,United Kingdom
        C3,A1,WHITE METAL LANTERN,-2,2010-12-01 08:26:00,3.39,,EIRE
        4,a1,"MUG, ""BIG"" ",1,2010-12-01 08:26:00,0.001,,Channel Islands
        5,B2,?,-3,2010-12-01 08:26:00,0.0,,United Kingdom
        6,BANK CHARGES,Bank Charges,1,2010-12-01 08:26:00,15.0,,United Kingdom
        7,C4,Cup,0,2010-12-01 08:26:00,1.0,,United Kingdom
        8,C4,Cup,1,2010-12-01 08:26:00,one,,United Kingdom
        A9,B,Adjust bad debt,1,2011-08-12 14:51:00,-11062.06,,United Kingdom
        10,,Nothing,1,2010-12-01 08:26:00,1.0,,United Kingdom
        11,D,Discount,80995,2010-12-01 08:26:00,27.50,14527.0,

        """

    private func importAll(_ text: String, into cluster: FakeCluster) async throws -> ImportResult {
        let input = TextInput { () throws(ByteSourceError) in
            ChunkedSource(text, sizes: [65_536])
        }
        let catalogue = try OnlineRetailCatalogue.read(input, try FileAnalysis(of: input))
        let commands = ListEntries(
            catalogue.edits,
            kind: OnlineRetailRows.kind,
            limits: ImportLimits()
        )
        let run = ImportRun(
            sender: cluster,
            actor: Ledger.Actor(unchecked: "test"),
            delivery: DeliveryName(),
            limits: ImportLimits()
        )
        try await run.run(commands) { _, outcomes in
            #expect(!outcomes.contains { $0.isUnanswered })
        }
        return try await runImport(
            text,
            as: OnlineRetailRows.self,
            into: cluster,
            limits: .small(entriesPerBatch: 500)
        )
    }

    @Test
    func
        `the Online Retail import makes countries locations, codes items and quantities movements`()
        async throws
    {
        let cluster = FakeCluster()
        let report = try await importAll(Self.header + Self.lines, into: cluster)
        #expect(report.tally.imported == 7)
        #expect(report.tallyAddsUp)
        #expect(
            report.tally.refusedByReason == [
                "INVALID_SKU": 1, "INVALID_QUANTITY": 1, "INVALID_PRICE": 1, "INVALID_LOCATION": 1,
            ]
        )
        #expect(cluster.onHand("A1", "united-kingdom") == 11)
        #expect(cluster.onHand("A1", "eire") == -2)
        #expect(cluster.onHand("B2", "united-kingdom") == -3)
        #expect(cluster.onHand("a1", "channel-islands") == 1)
        #expect(cluster.onHand("C4", "united-kingdom") == nil)
        let lantern = try #require(cluster.item("A1"))
        #expect(lantern.title == "WHITE LANTERN")
        #expect(lantern.price == 255)
        #expect(lantern.currency == "GBP")
        let mug = try #require(cluster.item("a1"))
        #expect(mug.title == "MUG, \"BIG\"")
        #expect(mug.currency.isEmpty)
        #expect(cluster.item("B2")?.title == "B2")
        #expect(cluster.item("B")?.currency.isEmpty == true)
        let islands = try await cluster.location(
            LocationID(unchecked: "channel-islands"),
            from: Position(0)
        )
        #expect(islands?.name == "Channel Islands")
    }

    @Test(arguments: [
        ("United Kingdom", "united-kingdom"), ("EIRE", "eire"), (" U.S.A. ", "u-s-a"),
        ("Côte", "c-te"),
    ])
    func `a location id is derived from its country's name`(name: String, id: String) {
        #expect(OnlineRetailRows.location(of: name)?.text == id)
    }

    @Test(arguments: ["", "---", "日本"])
    func `a country name without ASCII letters gives no location id`(name: String) {
        #expect(OnlineRetailRows.location(of: name) == nil)
    }

    private static let archive = URL(fileURLWithPath: #filePath)
        .appending(path: "../../../../../shared/data/online-retail/online-retail.csv.xz")
        .standardizedFileURL.path

    @Test(
        .enabled(
            if: FileManager.default.fileExists(atPath: archive),
            "needs ../shared/data/online-retail beside the checkout"
        )
    )
    func `each of the first 10,000 lines of the real data set is imported or refused`() async throws
    {
        let unpacking = Process()
        unpacking.executableURL = URL(fileURLWithPath: "/usr/bin/env")
        unpacking.arguments = ["sh", "-c", "xz -dc \"$0\" | head -n 10001", Self.archive]
        let output = Pipe()
        unpacking.standardOutput = output
        try unpacking.run()
        let data = try #require(try output.fileHandleForReading.readToEnd())
        unpacking.waitUntilExit()
        let cluster = FakeCluster()
        let text = String(decoding: data, as: UTF8.self)
        let report = try await importAll(text, into: cluster)
        #expect(report.read == 10_000)
        #expect(report.tallyAddsUp)
        #expect(report.tally.imported + report.tally.refused == 10_000)
        #expect(report.tally.refusedByReason.keys.allSatisfy { $0 == "INVALID_SKU" })
    }
}
