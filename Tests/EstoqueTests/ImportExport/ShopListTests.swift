import ArgumentParser
import Ledger
import TestSupport
import Testing

@testable import CLI
@testable import ImportExport
@testable import ProcessSupport
@testable import Tabular

@Suite struct `Importing lists as shops keep them` {
    private let cluster = FakeCluster().stocked()

    private func items(
        _ text: String,
        _ options: FileOptions = FileOptions()
    ) async throws
        -> ImportResult
    {
        try await runImport(text, as: ItemRows.self, into: cluster, options)
    }

    private func stock(
        _ text: String,
        at location: String? = nil,
        _ spread: ColumnSpread? = nil
    )
        async throws -> ImportResult
    {
        var options = FileOptions()
        (options.location, options.spread) = (location, spread)
        return try await runImport(text, as: StockRows.self, into: cluster, options)
    }

    @Test(arguments: [
        "sku,title,barcodes\n'007,Tea,'036000291452",
        "sku,title,EAN\n=\"007\",Tea,=\"036000291452\"",
        "sku,title,GTIN\n\"=\"\"007\"\"\",Tea,036000291452",
        "sku\ttitle\tBarcode\n=\"007\"\t=\"Tea\"\t036000291452",
        "Clave;Nombre;Código de barras\n007;Tea;036000291452",
    ])
    func `codes are read without their text marks, under their usual names`(
        text: String
    )
        async throws
    {
        #expect(try await items(text).summaries == ["2 ok"])
        #expect(cluster.item("007")?.title == "Tea")
        #expect(cluster.item("007")?.barcodes == ["036000291452"])
    }

    @Test func `an apostrophe or an escaped formula that is part of a value stays`() async throws {
        _ = try await items("sku,title\n'80s-mix,'90\nsum,\"'=\"\"x\"\"\"\n")
        #expect(cluster.item("'80s-mix")?.title == "'90")
        #expect(cluster.item("sum")?.title == "=\"x\"")
    }

    @Test(arguments: ["4.006.381.333.931", "4,006,381,333,931", "4006381333931.0"])
    func `a barcode that was formatted as a number is read as its digits`(cell: String) async throws
    {
        #expect(try await items("sku;EAN\na;\(cell)\n").summaries == ["2 ok"])
        #expect(cluster.item("a")?.barcodes == ["4006381333931"])
    }

    @Test func `a column EAN is still the SKU of a file that has no other`() async throws {
        _ = try await items("EAN,Name\n4006381333931,Pen\n")
        #expect(cluster.item("4006381333931")?.barcodes == [])
    }

