import TestSupport
import Testing

@testable import Ledger
@testable import LedgerDatabase

/// Tests that placement among many shops gives the same results as in memory, while reading few levels.
struct ChainPlacementTests {
    private struct Chain {
        static let shops = 70
        static let skus = ["tea", "cup", "pot"].map { SKU(unchecked: $0) }

        var twin: Twin

        init(_ directory: TemporaryDirectory, _ limits: DatabaseLimits = DatabaseLimits()) throws {
            twin = try Twin(directory.database(limits: limits))
            for sku in Self.skus { try twin.run(.upsertItem(UpsertItem(sku: sku, title: "Thing"))) }
            for shop in 0..<Self.shops { try open(shop) }
        }

        /// Returns a shop's id; the ids sort by number, so the shops are tried in that order.
        static func id(_ shop: Int) -> LocationID { LocationID(unchecked: "shop-\(100 + shop)") }

        static func receipt(_ sku: SKU, at shops: some Sequence<Int>) -> Command {
            .receive(
                Receive(lines: shops.map { StockLine(sku: sku, location: id($0), quantity: 2) })
            )
        }

        func cart(_ units: Quantity, _ sku: SKU, _ placement: Placement) -> Reserve {
            var reserve = Reserve(
                reservation: ReservationID(unchecked: "cart-\(twin.log.count)"),
                owner: Owner(kind: .customer, reference: Reference(unchecked: "somebody")),
                lines: [],
                ttl: LedgerLimits.ttlMax
            )
            reserve.unplaced = [ItemLine(sku: sku, quantity: units)]
            reserve.placement = placement
            return reserve
        }

        mutating func open(_ shop: Int) throws {
            try twin.run(.upsertLocation(UpsertLocation(id: Self.id(shop), name: "Shop")))
        }

        /// Reserves units of the first item, and returns the locations that were chosen, or nil if it was refused.
        mutating func place(_ units: Quantity, _ placement: Placement) throws -> [LocationID]? {
            let cart = cart(units, Self.skus[0], placement)
            try twin.run(.reserve(cart))
            return twin.memory.reservation(cart.reservation)?.lines.map(\.location)
        }

        mutating func restart() throws {
            try twin.settle()
            try twin.crash()
        }
    }

    @Test(arguments: [Placement.whole, .split], [0, 69])
    func `placement skips the levels of later shops and of most shops that never stocked the item`(
        placement: Placement,
        firstStocked: Int
    ) throws {
        let directory = try TemporaryDirectory()
        var chain = try Chain(directory)
        try chain.twin.run(Chain.receipt(Chain.skus[0], at: firstStocked..<Chain.shops))
        try chain.restart()
        #expect(try chain.place(1, placement) == [Chain.id(firstStocked)])
        #expect(chain.twin.state.levels.count == (firstStocked == 0 ? 1 : 5))
    }

    @Test func `placement reads a sold-out shop's level once, and again only after a delivery`()
        throws
    {
        let directory = try TemporaryDirectory()
        var limits = DatabaseLimits()
        (limits.levelsMax, limits.levelSweepChanges) = (4, 1...1)
        var chain = try Chain(directory, limits)
        try chain.twin.run(Chain.receipt(Chain.skus[0], at: 0..<Chain.shops))
        #expect(try chain.place(2 * Quantity(Chain.shops), .split)?.count == Chain.shops)
        try chain.restart()
        let connection = chain.twin.state.reader.connection
        for pages in [Chain.shops..<2 * Chain.shops, 0..<5] {
            _ = connection.takePageCount()
            #expect(try chain.place(1, .split) == nil)
            #expect(pages.contains(connection.takePageCount()))
        }
        try chain.twin.run(Chain.receipt(Chain.skus[0], at: [66]))
        #expect(try chain.place(1, .split) == [Chain.id(66)])
    }

    @Test(arguments: 1...6 as ClosedRange<UInt64>)
    func `the cache of out-of-stock locations never changes an answer`(seed: UInt64) throws {
        let directory = try TemporaryDirectory()
        var limits = DatabaseLimits()
        (limits.levelsMax, limits.itemsMax) = (4, 2 + Int(seed % 2))
        var chain = try Chain(directory, limits)
        var chance = SplitMix(seed: seed)
        func below(_ count: Int) -> Int { Int.random(in: 0..<count, using: &chance) }
        var shops = Chain.shops
        var held: [ReservationID] = []
        for _ in 0..<500 {
            let (sku, shop) = (Chain.skus[below(3)], shops - 1 - below(12))
            let receipt = Chain.receipt(sku, at: [shop])
            var cart = chain.cart(Quantity(1 + below(3)), sku, below(2) == 0 ? .whole : .split)
            cart.replaces = below(4) == 0 ? held.last : nil
            switch below(20) {
            case 0, 1: try chain.twin.run(receipt)
            case 2: try chain.twin.run(.batch(Batch(commands: [receipt, .reserve(cart)])))
            case 3:
                let policy = SetStockPolicy(
                    sku: sku,
                    location: Chain.id(shop),
                    safetyStock: Quantity(below(2)),
                    backorderLimit: Quantity(below(3))
                )
                try chain.twin.run(.setStockPolicy(policy))
            case 4 where !held.isEmpty:
                try chain.twin.run(.release(Release(reservation: held[below(held.count)])))
            case 5:
                try chain.open(shops)
                shops += 1
            case 6: chain.twin.seal()
            case 7: try chain.twin.settle()
            case 8 where below(4) == 0: try chain.twin.crash()
            default: try chain.twin.run(.reserve(cart))
            }
            if chain.twin.memory.reservation(cart.reservation) != nil {
                held.append(cart.reservation)
            }
        }
        #expect(50..<250 ~= held.count)
    }

    @Test
    func `a location beyond the range of the stock-out bit set is never treated as out of stock`() {
        var known = StockOuts()
        for key: UInt32 in [63, 64, 4_095, 4_096] { known.insert(LocationKey(key)) }
        for key: UInt32 in [64, 5_000] { known.remove(LocationKey(key)) }
        #expect((0..<6_000).filter { known.contains(LocationKey($0)) } == [63, 4_095])
    }
}
