import TestSupport
import Testing

@testable import Ledger
@testable import LedgerDatabase
@testable import LedgerQueries

/// Tests that the lists for staff match a random ledger in memory, for any locations, page size and limit on work.
struct StaffListTests {
    private static let seeds: [UInt64] = [7, 21]

    private static func passes(_ row: LevelList.Row, _ filter: LevelFilter?) -> Bool {
        let level = row.level
        let units = level.onHand - level.reserved - level.unavailable
        let isSold = !row.item.isArchived && row.site.location.state != .closed
        return switch filter {
        case nil: true
        case .low: isSold && units > 0 && units <= row.limits?.minimum ?? max(5, level.safetyStock)
        case .atMinimum: isSold && units <= row.limits?.minimum ?? .min
        case .soldOut: isSold && units <= 0
        case .negative: level.onHand < 0
        case .inStock: units > 0
        }
    }

    /// Whether a level has had units on hand or reserved, up to its version in the row.
    private static func wasStocked(_ row: LevelList.Row, in ledger: ListedLedger) -> Bool {
        ledger.journal.lazy.flatMap(\.movements).contains { move in
            move.onHand | move.reserved != 0 && move.after.version <= row.level.version
                && ledger.contents.items[move.key.item]?.sku == row.item.sku
                && ledger.contents.locations[move.key.location]?.id == row.site.location.id
        }
    }

