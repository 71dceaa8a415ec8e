import Ledger
import TestSupport
import Testing

@testable import ImportExport
@testable import ProcessSupport

@Suite struct `Choosing among a file's columns` {
    private let cluster = FakeCluster().stocked()

    private func questions<Rows: RowMapping>(
        _ text: String,
        as rows: Rows.Type
    ) async -> [FileQuestion]? {
        let before = cluster.journalCount
        let error = await #expect(throws: FileError.self) {
            try await runImport(text, as: rows, into: cluster, FileOptions(currency: "EUR"))
        }
        #expect(cluster.journalCount == before)
        return error?.questions
    }

    /// With the heading `Active (0/1)`, the file is PrestaShop's export.
    @Test(arguments: ["Shelf", "Active (0/1)"])
    func `an empty column is not taken for the price`(heading: String) async throws {
        let text =
            "\(heading);Name *;Price before tax;Reference #;Unit price\n1;Bowl;4.20;BOWL;\n1;Jug;9;JUG;\n"
        #expect(
            await questions(text, as: ItemRows.self) == [
                FileQuestion(.column, field: "price", columns: ["Price before tax"])
            ]
        )
        var options = FileOptions(currency: "EUR")
        options.columns.add("Price before tax", "price")
        _ = try await runImport(text, as: ItemRows.self, into: cluster, options)
        #expect([cluster.item("BOWL")?.price, cluster.item("JUG")?.price] == [420, 900])
    }

    @Test(arguments: [
        ("sku,title,Nome\nx,,Jarra\n", "title", ["Nome"]),
        ("sku,Produto,Descrição\nx,Jarra,De vidro\n", "title", ["Produto", "Descrição"]),
        ("sku,title,Preço,Preço de venda\nx,Jarra,3,5\n", "price", ["Preço", "Preço de venda"]),
    ])
    func `an empty column beside a filled one, or two equal matches, are asked about`(
        text: String,
        field: String,
        columns: [String]
    ) async {
        let expected = FileQuestion(.column, field: field, columns: columns)
        #expect(await questions(text, as: ItemRows.self) == [expected])
    }

    @Test func `files of stock and of costs ask too`() async {
        let stock = await questions("sku,Loja,Filial,receive\na,s1,s2,1\n", as: StockRows.self)
        #expect(stock == [FileQuestion(.column, field: "location", columns: ["Loja", "Filial"])])
        let costs = await questions("sku,Custo médio,Custo\na,,2\n", as: OpeningCostRows.self)
        #expect(costs == [FileQuestion(.column, field: "unit_cost", columns: ["Custo"])])
    }

    @Test(arguments: [
        "Referência,Descrição,Código,Nome,Valor,Preço (R$)\nr,De vidro,x,Jarra,9,5\n",
        "sku,Name,Sale price,Retail price\nx,Jarra,4,5\n",
    ])
    func `the best heading wins, wherever it stands`(text: String) async throws {
        let result = try await runImport(
            text,
            as: ItemRows.self,
            into: cluster,
            FileOptions(currency: "BRL")
        )
        #expect(result.summaries == ["2 ok"])
        #expect(cluster.item("x")?.title == "Jarra")
        #expect(cluster.item("x")?.price == 500)
    }
}

@Suite struct `Grouping refused lines` {
    @Test func `each message is shown once, and a reason's further messages together`() {
        var groups = FailureGroups()
        for line in [2, 3, 4, 7] { groups.add(line: line, reason: "A", message: "no currency") }
        for line in 10...17 { groups.add(line: line, reason: "B", message: "no item \(line)") }
        #expect(
            groups.texts == ["lines 2-4, 7: A: no currency"]
                + (10...14).map { "line \($0): B: no item \($0)" }
                + ["lines 15-17: B: similar errors; --rejects FILE lists each of them"]
        )
    }
}

@Suite struct `Making SKUs` {
    @Test func `made SKUs never change`() {
        #expect(
            MadeSKU.make(MadeSKU.part("Calça  jeans"), ["Azul-céu", "38,5"]).text
                == "CALCA-JEANS-AZUL-CEU-38.5"
        )
        #expect(MadeSKU.make("cam/1", ["p"]).text == "cam/1-P")
    }

    @Test func `long names and other scripts give valid SKUs that differ`() {
        let long = String(repeating: "LONG", count: 20)
        let skus = [(long, "S"), (long, "M"), ("茶碗", "大"), ("茶碗", "小")].map {
            MadeSKU.make($0, [$1])
        }
        #expect(Set(skus).count == 4)
        #expect(skus.allSatisfy { SKU($0.text) != nil })
    }
}
