import Ledger
import NFe
import Testing

@testable import Invoices

@Suite struct MatchingTests {
    private var chain = Chain()
    private let coffee = SampleInvoice.Line(gtin: coffeeCode)
    private let twoCases = SampleInvoice.Line(unit: "CX", quantity: "2")

    @Test mutating func `a barcode or the supplier's code finds an item, and a title never does`()
        async throws
    {
        #expect(try await chain.match(.init(gtin: "7899999999999")).item == nil)
        let byBarcode = try await chain.match(coffee)
        #expect(
            byBarcode.item?.sku.text == "coffee" && byBarcode.basis == .gtin
                && byBarcode.quantity == 24
        )
        chain.list("six-pack")
        let byCode = try await chain.match(.init())
        #expect(byCode.item?.sku.text == "six-pack" && byCode.basis == .code)
        chain.catalogue[2].state = .archived
        #expect(try await chain.match(.init()).item == nil)
    }

    @Test(
        arguments: [
            (.init(gtin: caseCode, unit: "CX", quantity: "2"), 24),
            (.init(gtin: caseCode, unit: "CX", quantity: "0.3333"), 4),
            (.init(gtin: caseCode, unit: "CX", quantity: "0.3"), nil),
            (
                .init(
                    gtin: "17890000000001",
                    unit: "CX",
                    quantity: "2",
                    taxedGTIN: coffeeCode,
                    taxedQuantity: "20"
                ), 20
            ),
            (
                .init(
                    gtin: coffeeCode,
                    unit: "FD",
                    quantity: "2",
                    taxedUnit: "UN",
                    taxedQuantity: "12"
                ), nil
            ),
            (.init(gtin: coffeeCode, unit: "CX", quantity: "2", taxedUnit: "UN"), nil),
            (.init(gtin: coffeeCode, unit: "CX", quantity: "2"), nil),
            (.init(gtin: coffeeCode, quantity: "1.5"), nil),
            (.init(gtin: coffeeCode, quantity: "0"), nil),
        ] as [(SampleInvoice.Line, Quantity?)]
    )
    func `a quantity follows from a case's barcode or the taxed count, and is never guessed`(
        line: SampleInvoice.Line,
        quantity: Quantity?
    ) async throws {
        let match = try await chain.match(line)
        #expect(match.item?.sku.text == "coffee" && match.quantity == quantity)
    }

    @Test mutating func `a six-pack that is taxed by the can counts as a pack`() async throws {
        let line = SampleInvoice.Line(quantity: "2", taxedGTIN: coffeeCode, taxedQuantity: "12")
        #expect(try await chain.match(line).questions == [.quantitiesDiffer])
        try await chain.teach(line, .init(sku: SKU(unchecked: "six-pack")))
        let match = try await chain.match(line)
        #expect(match.item?.sku.text == "six-pack" && match.quantity == 2)
    }

    @Test mutating func `a remembered pack counts only for its own unit`() async throws {
        chain.list("coffee", pack: 12, unit: "CX")
        #expect(try await chain.match(twoCases).quantity == 24)
        #expect(try await chain.match(.init(unit: "FD", quantity: "2")).isOpen)
        let singles = try await chain.match(.init(quantity: "5"))
        #expect(singles.quantity == 5 && singles.pack == .init(size: 12, unit: "CX"))
    }

    @Test mutating func `a pack that was entered by hand is the case, and survives single units`()
        async throws
    {
        chain.list("coffee", code: "", pack: 6)
        #expect(
            try await chain.match(.init(gtin: coffeeCode, unit: "CX", quantity: "2")).quantity == 12
        )
        let singles = try await chain.match(coffee)
        #expect(singles.quantity == 24 && singles.pack == .init(size: 6, unit: ""))
    }

    @Test mutating func `cheese counts by its weight, even in cases that vary`() async throws {
        chain.list("cheese", pack: 10_000, unit: "CX")
        #expect(try await chain.match(.init(unit: "KG", quantity: "1.25")).quantity == 1250)
        #expect(try await chain.match(.init(unit: "KG", quantity: "1.2505")).quantity == 1251)
        #expect(try await chain.match(.init(quantity: "3")).isOpen)
        let cases = SampleInvoice.Line(
            unit: "CX",
            quantity: "3",
            taxedUnit: "KG",
            taxedQuantity: "31.4195"
        )
        #expect(try await chain.match(cases).quantity == 31_420)
    }

    @Test func `an answer also serves the product's other lots, and a skipped line is not booked`()
        async throws
    {
        let freight = SampleInvoice.Line(code: "PALLET")
        #expect(try await chain.review(twoCases, twoCases, freight).command == nil)
        let review = try await chain.review(twoCases, twoCases, freight) {
            $0.answers = [
                1: .init(sku: SKU(unchecked: "cheese"), pack: .typed("2,5")),
                3: .init(isSkipped: true),
            ]
        }
        guard case .bookInvoice(let booking)? = review.command else {
            Issue.record("the invoice is not ready")
            return
        }
        var line = InvoiceLine(
            sku: SKU(unchecked: "cheese"),
            quantity: 5000,
            cost: 24_000,
            code: "CAF-500",
            packSize: 2500,
            packUnit: "CX"
        )
        line.fingerprint = review.lines[0].fingerprint.text
        #expect(
            booking.lines == [line, line] && booking.location.text == "centro"
                && booking.order == nil
        )
        #expect(review.warnings == [.totalDiffers])
    }

    @Test mutating func `an invoice joins the order that it names, and otherwise the user chooses`()
        async throws
    {
        let (first, second) = (PurchaseOrderID(number: 1), PurchaseOrderID(number: 2))
        chain.order(1)
        chain.order(2, at: 1, .closed)
        let open = try await chain.review(coffee)
        #expect(open.order == nil && open.openOrders == [first] && open.command == nil)
        #expect(try await chain.review(coffee) { $0.order = .new }.command != nil)
        let named = try await chain.review(.init(gtin: coffeeCode, more: "<xPed>po2</xPed>"))
        #expect(named.order == .existing(second) && named.location?.text == "praia")
        #expect(named.warnings == [.otherRecipient, .orderClosed])
        chain.orders[1].supplier = SupplierID(unchecked: "other")
        #expect(try await chain.review(.init(more: "<xPed>PO2</xPed>")).order == nil)
    }

    @Test
    mutating func `the user chooses the location unless exactly one has the recipient's CNPJ`()
        async throws
    {
        chain.places[1].taxId = chain.places[0].taxId
        #expect(try await chain.review(coffee).location == nil)
        let praia = chain.places[1].id
        let chosen = try await chain.review(coffee) { $0.location = praia }
        #expect(chosen.location == praia && chosen.warnings.isEmpty)
    }

    @Test mutating func `an unknown supplier is created, unless the user or the order names one`()
        async throws
    {
        chain.sellers[0].taxID = ""
        let aurora = chain.sellers[0].id
        let created = try await chain.review(coffee)
        #expect(created.isNewSupplier && created.supplier.text == "11222333000181")
        chain.order(1, .closed)
        #expect(try await chain.review(.init(more: "<xPed>PO1</xPed>")).supplier == aurora)
        chain.orders = []
        guard
            case .batch(let batch)? = try await chain.review(
                coffee,
                choosing: { $0.supplier = aurora }
            ).command
        else {
            Issue.record("the supplier doesn't get its tax id")
            return
        }
        #expect(
            batch.commands.first
                == .setSupplier(SetSupplier(supplier: aurora, taxID: "11222333000181"))
        )
    }

    @Test mutating func `an invoice of the chain's own store, and wrong answers, are refused`()
        async throws
    {
        chain.order(1, .cancelled)
        let wrong: [(inout InvoiceChoices) -> Void] = [
            { $0.order = .existing(PurchaseOrderID(number: 1)) },
            { $0.order = .existing(PurchaseOrderID(number: 9)) },
            { $0.location = LocationID(unchecked: "nowhere") },
            { $0.supplier = SupplierID(unchecked: "other") },
            { $0.answers[2] = .init(isSkipped: true) },
            { $0.answers[1] = .init(sku: SKU(unchecked: "none")) },
            { $0.answers[1] = .init(pack: .typed("1.5")) },
            { $0.answers[1] = .init(pack: .steps(0)) },
        ]
        for choose in wrong {
            let error = await #expect(throws: InvoiceError.self) {
                try await chain.review(coffee, choosing: choose)
            }
            #expect(error?.reason == .choiceRefused)
        }
        chain.places[1].taxId = "11222333000181"
        let error = await #expect(throws: InvoiceError.self) { try await chain.review(coffee) }
        #expect(error?.reason == .ownInvoice)
    }
}
