import Ledger
import LedgerQueries
import LedgerVerify
import SQLiteSupport
import TestSupport
import Testing

@testable import LedgerDatabase

@Suite struct `Measured items and variants in SQLite` {
    private let store = LocationID(unchecked: "store")

    @Test(arguments: 1...4 as ClosedRange<UInt64>)
    func `edits and weighed orders give the same ledger as in memory, across crashes`(
        seed: UInt64
    ) throws {
        let directory = try TemporaryDirectory()
        var limits = DatabaseLimits()
        limits.itemsMax = 2
        var twin = try Twin(directory.database(limits: limits))
        var random = SplitMix(seed: seed)
        var reasons: Set<Refusal.Reason> = []
        try twin.run(UpsertLocation(id: store, name: "").command)
        for step in 1...150 {
            let sku = SKU(unchecked: "i\(Int.random(in: 0...step / 12, using: &random))")
            let commands = random.once(in: 2) ? [edit(sku, &random)] : order(sku, step, &random)
            for (index, command) in commands.enumerated() {
                var request = Request(
                    id: RequestID(unchecked: "r\(step)-\(index)"),
                    actor: Actor(unchecked: "t"),
                    command: command
                )
                request.handlesMeasured = !random.once(in: 8)
                var entry = LedgerEntry.request(request, stamp: LogTime(microseconds: 1))
                entry.featureVersion = .newest
                try twin.apply(entry)
                if case .refused(let refusal) = twin.log.last?.applied.answer?.outcome {
                    reasons.insert(refusal.reason)
                }
            }
            if step % 7 == 0 { try twin.settle() }
            if step % 30 == 0 { try twin.crash() }
        }
        try twin.settle()
        #expect(
            reasons.isSuperset(of: [.measuredItem, .unitFixed, .barcodeTaken, .exceedsOpenQuantity])
        )
        let reader = try twin.file.openReader()
        let report = try reader.verify()
        #expect(report.violations == [] && report.digest == twin.memory.digest())
        let measures = try reader.measures()
        #expect(!measures.isEmpty && measures == twin.state.measures)
        #expect(measures.bySKU.allSatisfy { twin.memory.measure(of: $0.key) == $0.value })
    }

    @Test func `a ledger of pieces stores nothing that an older release doesn't know`() throws {
        let directory = try TemporaryDirectory()
        var twin = try Twin(directory.database())
        try twin.run(UpsertLocation(id: store, name: "").command)
        try twin.run(UpsertItem(sku: SKU(unchecked: "tea"), title: "Tea").command)
        try twin.settle()
        let rows = try twin.file.openReader().prepare(
            "SELECT item FROM item_field UNION ALL SELECT location FROM location_text"
        )
        #expect(try !rows.step())
    }

    @Test func `a store's allotted total counts a weighed item in whole units`() throws {
        var shop = try OrderShop()
        shop.handlesMeasured = true
        let ham = SKU(unchecked: "ham")
        var edit = UpsertItem(sku: ham, title: "Ham")
        edit.measure = Measure(unit: "kg", decimals: 3)
        try shop.send(edit.command)
        let stock = StockLine(sku: ham, location: OrderShop.place, quantity: 50_000)
        try shop.send(.receive(Receive(lines: [stock])))
        let lines = [
            ItemLine(sku: OrderShop.lamp, quantity: 8), ItemLine(sku: ham, quantity: 7_250),
        ]
        try shop.send(GrantAllotment(location: OrderShop.place, epoch: 1, lines: lines).command)
        try shop.twin.settle()
        let lister = StoreLister(shop.reader)
        #expect(try lister.storeSummary().summary.allottedUnits == 16)
        let rows = try lister.list(.stores(nil), pageSize: 9, pageToken: nil).list.rows
        let totals =
            if case .stores(let all) = rows { all.map(\.agent.allottedUnits) } else { [Quantity]() }
        #expect(totals == [16])
        try shop.verify()
    }

    @Test(arguments: [false, true], [false, true])
    func `a draft fixes its item's unit, whether it is stored or still in memory`(
        isOrder: Bool,
        restarts: Bool
    ) throws {
        let directory = try TemporaryDirectory()
        var twin = try Twin(directory.database())
        func send(_ command: Command) throws -> Refusal? {
            let id = RequestID(unchecked: "r\(twin.log.count)")
            var request = Request(id: id, actor: Actor(unchecked: "t"), command: command)
            request.handlesMeasured = true
            var entry = LedgerEntry.request(request, stamp: LogTime(microseconds: 1))
            entry.featureVersion = .newest
            try twin.apply(entry)
            if case .refused(let refusal) = twin.log.last?.applied.answer?.outcome {
                return refusal
            }
            return nil
        }
        let (ham, depot) = (SKU(unchecked: "ham"), LocationID(unchecked: "depot"))
        let (supplier, transfer) = (SupplierID(unchecked: "acme"), TransferID(unchecked: "t"))
        var edit = UpsertItem(sku: ham, title: "Ham")
        let commands = [
            edit.command, UpsertLocation(id: store, name: "").command,
            UpsertLocation(id: depot, name: "").command,
            SetSupplier(supplier: supplier, name: "Acme", currency: "EUR").command,
            isOrder
                ? CreatePurchaseOrder(
                    supplier: supplier,
                    location: store,
                    lines: [PurchaseLine(sku: ham, quantity: 2)]
                ).command
                : CreateTransfer(
                    transfer: transfer,
                    from: depot,
                    to: store,
                    lines: [ItemLine(sku: ham, quantity: 2)]
                ).command,
        ]
        for command in commands { #expect(try send(command) == nil) }
        if restarts {
            try twin.settle()
            try twin.crash()
        }
        edit.measure = Measure(unit: "kg", decimals: 3)
        #expect(try send(edit.command) == .unitFixed(ham))
        let cancel =
            isOrder
            ? UpdatePurchaseOrder(order: PurchaseOrderID(number: 1), action: .cancel).command
            : CancelTransfer(transfer: transfer, reason: Reference(unchecked: "typo")).command
        #expect(try send(cancel) == nil)
        #expect(try send(edit.command) == nil)
    }

    private func edit(_ sku: SKU, _ random: inout SplitMix) -> Command {
        var edit = UpsertItem(sku: sku, title: "", price: 2_490, currency: "EUR")
        edit.measure = random.pick([
            .piece, Measure(unit: "kg", decimals: 3), Measure(unit: "g", decimals: 0),
        ])
        edit.tolerance = 10
        edit.scaleCode = random.pick(["", "", "", "7", "007", "8"])
        edit.product = random.pick(["", "ham"])
        edit.options = random.pick([
            [], [Attribute(name: "Slice", value: "a=1"), Attribute(name: "Age", value: "12")],
        ])
        return edit.command
    }

    private func order(_ sku: SKU, _ number: Int, _ random: inout SplitMix) -> [Command] {
        let id = ReservationID(unchecked: "order-\(number)")
        let owner = Owner(kind: .customer, reference: Reference(unchecked: "ann"))
        func lines(_ quantity: Quantity) -> [StockLine] {
            [StockLine(sku: sku, location: store, quantity: quantity)]
        }
        return [
            .receive(Receive(lines: lines(550))),
            .reserve(
                Reserve(reservation: id, owner: owner, lines: lines(500), ttl: Milliseconds(60_000))
            ),
            .confirm(Confirm(reservation: id)),
            .fulfill(
                Fulfill(reservation: id, lines: lines(.random(in: 420...580, using: &random)))
            ),
        ]
    }
}
