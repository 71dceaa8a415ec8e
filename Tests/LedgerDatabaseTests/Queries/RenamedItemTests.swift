import LedgerQueries
import SQLiteSupport
import TestSupport
import Testing

@testable import Ledger
@testable import LedgerDatabase

struct RenamedItemTests {
    private static let olives = SKU(unchecked: "olives")
    private static let kalamata = SKU(unchecked: "kalamata")
    private static let shop = LocationID(unchecked: "shop")

    private static func lines(_ quantity: Quantity, _ sku: SKU = olives) -> [StockLine] {
        [StockLine(sku: sku, location: shop, quantity: quantity)]
    }

    @Test func `SKUs, units and past levels survive a restart`() throws {
        let directory = try TemporaryDirectory()
        var twin = try Twin(directory.database())
        func run(_ command: Command) throws {
            let id = RequestID(unchecked: "request-\(twin.log.count)")
            var request = Request(id: id, actor: Actor(unchecked: "clerk"), command: command)
            request.handlesMeasured = true
            var entry = LedgerEntry.request(request, stamp: LogTime(microseconds: 0))
            entry.featureVersion = .newest
            try twin.apply(entry)
            #expect(twin.log.last?.applied.answer?.outcome.isRefusal == false, "\(command)")
        }
        try run(.upsertItem(UpsertItem(sku: Self.olives, title: "Black")))
        try run(.upsertLocation(UpsertLocation(id: Self.shop, name: "Shop")))
        // The check for trade must find rows in SQLite, in a sealed write batch and in the open one.
        try run(.receive(Receive(lines: Self.lines(5))))
        try run(.setOffer(SetOffer(sku: Self.olives, location: Self.shop, price: nil)))
        try twin.settle()
        try run(.receive(Receive(lines: Self.lines(4))))
        twin.seal()
        try run(.renameItem(RenameItem(sku: Self.olives, newSKU: Self.kalamata)))
        try run(.receive(Receive(lines: Self.lines(3, Self.kalamata))))
        let opened = twin.memory.header.position
        let kilos = Measure(unit: "kg", decimals: 3)
        try run(.changeUnit(ChangeUnit(sku: Self.olives, measure: kilos)))
        try twin.settle()
        try twin.crash()

        #expect(twin.state.renames == twin.memory.renames)
        #expect(twin.state.measure(of: Self.olives) == kilos)
        try run(.sell(Sell(lines: Self.lines(500) + Self.lines(250, Self.kalamata))))
        try twin.settle()
        let reader = try twin.file.openReader()
        #expect(try reader.digest() == twin.memory.digest())
        #expect(try reader.item(Self.olives)?.item == twin.memory.item(ItemKey(1)))
        let past = try HistoryReader(reader).levels(Self.kalamata, at: nil, asOf: .position(opened))
        #expect(past.levels.levels.map(\.level.onHand) == [12_000])
        let moves = try reader.page(of: MovementList(sku: Self.olives), PageRequest(size: 9)).page
        #expect(moves.rows.map(\.movement.onHand) == [-750, 0, 3_000, 4_000, 5_000])
    }
}