    @Test(arguments: seeds)
    func `levels match the ledger, now and at a past position`(seed: UInt64) throws {
        let ledger = try ListedLedger(seed: seed)
        let sku = SKU(unchecked: "sku-2")
        let position = ledger.journal[ledger.journal.count / 2].position
        let past = ledger.pastLevels { $0.position <= position }
        #expect(past != ledger.contents.levels)
        for view in ledger.views {
            for filter in [nil] + LevelFilter.allCases.map(Optional.some) {
                func isListed(_ row: LevelList.Row) -> Bool {
                    Self.passes(row, filter)
                        && (filter != .soldOut || Self.wasStocked(row, in: ledger))
                }
                let expected = ledger.levels(ledger.contents.levels, view).filter(isListed)
                #expect(try ledger.all(LevelList(filter: filter), view) == expected)
                #expect(
                    try ledger.all(LevelList(sku: sku, filter: filter), view)
                        == expected.filter { $0.item.sku == sku }
                )
                let found = try ledger.all(LevelList(text: "sku-", filter: filter), view)
                #expect(found.count == expected.count && found.allSatisfy(expected.contains))
                var then = ledger.levels(past, view).filter(isListed)
                for index in then.indices { then[index].site.agent = nil }
                #expect(
                    try ledger.all(LevelList(filter: filter, moment: .position(position)), view)
                        == then
                )
            }
        }
    }

    @Test(arguments: seeds)
    func `products and offers match the ledger`(seed: UInt64) throws {
        let ledger = try ListedLedger(seed: seed)
        let items = ledger.contents.items.sorted { $0.key < $1.key }.map(\.value)
        for view in ledger.views {
            let levels = ledger.levels(ledger.contents.levels, view)
            for (active, archived) in [(true, true), (true, false), (false, true)] {
                for sort in [nil, ItemSearch.Sort.newest] {
                    var search = ItemSearch(includesArchived: archived)
                    (search.includesActive, search.sort) = (active, sort)
                    let rows = try ledger.all(ProductList(search: search), view)
                    let expected = items.filter { $0.state == .active ? active : archived }
                    #expect(
                        !expected.isEmpty
                            && rows.map(\.item) == (sort == nil ? expected : expected.reversed())
                    )
                    for row in rows {
                        let own = levels.filter { $0.item.sku == row.item.sku }.map(\.level)
                        #expect(row.total.onHand == own.map(\.onHand).reduce(0, +))
                        #expect(
                            row.total.sellable
                                == own.map { $0.available + $0.allotted }.reduce(0, +)
                        )
                    }
                }
            }
            let offers = ledger.contents.offers.sorted { $0.key < $1.key }.map(\.value).filter {
                view.covers($0.location)
            }
            #expect(try ledger.all(OfferList(), view).map(\.offer) == offers)
            #expect(
                try ledger.all(OfferList(sku: items[1].sku), view).map(\.offer)
                    == offers.filter { $0.sku == items[1].sku }
            )
        }
        #expect(!ledger.contents.offers.isEmpty)
    }

    @Test(arguments: seeds)
    func `movements match the journal`(seed: UInt64) throws {
        let ledger = try ListedLedger(seed: seed)
        var narrow = MovementList()
        narrow.from = ledger.journal[100].logTime
        narrow.until = ledger.journal[600].logTime
        narrow.changesOnHand = true
        var sales = MovementList(sku: SKU(unchecked: "sku-1"))
        sales.kind = .sell
        var counts = MovementList()
        counts.kind = .count
        for query in [MovementList(), narrow, sales, counts] {
            for view in ledger.views {
                var expected: [(sequence: UInt64, movement: Movement)] = []
                for row in ledger.journal.reversed() where query.kind ?? row.kind == row.kind {
                    guard query.from.map({ row.logTime >= $0 }) ?? true,
                        query.until.map({ row.logTime < $0 }) ?? true
                    else { continue }
                    for movement in row.movements where !query.changesOnHand || movement.onHand != 0
                    {
                        let location = try #require(
                            ledger.contents.locations[movement.key.location]
                        )
                        let sku = ledger.contents.items[movement.key.item]?.sku
                        if view.covers(location.id), query.sku ?? sku == sku {
                            expected.append((row.sequence, movement))
                        }
                    }
                }
                let rows = try ledger.all(query, view)
                #expect(rows.map(\.cause.sequence) == expected.map(\.sequence))
                #expect(rows.map(\.movement) == expected.map(\.movement))
                if view.request.scope == nil { #expect(!expected.isEmpty) }
            }
        }
    }

    @Test(arguments: seeds)
    func `each point of a history is the total at its time`(seed: UInt64) throws {
        let ledger = try ListedLedger(seed: seed)
        let sku = SKU(unchecked: "sku-1")
        let first = try #require(ledger.journal.first).logTime.earlier(by: Milliseconds(1))
        for view in ledger.views {
            var request = view.request
            request.size = 100
            let points = try ledger.reader.all(
                LevelHistory(sku: sku, from: first, points: 40),
                request
            )
            #expect(points.count == 40 && points.first?.time == first)
            #expect(try points.last?.time == ledger.reader.header().ledger.logTime)
            for point in points {
                var total = StockTotal()
                for row in ledger.levels(ledger.pastLevels { $0.logTime <= point.time }, view)
                where row.item.sku == sku {
                    try total.add(row.level)
                }
                #expect(point.total == total)
            }
        }
    }

    @Test(arguments: seeds)
    func `orders match the ledger, with only the lines at the list's locations`(seed: UInt64) throws
    {
        let ledger = try ListedLedger(seed: seed)
        let orders = try ledger.contents.reservations.filter(\.isOrder)
            .map { (order: $0, rows: try ledger.rows(of: .reservation($0.id))) }
            .sorted { $0.rows.first.sequence < $1.rows.first.sequence }
        #expect(orders.contains { $0.order.isOpen } && orders.contains { !$0.order.isOpen })
        for view in ledger.views {
            func belongs(_ order: Reservation, by test: (ReservationLine) -> Bool) -> Bool {
                order.lines.contains { view.covers($0.location) && test($0) }
                    || order.routing?.pickUp.map(view.covers) == true
            }
            let expected = orders.filter { belongs($0.order) { _ in true } }
            let open = expected.filter { [.confirmed, .requested].contains($0.order.state) }
                .filter { belongs($0.order) { $0.outstanding > 0 } }
            let closed = Array(expected.filter { !$0.order.isOpen }.reversed())
            for (selection, expected) in [(OrderList.Selection.open, open), (.closed, closed)] {
                let rows = try ledger.all(OrderList(selection), view)
                #expect(rows.map(\.order) == expected.map(\.order))
                #expect(rows.map(\.times.created) == expected.map(\.rows.first.logTime))
                for row in rows {
                    #expect(
                        row.lines.map(\.units)
                            == row.order.lines.filter { view.covers($0.location) }
                    )
                    let number = Reference(unchecked: row.order.id.text)
                    #expect(try ledger.all(OrderList(.numbered(number)), view) == [row])
                }
            }
            for (order, _) in orders
            where !belongs(order, by: { _ in true }) {
                #expect(
                    try ledger.all(OrderList(.numbered(Reference(unchecked: order.id.text))), view)
                        .isEmpty
                )
            }
        }
    }

    @Test(arguments: seeds)
    func `transfers match the ledger`(seed: UInt64) throws {
        let ledger = try ListedLedger(seed: seed)
        let transfers = try ledger.contents.transfers.map {
            (transfer: $0, rows: try ledger.rows(of: .transfer($0.id)))
        }
        .sorted { $0.rows.first.sequence > $1.rows.first.sequence }
        #expect(
            transfers.contains { $0.transfer.isOpen } && transfers.contains { !$0.transfer.isOpen }
        )
        for view in ledger.views {
            let expected = transfers.filter {
                view.covers($0.transfer.from) || view.covers($0.transfer.to)
            }
            let all = try ledger.all(TransferList(.all), view)
            #expect(all.map(\.transfer) == expected.map(\.transfer))
            #expect(
                all.map(\.times)
                    == expected.map {
                        DocumentTimes(created: $0.rows.first.logTime, changed: $0.rows.last.logTime)
                    }
            )
            #expect(try ledger.all(TransferList(.open), view) == all.filter(\.transfer.isOpen))
            #expect(
                try ledger.all(TransferList(.closed), view) == all.filter { !$0.transfer.isOpen }
            )
            for (transfer, _) in transfers {
                #expect(
                    try ledger.all(TransferList(.all, id: transfer.id), view)
                        == all.filter { $0.transfer == transfer }
                )
            }
        }
    }

    @Test(arguments: seeds)
    func `locations and conflicts match the ledger`(seed: UInt64) throws {
        let ledger = try ListedLedger(seed: seed)
        #expect(!ledger.contents.conflicts.isEmpty && !ledger.contents.agents.isEmpty)
        for view in ledger.views {
            let conflicts = try ledger.all(ConflictList(), view)
            let expected = ledger.contents.conflicts.filter { view.covers($0.value.location) }
            #expect(
                conflicts.count == expected.count
                    && conflicts.allSatisfy { expected[$0.key] == $0.conflict }
            )
            #expect(Set(conflicts.map(\.key)).count == conflicts.count)
            let locations = ledger.contents.locations.sorted { $0.key < $1.key }.map(\.value).filter
            { view.covers($0.id) }
            let rows = try ledger.all(LocationList(), view)
            #expect(
                rows.map(\.site)
                    == locations.map { Site(location: $0, agent: ledger.contents.agents[$0.id]) }
            )
            #expect(
                rows.map(\.openConflicts)
                    == locations.map { place in expected.count { $0.value.location == place.id } }
            )
        }
    }

    @Test func `a random cursor is refused or continues within the caller's locations`() throws {
        let ledger = try ListedLedger(seed: 7)
        let own = LocationID(unchecked: "store-2")
        var random = SplitMix(seed: 1)
        func check<Query: ListQuery>(
            _ query: Query,
            numbers: Int = 1,
            _ locations: (Query.Row) -> [LocationID]
        ) throws {
            var hash = QueryFingerprint(kind: 6)
            hash.add(String(describing: query))
            hash.add("")
            var accepted = 0
            for _ in 0..<100 {
                let cursor = (0..<numbers).flatMap { _ in
                    let edges: [UInt64] = [
                        0, 5, 6, 300, 1 << 32, 3 << 32, 1 << 32 - 1, 1 << 63 - 1, .max,
                        random.next(),
                    ]
                    return withUnsafeBytes(of: edges[Int(random.next() % 10)].littleEndian) {
                        Array($0)
                    }
                }
                let token = PageToken(fingerprint: hash.value, cursor: cursor).text
                do throws(LedgerQueryError) {
                    let page = try ledger.reader.page(
                        of: query,
                        PageRequest(scope: [own], size: 5, token: token)
                    ).page
                    #expect(page.rows.allSatisfy { locations($0).contains(own) })
                    accepted += 1
                } catch {
                    #expect(error == PageToken.foreignToken)
                }
            }
            #expect(accepted > 0)
        }
        try check(LevelList(filter: .inStock)) { [$0.site.location.id] }
        try check(LevelList(text: "sku-")) { [$0.site.location.id] }
        try check(OfferList()) { [$0.offer.location] }
        try check(MovementList(), numbers: 2) { [$0.location] }
        try check(OrderList(.open)) { $0.lines.map(\.units.location) }
        try check(OrderList(.closed)) { $0.lines.map(\.units.location) }
        try check(TransferList(.all)) { [$0.transfer.from, $0.transfer.to] }
        try check(LocationList()) { [$0.site.location.id] }
        try check(ConflictList(), numbers: 4) { [$0.conflict.location] }
    }
}
