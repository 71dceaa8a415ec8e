import Ledger
import NFe
import Testing

@testable import Invoices

@Suite struct EvidenceTests {
    private var chain = Chain()
    private let book = SKU(unchecked: "book")

    private func said(_ match: LineMatch) -> [String] {
        match.evidence.map {
            "\($0.source.rawValue) \($0.packSize.map(String.init) ?? $0.item.sku.text)"
        }
    }

    @Test mutating func `a barcode and a code of different items are asked about once`()
        async throws
    {
        let line = SampleInvoice.Line(gtin: coffeeCode)
        chain.list("book")
        let asked = try await chain.match(line)
        #expect(asked.questions == [.itemsDiffer] && asked.item == nil)
        #expect(said(asked) == ["SOLD_BARCODE coffee", "CODE book", "TAXED_BARCODE coffee"])
        try await chain.teach(line, .init(sku: book))
        #expect(try await chain.match(line).item?.sku == book)
        #expect(try await chain.match(.init(gtin: caseCode)).questions == [.itemsDiffer])
    }

    @Test mutating func `two barcodes of different items are asked about`() async throws {
        chain.catalogue[2].barcodes = ["7890000000062"]
        let asked = try await chain.match(.init(gtin: "7890000000062", taxedGTIN: coffeeCode))
        #expect(said(asked) == ["SOLD_BARCODE six-pack", "TAXED_BARCODE coffee"])
    }

