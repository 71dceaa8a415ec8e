import Foundation
import TestSupport
import Testing

@testable import Ledger

/// Tests suppliers, invoices, and the costs of deliveries.
struct InvoiceTests {
    private var scene = Scene.buying()

    private static func apples(_ quantity: Quantity, for cost: Int64) -> InvoiceLine {
        InvoiceLine(sku: .apple, quantity: quantity, cost: cost)
    }

    @Test
    mutating func `a supplier keeps the fields that an edit leaves out, and its tax id is unique`()
        throws
    {
        func mill(taxID: String) -> Command {
            SetSupplier(supplier: .mill, name: "Mill", taxID: taxID, currency: "EUR").command
        }
        scene.expectRefused(
            SetSupplier(supplier: .mill, leadDays: 2).command,
            .supplierNotFound(.mill)
        )
        #expect(
            scene.send(SetSupplier(supplier: .mill, name: "Mill").command).outcome.refusal?.reason
                == .malformed
        )
        var farm = Supplier(id: .farm, name: "Farm", currency: "EUR")
        (farm.taxID, farm.leadDays, farm.tolerance, farm.version) = ("11", 3, 10, 2)
        #expect(
            scene.send(SetSupplier(supplier: .farm, taxID: "11").command).outcome == .supplier(farm)
        )
        scene.expectRefused(mill(taxID: "11"), .supplierExists(.farm))
        scene.run(SetSupplier(supplier: .farm, taxID: "12").command, mill(taxID: "11"))
        scene.expectRefused(
            SetSupplier(supplier: .farm, taxID: "11").command,
            .supplierExists(.mill)
        )
        try scene.expectSoundJournal()
    }

    @Test mutating func `a code belongs to one item, and an edit replaces all codes of an item`() {
        let pears = [
            SupplierItem(sku: .pear, code: "A 12"),
            SupplierItem(sku: .pear, code: "P 6", packSize: 6),
        ]
        scene.run(SetSupplier(supplier: .farm, items: pears).command)
        #expect(scene.supplierItems == pears)
        scene.run(SetSupplier(supplier: .farm, items: [pears[1]]).command)
        #expect(scene.supplierItems == [pears[1]])
        scene.run(SetSupplier(supplier: .farm, removing: [.pear]).command)
        #expect(scene.supplierItems == [])
    }

    @Test mutating func `names with the same hash are both found`() {
        let name = PurchasingName.supplier(.mill)
        let taken = name.find { _ throws(Never) in nil }.key
        scene.state.setStoreRecord(.purchasing(.name("another", number: 1)), key: taken)
        scene.run(SetSupplier(supplier: .mill, name: "Mill", currency: "EUR").command)
        let found = scene.state.supplier(name)
        #expect(
            found?.number == 2
                && scene.state.storeRecord(taken) == .purchasing(.name("another", number: 1))
        )
    }

    @Test mutating func `an invoice without an order creates one, and its matches are remembered`()
        throws
    {
        let cases = InvoiceLine(
            sku: .apple,
            quantity: 48,
            cost: 1_001,
            code: "A 24",
            packSize: 24,
            packUnit: "CX"
        )
        let free = InvoiceLine(
            sku: .apple,
            quantity: 24,
            cost: 0,
            code: "A 24",
            packSize: 24,
            packUnit: "CX"
        )
        scene.run(BookInvoice("k", order: nil, cases, free).command)
        #expect(try scene.terms() == [72, 0, 0, 0, 0, 72] && scene.purchase().totalCost == 1_001)
        #expect(scene.level().incoming == 72 && scene.level().onHand == 10)
        #expect(scene.supplierItems.map(\.code) == ["A 24", "A 12"])
        #expect(
            scene.supplierItems.map(\.packCost) == [501, 100]
                && scene.supplierItems[0].packUnit == "CX"
        )
        try scene.expectSoundJournal()
    }

    @Test mutating func `an invoice or a new price without a pack size keeps the listed pack`() {
        let line = InvoiceLine(sku: .apple, quantity: 24, cost: 300, code: "A 12")
        scene.run(BookInvoice("k", order: nil, line).command)
        #expect(
            scene.supplierItems == [
                SupplierItem(sku: .apple, code: "A 12", packSize: 12, packCost: 150)
            ]
        )
        let dearer = SupplierItem(sku: .apple, code: "A 12", packSize: 0, packCost: 160)
        scene.run(SetSupplier(supplier: .farm, items: [dearer]).command)
        #expect(scene.supplierItems.map(\.packSize) == [12])
        #expect(
            LedgerRules.withPack(dearer, [], Measure(unit: "kg", decimals: 3)).packSize == 1_000
        )
    }

    @Test mutating func `a key is never booked twice, however long ago it was booked`() {
        let invoice = BookInvoice("k", order: nil, Self.apples(1, for: 1)).command
        scene.run(.setRetention(SetRetention(days: 8)), invoice, .act(.cancel))
        scene.pass(milliseconds: 400 * 86_400_000)
        scene.expectRefused(invoice, .invoiceExists(InvoiceKey(unchecked: "k"), .one))
    }

    @Test
    mutating func
        `invoices raise what is open only beyond the order, and a final one cancels the rest`()
        throws
    {
        scene.run(.buy(100, isPlaced: false), BookInvoice("a", Self.apples(60, for: 600)).command)
        #expect(try scene.purchase().state == .ordered && scene.level().incoming == 100)
        var last = BookInvoice(
            "b",
            Self.apples(10, for: 100),
            InvoiceLine(sku: .pear, quantity: 5, cost: 50)
        )
        last.isFinal = true
        scene.run(last.command)
        #expect(
            try scene.terms() == [100, 0, 0, 0, 30, 70]
                && scene.terms(ofLine: 1) == [0, 5, 0, 0, 0, 5]
        )
        scene.run(
            BookInvoice("c", Self.apples(50, for: 500)).command,
            .deliver(120),
            .deliver(5, .pear)
        )
        #expect(try scene.terms() == [100, 20, 120, 0, 0, 0] && scene.purchase().state == .closed)
        try scene.expectSoundJournal()
    }

    @Test mutating func `an invoice that follows its delivery announces nothing`() throws {
        scene.run(
            .buy(10),
            .deliver(8, closes: true),
            BookInvoice("k", Self.apples(10, for: 90)).command
        )
        #expect(try scene.purchase().state == .closed && scene.purchase().lines[0].invoiced == 10)
        #expect(scene.level().incoming == 0)
        try scene.expectSoundJournal()
    }

    @Test mutating func `an invoice must match its order's supplier, location and currency`() {
        scene.run(.buy(10), SetSupplier(supplier: .mill, name: "Mill", currency: "EUR").command)
        var wrong = Array(repeating: BookInvoice("k", Self.apples(1, for: 1)), count: 3)
        (wrong[0].supplier, wrong[1].location, wrong[2].currency) = (.mill, .south, "BRL")
        for invoice in wrong {
            #expect(scene.send(invoice.command).outcome.refusal?.reason == .malformed)
        }
        scene.expectRefused(
            BookInvoice("k", order: .two, Self.apples(1, for: 1)).command,
            .purchaseOrderNotFound(.two)
        )
        scene.run(BookInvoice("k", Self.apples(1, for: 1)).command)
    }

    @Test
    func `deliveries cost exactly the order's or the invoices' total, however they are split`() {
        var random = SplitMix(seed: 85)
        for _ in 0..<500 {
            let ordered = Quantity.random(in: 1...50, using: &random)
            var line = PurchaseOrderLine(
                sku: .apple,
                ordered: ordered,
                cost: .random(in: 0...999, using: &random)
            )
            let isInvoiced = random.once(in: 2)
            var total: Int64 = 0
            while line.open > 0 {
                if isInvoiced, line.invoiced < ordered,
                    line.invoiced == line.arrived || random.once(in: 2)
                {
                    let quantity = Quantity.random(in: 1...ordered - line.invoiced, using: &random)
                    line.bill(quantity, cost: .random(in: 0...999, using: &random))
                }
                let most = isInvoiced ? line.invoiced - line.arrived : line.open
                total += line.deliver(ok: .random(in: 1...most, using: &random), rejected: 0) ?? -1
            }
            #expect(total == (isInvoiced ? line.invoicedCost : line.cost))
        }
    }

    @Test func `an order's id is read only in its exact form`() {
        #expect(
            ["PO0", "PO01", "PO+1", "po1", "PO", "PO4294967296"].compactMap(PurchaseOrderID.init)
                == []
        )
    }
}