    @Test
    func `a bad or shared code in a guessed column refuses its line, but a placeholder doesn't`()
        async throws
    {
        let result = try await items(
            """
            sku,title,EAN
            p,P,SEM GTIN
            q,Q,7.89123E+12
            r,R,#N/A
            s,S,036000291452
            t,T,0036000291452
            u,U,4 006381 333931
            """
        )
        #expect(
            result.summaries == [
                "2 ok", "3 MALFORMED", "4 INVALID_CELL", "5 REPEATED", "6 REPEATED", "7 ok",
            ]
        )
        let codes = ["p", "q", "r", "s", "t", "u"].flatMap { cluster.item($0)?.barcodes ?? [] }
        #expect(codes == ["4006381333931"])
        #expect(result.message(of: 5)?.contains("also on line 6") == true)
    }

    @Test func `a guessed column adds to an item's barcodes, and the standard one replaces them`()
        async throws
    {
        _ = try await items("sku,barcodes\na,036000291452\n")
        _ = try await items("sku,EAN\na,4006381333931\n")
        #expect(cluster.item("a")?.barcodes == ["036000291452", "4006381333931"])
        _ = try await items("sku,barcodes\na,4006381333931\n")
        #expect(cluster.item("a")?.barcodes == ["4006381333931"])
    }

    @Test func `the import asks if the price that it chose is empty beside another`() async throws {
        let text = "sku,Regular price,List price\na,7,9\nb,,4\n"
        var options = FileOptions(currency: "EUR")
        let error = await #expect(throws: FileError.self) { try await items(text, options) }
        #expect(error?.description.contains("--map \"List price=price\"") == true)
        options.columns.add("List price", "price")
        _ = try await items(text, options)
        #expect([cluster.item("a")?.price, cluster.item("b")?.price] == [900, 400])
    }

    @Test func `a price without a currency takes the one that its item has`() async throws {
        _ = try await items("sku,price,currency\na,1,EUR\nb,1,JPY\n")
        let result = try await items("sku,price\na,2.50\nb,300\nc,4\n")
        #expect(result.summaries == ["2 ok", "3 ok", "4 INVALID_PRICE"])
        #expect(result.message(of: 4)?.contains("--currency") == true)
        #expect([cluster.item("a")?.price, cluster.item("b")?.price] == [250, 300])
        #expect([cluster.item("a")?.currency, cluster.item("b")?.currency] == ["EUR", "JPY"])
        #expect(
            try await items("sku,price\na,2.50\nb,2.50\n").summaries == [
                "2 there", "3 INVALID_PRICE",
            ]
        )
    }

    @Test(arguments: ["Total,,5", ",Total geral:,5", "SOMA"])
    func `a last row of totals is passed over, and reported`(totals: String) async throws {
        let result = try await stock("sku,location,receive\na,s1,2\nb,s1,3\n\(totals)\n,,\n")
        #expect(result.summaries == ["2 ok", "3 ok", "4 -"])
        #expect(result.understood?.contains("line 4 has totals") == true)
    }

    @Test func `an item whose SKU is TOTAL is not a row of totals`() async throws {
        #expect(try await items("sku,title\nTOTAL,Toothpaste\n").summaries == ["2 ok"])
        let prices = try await items("sku,price\nTOTAL,3\na,1\n", FileOptions(currency: "EUR"))
        #expect(prices.summaries == ["2 ok", "3 ok"])
    }

    @Test func `a list without locations needs one to be named, and a list with them refuses one`()
        async throws
    {
        let text = "Referencia,881\nCódigo,Recibido\na,2\nTotal,2\n"
        let error = await #expect(throws: FileError.self) { try await stock(text) }
        #expect(error?.description.contains("--at LOCATION") == true)
        #expect(try await stock(text, at: "s2").summaries == ["3 ok", "4 -"])
        #expect(cluster.onHand("a", "s2") == 2)
        await #expect(throws: FileError.self) {
            try await stock("sku,Loja,receive\na,s1,2\n", at: "s2")
        }
    }

    @Test func `a list may have a column for each store`() async throws {
        let result = try await stock("sku,S1,s2,Total\na,2,-1,1\nb,,4,4\n", .perStore("opening"))
        #expect(result.summaries == ["2 ok", "2 ok", "3 ok"])
        #expect(result.understood?.contains("not used: Total") == true)
        let levels = [("a", "s1"), ("a", "s2"), ("b", "s2")].map { cluster.onHand($0, $1) }
        #expect(levels == [2, -1, 4])
    }

    @Test func `a list may have a column for each size`() async throws {
        _ = try await items("sku,title\ntee-M,M\ntee-2XL,2XL\ntee-38,38\n")
        let text = "sku,Colour,M,2XL,38,2026\ntee,red,1,2,3,9\n"
        let result = try await stock(text, at: "s1", .perSize("receive"))
        #expect(result.summaries == ["2 ok", "2 ok", "2 ok"])
        #expect(["tee-M", "tee-2XL", "tee-38"].map { cluster.onHand($0, "s1") } == [1, 2, 3])
    }

    @Test func `opening stock is booked once, and never on top of other stock`() async throws {
        let text = "sku,location,opening\na,s1,5\nb,s1,-2\n"
        #expect(try await stock(text).summaries == ["2 ok", "3 ok"])
        #expect(try await stock(text).summaries == ["2 there", "3 there"])
        let later = "sku,location,opening\na,s1,4\nc,s1,1\n"
        let predicted = try await dryRun(later, as: StockRows.self, at: cluster).report
        #expect(predicted.summaries == ["2 HAS_STOCK", "3 ok"])
        #expect(try await stock(later).summaries == predicted.summaries)
        #expect(["a", "b", "c"].map { cluster.onHand($0, "s1") } == [5, -2, 1])
    }

    @Test(arguments: ["Opening stock", "opening", "Conteo"])
    func `a second quantity column stops the import`(
        name: String
    ) async throws {
        let error = await #expect(throws: FileError.self) {
            try await stock("sku,location,\(name),received\na,s1,9,2\n")
        }
        #expect(error?.description.contains("exactly one of the columns") == true)
    }

    @Test func `the option document names a document as a file does`() throws {
        let option = try DocumentOption.parse(["--document", "NF 881"])
        #expect(option.document?.text == "NF-881")
    }
}