    @Test mutating func `a code doesn't match alone when its barcode or description is new`()
        async throws
    {
        chain.list("coffee")
        let scanned = SampleInvoice.Line(gtin: "7890000000062")
        #expect(try await chain.match(scanned).questions == [.otherBarcode])
        try await chain.teach(scanned, .init(sku: book))
        #expect(
            try await chain.match(.init(description: "Lot 7", gtin: scanned.gtin)).quantity == 24
        )
        #expect(try await chain.match(.init(gtin: "7890000000079")).questions == [.productChanged])
        try await chain.teach(.init(), .init(sku: book))
        #expect(try await chain.match(.init()).quantity == 24)
        #expect(try await chain.match(.init(description: "Soap")).questions == [.productChanged])
    }

    @Test mutating func `one code on different products matches none of them`() async throws {
        let (honey, soap) = (
            SampleInvoice.Line(description: "Honey"), SampleInvoice.Line(description: "Soap")
        )
        chain.list("book")
        let review = try await chain.review(honey, soap)
        #expect(review.lines.map(\.questions) == [[.sharedCode], [.sharedCode]])
        try await chain.teach(honey, .init(sku: book))
        chain.listed[0].code = ""
        #expect(try await chain.review(honey, soap).lines.map(\.item?.sku) == [book, nil])
    }

    @Test mutating func `a pack that the taxed count contradicts is asked about once`() async throws
    {
        var cups = SampleInvoice.Line(
            unit: "PCT",
            quantity: "10",
            taxedUnit: "UN",
            taxedQuantity: "500"
        )
        chain.list("six-pack")
        #expect(try await chain.match(cups).questions == [.noPack])
        chain.listed[0].packUnit = "PCT"
        #expect(said(try await chain.match(cups)) == ["TAXED_QUANTITY 50", "REMEMBERED 1"])
        try await chain.teach(cups, .init(pack: .steps(1)))
        (cups.quantity, cups.taxedQuantity) = ("4", "200")
        #expect(try await chain.match(cups).quantity == 4)
        cups.taxedQuantity = "400"
        #expect(try await chain.match(cups).questions == [.quantitiesDiffer])
    }

    @Test mutating func `a remembered case is checked against the case's barcode and its weight`()
        async throws
    {
        chain.list("coffee", pack: 6, unit: "CX")
        let asked = try await chain.match(.init(gtin: caseCode, unit: "CX", quantity: "2"))
        #expect(said(asked) == ["SOLD_BARCODE 12", "REMEMBERED 6"] && asked.quantity == nil)
        chain.list("cheese", code: "Q", pack: 10_000, unit: "CX")
        let heavy = SampleInvoice.Line(
            code: "Q",
            unit: "CX",
            quantity: "3",
            taxedUnit: "KG",
            taxedQuantity: "60"
        )
        #expect(try await chain.match(heavy).questions == [.quantitiesDiffer])
    }

    @Test mutating func `another product under a known code doesn't inherit its pack`() async throws
    {
        try await chain.teach(.init(unit: "CX"), .init(sku: book, pack: .steps(12)))
        let review = try await chain.review(.init(description: "Case of 24", unit: "CX")) {
            $0.answers[1] = .init(sku: SKU(unchecked: "book"))
        }
        #expect(review.lines[0].questions == [.noPack])
    }

    @Test func `a bonus costs nothing, and single units don't replace their case`() async throws {
        let review = try await chain.review(.init(unit: "CX", quantity: "2"), .init(cfop: "6910")) {
            $0.answers[1] = .init(sku: book, pack: .steps(12))
        }
        let lines = review.lines.invoiceLines
        #expect(lines.map(\.cost) == [24_000, 0] && lines.map(\.quantity) == [24, 24])
        #expect(lines.map(\.packSize) == [12, 12])
    }

    @Test(arguments: ["5922", "6113", "5923", "5920", "6152", "5409", "5908", "5933", "5202"])
    func `a line that is no purchase is left out, unless the user says otherwise`(
        cfop: String
    )
        async throws
    {
        let line = SampleInvoice.Line(cfop: cfop, gtin: coffeeCode)
        let review = try await chain.review(line)
        #expect(review.lines[0].isSkipped && review.command == nil)
        let matched = try await chain.review(line) { $0.answers[1] = .init(sku: book) }
        #expect(matched.lines[0].questions == [.operation] && matched.command == nil)
        let bought = try await chain.review(line) { $0.answers[1] = .init(treatment: .purchase) }
        #expect(bought.lines.invoiceLines.map(\.cost) == [24_000])
    }

    @Test(arguments: ["5949", "5917", "6911", "5999", "1102"])
    mutating func `any other code is asked about once`(cfop: String) async throws {
        var line = SampleInvoice.Line(cfop: cfop, gtin: coffeeCode)
        #expect(try await chain.match(line).questions == [.operation])
        try await chain.teach(line, .init(treatment: .bonus))
        try await chain.teach(.init(gtin: coffeeCode), .init())
        let again = try await chain.match(line)
        #expect(again.quantity == 24 && again.cost == 0)
        line.cfop = "5551"
        #expect(try await chain.match(line).questions == [.operation])
    }

    @Test mutating func `an invoice asks for its order while goods have arrived without one`()
        async throws
    {
        let (first, second) = (PurchaseOrderID(number: 1), PurchaseOrderID(number: 2))
        chain.order(1, .closed, invoiced: 24)
        #expect(try await chain.review(.init(gtin: coffeeCode)).order == .new)
        let named = try await chain.review(.init(gtin: coffeeCode, more: "<xPed>PO1</xPed>"))
        #expect(named.order == nil && named.arrivedOrders == [first])
        chain.order(2, .closed, invoiced: 12)
        let asked = try await chain.review(.init(gtin: coffeeCode))
        #expect(asked.arrivedOrders == [second] && asked.command == nil)
        chain.list("book")
        #expect(try await chain.review(.init()).order == .new)
    }

    @Test(arguments: [([24], 1), ([10, 10], 2), ([3], 0), ([500, 20], 1)] as [([Quantity], Int)])
    mutating func `deliveries without an order are offered if they resemble the invoice`(
        quantities: [Quantity],
        offered: Int
    ) async throws {
        let coffee = chain.catalogue[0].sku
        chain.received = zip(1..., quantities).map {
            Delivery(
                entry: $0,
                time: LogTime(microseconds: 0),
                document: nil,
                units: [(coffee, $1)]
            )
        }
        let review = try await chain.review(.init(gtin: coffeeCode))
        #expect(review.deliveries.count == offered && (review.command == nil) == (offered > 0))
    }

    @Test(arguments: [("REVERSAL:1", 1), ("REVERSAL:7", 0), ("SUPPLIER_RETURN:1", 0)])
    mutating func `a delivery resembles the invoice by the units that were not reversed`(
        reason: String,
        offered: Int
    ) async throws {
        let (coffee, time) = (chain.catalogue[0].sku, LogTime(microseconds: 0))
        chain.received = [
            Delivery(entry: 1, time: time, document: nil, units: [(coffee, 240)]),
            Delivery(
                entry: 2,
                time: time,
                document: nil,
                reason: Reference(unchecked: reason),
                units: [(coffee, -216)]
            ),
        ]
        #expect(try await chain.review(.init(gtin: coffeeCode)).deliveries.count == offered)
    }
}
