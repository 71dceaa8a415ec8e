import TestSupport
import Testing

@testable import Ledger

/// Tests edits of single codes of a supplier's item.
struct SupplierItemEditTests {
    private static let dozen = SupplierItem(
        sku: .apple,
        code: "A 12",
        packSize: 12,
        packUnit: "CX",
        packCost: 100
    )
    private static let single = SupplierItem(sku: .apple, code: "A 1", packCost: 9)
    private var scene = Scene.buying()

    init() {
        scene.featureVersion = .newest
        scene.run(SetSupplier(supplier: .farm, items: [Self.dozen, Self.single]).command)
    }

    private mutating func edit(_ edits: SupplierItemEdit...) -> [SupplierItem] {
        scene.run(SetSupplier(supplier: .farm, edits: edits).command)
        return scene.supplierItems
    }

    @Test mutating func `a new cost keeps the code, the pack and the other codes`() throws {
        var dearer = Self.dozen
        dearer.packCost = 110
        #expect(edit(SupplierItemEdit(sku: .apple, packCost: 110)) == [dearer, Self.single])
        dearer.packCost = nil
        #expect(edit(SupplierItemEdit(sku: .apple, clearsCost: true)) == [dearer, Self.single])
        try scene.expectSoundJournal()
    }

    @Test mutating func `another pack size scales the cost and drops the pack's name`() {
        let half = SupplierItem(sku: .apple, code: "A 12", packSize: 6, packCost: 50)
        #expect(edit(SupplierItemEdit(sku: .apple, packSize: 6)) == [half, Self.single])
    }

    @Test mutating func `a renamed code keeps its fields, and becomes the first`() {
        let renamed = SupplierItem(sku: .apple, code: "A 01", packCost: 9)
        #expect(
            edit(SupplierItemEdit(sku: .apple, entry: "A 1", code: "A 01")) == [
                renamed, Self.dozen,
            ]
        )
    }

    @Test mutating func `codes are added in their order, and removed one by one`() {
        let added = edit(
            SupplierItemEdit(sku: .apple, entry: "B"),
            SupplierItemEdit(sku: .apple, entry: "C", packSize: 3),
            SupplierItemEdit(sku: .apple, entry: "A 12", removes: true)
        )
        #expect(added.map(\.code) == ["B", "C", "A 1"] && added.map(\.packSize) == [12, 3, 1])
        let removals = ["B", "C", "A 1"].map {
            SupplierItemEdit(sku: .apple, entry: $0, removes: true)
        }
        scene.run(SetSupplier(supplier: .farm, edits: removals).command)
        #expect(scene.state.storeRecords(.supplierItems).isEmpty)
    }

    @Test
    mutating func
        `a first code completes an item that had none, which only its own removal removes`()
    {
        scene.run(
            SetSupplier(supplier: .farm, items: [SupplierItem(sku: .apple, packCost: 7)]).command
        )
        #expect(edit(SupplierItemEdit(sku: .apple, entry: "A", removes: true)).map(\.code) == [""])
        #expect(
            edit(SupplierItemEdit(sku: .apple, entry: "A")) == [
                SupplierItem(sku: .apple, code: "A", packCost: 7)
            ]
        )
    }

    @Test mutating func `invalid edits are refused`() {
        for command in [
            SetSupplier(supplier: .farm, edits: [SupplierItemEdit(sku: .apple, packSize: 0)]),
            SetSupplier(supplier: .farm, edits: [SupplierItemEdit(sku: .apple, packCost: -1)]),
            SetSupplier(
                supplier: .farm,
                edits: [SupplierItemEdit(sku: .apple, entry: "A 2", code: "B")]
            ),
            SetSupplier(
                supplier: .farm,
                edits: [SupplierItemEdit(sku: .apple)],
                removing: [.apple]
            ),
            SetSupplier(
                supplier: .farm,
                items: [Self.single],
                edits: [SupplierItemEdit(sku: .pear)]
            ),
        ] {
            #expect(scene.send(command.command).outcome.refusal?.reason == .malformed)
        }
    }

    @Test mutating func `an invoice that changes an item raises the supplier's version`() throws {
        let line = InvoiceLine(sku: .apple, quantity: 24, cost: 180, code: "A 24", packSize: 24)
        let stale = SetSupplier(supplier: .farm, items: [Self.single], expectedVersion: 2).command
        for key in ["new-code", "nothing-new"] {
            scene.run(BookInvoice(key, order: nil, line).command)
            scene.expectRefused(stale, .versionMismatch(current: 3))
        }
        try scene.expectSoundJournal()
    }

    @Test mutating func `an old entry's invoice leaves the supplier's version as it is`() {
        scene.featureVersion = .thirdRelease
        scene.run(
            BookInvoice("k", order: nil, InvoiceLine(sku: .apple, quantity: 1, cost: 8, code: "N"))
                .command
        )
        #expect(scene.state.supplier(.supplier(.farm))?.supplier.version == 2)
    }
}
