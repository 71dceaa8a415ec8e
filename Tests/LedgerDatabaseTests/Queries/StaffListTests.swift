import TestSupport
import Testing

@testable import Ledger
@testable import LedgerDatabase
@testable import LedgerQueries

/// Tests that the lists for staff match a random ledger in memory, for any locations, page size and limit on work.
struct StaffListTests {
    /// A way of reading a list, with the locations that it must cover.
    private struct View {
        var request: PageRequest
        var limits: ListLimits

        func covers(_ location: LocationID) -> Bool {
            request.scope?.contains(location) ?? true && request.location ?? location == location
        }
    }

    /// Everything in the ledger, in the order of its keys.
    private struct Contents: LedgerVisitor {
        var items: [ItemKey: Item] = [:]
        var locations: [LocationKey: Location] = [:]
        var levels: [LevelKey: StockLevel] = [:]
        var offers: [LevelKey: Offer] = [:]
        var reservations: [Reservation] = []
        var transfers: [Transfer] = []
        var conflicts: [StoreRecordKey: Conflict] = [:]
        var agents: [LocationID: StoreAgent] = [:]

        mutating func visit(_ item: Item, key: ItemKey) { items[key] = item }
        mutating func visit(_ location: Location, key: LocationKey) { locations[key] = location }
        mutating func visit(_ level: StockLevel, key: LevelKey) { levels[key] = level }
        mutating func visit(_ offer: Offer, key: LevelKey) { offers[key] = offer }
        mutating func visit(_ reservation: Reservation) { reservations.append(reservation) }
        mutating func visit(_ sale: Sale) {}
        mutating func visit(_ transfer: Transfer) { transfers.append(transfer) }
        mutating func visit(_ row: JournalRow) {}
        mutating func visit(_ header: LedgerHeader) {}
        mutating func visit(_ record: StoreRecord, key: StoreRecordKey) {
            if case .conflict(let conflict) = record { conflicts[key] = conflict }
            if case .agent(let agent) = record { agents[agent.location] = agent }
        }
    }

    /// A random ledger, in SQLite and in memory.
    private struct Chain {
        let directory: TemporaryDirectory
        let reader: DatabaseReader
        let journal: [JournalRow]
        var contents = Contents()
        let views: [View]

        init(seed: UInt64) throws {
            directory = try TemporaryDirectory()
            var limits = DatabaseLimits()
            limits.indexSegmentRows = 300
            limits.levelSweepChanges = 200...200
            var twin = try Twin(directory.database(limits: limits))
            var history = StoreHistory(seed: seed)
            for entry in history.opening() { try twin.apply(entry) }
            // The history sets a retention period at a later step, which would hide old documents from the visitor.
            for step in 0..<670 {
                try twin.apply(history.next(twin.memory))
                if step.isMultiple(of: 40) { try twin.settle() }
            }
            try twin.settle()
            reader = try twin.file.openReader()
            journal = twin.memory.journal
            twin.memory.visit(&contents)
            let places = history.base.locations
            let tight = ListLimits(scanned: 2, decoded: 3)
            views = [
                View(request: PageRequest(size: 500), limits: ListLimits()),
                View(request: PageRequest(size: 7), limits: tight),
                View(request: PageRequest(location: places[1], size: 3), limits: ListLimits()),
                View(
                    request: PageRequest(
                        scope: [places[2], LocationID(unchecked: "planned"), places[0]],
                        size: 4
                    ),
                    limits: tight
                ),
                View(
                    request: PageRequest(scope: [places[0]], location: places[1], size: 9),
                    limits: tight
                ),
            ]
        }

        func all<Query: ListQuery>(_ query: Query, _ view: View) throws -> [Query.Row] {
            try reader.all(query, view.request, limits: view.limits)
        }

        /// Returns the levels that a view covers, sorted by key.
        func levels(_ levels: [LevelKey: StockLevel], _ view: View) -> [LevelList.Row] {
            levels.sorted { $0.key < $1.key }.compactMap { key, level in
                guard let item = contents.items[key.item],
                    let location = contents.locations[key.location],
                    view.covers(location.id)
                else { return nil }
                return LevelList.Row(
                    item: ItemLabel(
                        sku: item.sku,
                        title: item.title,
                        isArchived: item.state == .archived
                    ),
                    site: Site(location: location, agent: contents.agents[location.id]),
                    level: level
                )
            }
        }

        /// Replays the movements of the journal rows that are included.
        func pastLevels(where isIncluded: (JournalRow) -> Bool) -> [LevelKey: StockLevel] {
            let movements = journal.filter(isIncluded).flatMap(\.movements)
            return Dictionary(movements.map { ($0.key, $0.after) }) { $1 }
        }

        /// Returns the first and the last journal row that contain a document.
        func rows(of name: Document.Name) throws -> (first: JournalRow, last: JournalRow) {
            let rows = journal.filter { $0.carried?.name == name }
            return (try #require(rows.first), try #require(rows.last))
        }
    }

    private static let seeds: [UInt64] = [7, 21]

    private static func passes(_ row: LevelList.Row, _ filter: LevelFilter?) -> Bool {
        let level = row.level
        let units = level.onHand - level.reserved - level.unavailable
        let isSold = !row.item.isArchived && row.site.location.state != .closed
        return switch filter {
        case nil: true
        case .low: isSold && units > 0 && (units <= 5 || units <= level.safetyStock)
        case .soldOut: isSold && units <= 0
        case .negative: level.onHand < 0
        case .inStock: units > 0
        }
    }

    @Test(arguments: seeds)
    func `levels match the ledger, now and at a past position`(seed: UInt64) throws {
        let chain = try Chain(seed: seed)
        let sku = SKU(unchecked: "sku-2")
        let position = chain.journal[chain.journal.count / 2].position
        let past = chain.pastLevels { $0.position <= position }
        #expect(past != chain.contents.levels)
        for view in chain.views {
            for filter in [nil] + LevelFilter.allCases.map(Optional.some) {
                let expected = chain.levels(chain.contents.levels, view).filter {
                    Self.passes($0, filter)
                }
                #expect(try chain.all(LevelList(filter: filter), view) == expected)
                #expect(
                    try chain.all(LevelList(sku: sku, filter: filter), view)
                        == expected.filter { $0.item.sku == sku }
                )
                let found = try chain.all(LevelList(text: "sku-", filter: filter), view)
                #expect(found.count == expected.count && found.allSatisfy(expected.contains))
                var then = chain.levels(past, view).filter { Self.passes($0, filter) }
                for index in then.indices { then[index].site.agent = nil }
                #expect(
                    try chain.all(LevelList(filter: filter, moment: .position(position)), view)
                        == then
                )
            }
        }
    }

    @Test(arguments: seeds)
    func `products and offers match the ledger`(seed: UInt64) throws {
        let chain = try Chain(seed: seed)
        let items = chain.contents.items.sorted { $0.key < $1.key }.map(\.value)
        for view in chain.views {
            let levels = chain.levels(chain.contents.levels, view)
            for (active, archived) in [(true, true), (true, false), (false, true)] {
                for sort in [nil, ItemSearch.Sort.newest] {
                    var search = ItemSearch(includesArchived: archived)
                    (search.includesActive, search.sort) = (active, sort)
                    let rows = try chain.all(ProductList(search: search), view)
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
            let offers = chain.contents.offers.sorted { $0.key < $1.key }.map(\.value).filter {
                view.covers($0.location)
            }
            #expect(try chain.all(OfferList(), view).map(\.offer) == offers)
            #expect(
                try chain.all(OfferList(sku: items[1].sku), view).map(\.offer)
                    == offers.filter { $0.sku == items[1].sku }
            )
        }
        #expect(!chain.contents.offers.isEmpty)
    }

    @Test(arguments: seeds)
    func `movements match the journal`(seed: UInt64) throws {
        let chain = try Chain(seed: seed)
        var narrow = MovementList()
        narrow.from = chain.journal[100].logTime
        narrow.until = chain.journal[600].logTime
        narrow.changesOnHand = true
        var sales = MovementList(sku: SKU(unchecked: "sku-1"))
        sales.kind = .sell
        for query in [MovementList(), narrow, sales] {
            for view in chain.views {
                var expected: [(sequence: UInt64, movement: Movement)] = []
                for row in chain.journal.reversed() where query.kind ?? row.kind == row.kind {
                    guard query.from.map({ row.logTime >= $0 }) ?? true,
                        query.until.map({ row.logTime < $0 }) ?? true
                    else { continue }
                    for movement in row.movements where !query.changesOnHand || movement.onHand != 0
                    {
                        let location = try #require(chain.contents.locations[movement.key.location])
                        let sku = chain.contents.items[movement.key.item]?.sku
                        if view.covers(location.id), query.sku ?? sku == sku {
                            expected.append((row.sequence, movement))
                        }
                    }
                }
                let rows = try chain.all(query, view)
                #expect(rows.map(\.cause.sequence) == expected.map(\.sequence))
                #expect(rows.map(\.movement) == expected.map(\.movement))
                if view.request.scope == nil { #expect(!expected.isEmpty) }
            }
        }
    }

    @Test(arguments: seeds)
    func `each point of a history is the total at its time`(seed: UInt64) throws {
        let chain = try Chain(seed: seed)
        let sku = SKU(unchecked: "sku-1")
        let first = try #require(chain.journal.first).logTime.earlier(by: Milliseconds(1))
        for view in chain.views {
            var request = view.request
            request.size = 100
            let points = try chain.reader.all(
                LevelHistory(sku: sku, from: first, points: 40),
                request
            )
            #expect(points.count == 40 && points.first?.time == first)
            #expect(try points.last?.time == chain.reader.header().ledger.logTime)
            for point in points {
                var total = StockTotal()
                for row in chain.levels(chain.pastLevels { $0.logTime <= point.time }, view)
                where row.item.sku == sku {
                    total.add(row.level)
                }
                #expect(point.total == total)
            }
        }
    }

    @Test(arguments: seeds)
    func `orders match the ledger, with only the lines at the list's locations`(seed: UInt64) throws
    {
        let chain = try Chain(seed: seed)
        let orders = try chain.contents.reservations.filter(\.isOrder)
            .map { (order: $0, rows: try chain.rows(of: .reservation($0.id))) }
            .sorted { $0.rows.first.sequence < $1.rows.first.sequence }
        #expect(orders.contains { $0.order.isOpen } && orders.contains { !$0.order.isOpen })
        for view in chain.views {
            let expected = orders.filter { $0.order.lines.contains { view.covers($0.location) } }
            let open = expected.filter { $0.order.state == .confirmed }
                .filter { $0.order.lines.contains { view.covers($0.location) && $0.open > 0 } }
            let closed = Array(expected.filter { !$0.order.isOpen }.reversed())
            for (selection, expected) in [(OrderList.Selection.open, open), (.closed, closed)] {
                let rows = try chain.all(OrderList(selection), view)
                #expect(rows.map(\.order) == expected.map(\.order))
                #expect(rows.map(\.times.created) == expected.map(\.rows.first.logTime))
                for row in rows {
                    #expect(
                        row.lines.map(\.units)
                            == row.order.lines.filter { view.covers($0.location) }
                    )
                    let number = Reference(unchecked: row.order.id.text)
                    #expect(try chain.all(OrderList(.numbered(number)), view) == [row])
                }
            }
            for (order, _) in orders
            where !order.lines.contains(where: { view.covers($0.location) }) {
                #expect(
                    try chain.all(OrderList(.numbered(Reference(unchecked: order.id.text))), view)
                        .isEmpty
                )
            }
        }
    }

    @Test(arguments: seeds)
    func `transfers match the ledger`(seed: UInt64) throws {
        let chain = try Chain(seed: seed)
        let transfers = try chain.contents.transfers.map {
            (transfer: $0, rows: try chain.rows(of: .transfer($0.id)))
        }
        .sorted { $0.rows.first.sequence > $1.rows.first.sequence }
        #expect(
            transfers.contains { $0.transfer.isOpen } && transfers.contains { !$0.transfer.isOpen }
        )
        for view in chain.views {
            let expected = transfers.filter {
                view.covers($0.transfer.from) || view.covers($0.transfer.to)
            }
            let all = try chain.all(TransferList(.all), view)
            #expect(all.map(\.transfer) == expected.map(\.transfer))
            #expect(
                all.map(\.times)
                    == expected.map {
                        DocumentTimes(created: $0.rows.first.logTime, changed: $0.rows.last.logTime)
                    }
            )
            #expect(try chain.all(TransferList(.open), view) == all.filter(\.transfer.isOpen))
            #expect(
                try chain.all(TransferList(.closed), view) == all.filter { !$0.transfer.isOpen }
            )
            for (transfer, _) in transfers {
                #expect(
                    try chain.all(TransferList(.all, id: transfer.id), view)
                        == all.filter { $0.transfer == transfer }
                )
            }
        }
    }

    @Test(arguments: seeds)
    func `locations and conflicts match the ledger`(seed: UInt64) throws {
        let chain = try Chain(seed: seed)
        #expect(!chain.contents.conflicts.isEmpty && !chain.contents.agents.isEmpty)
        for view in chain.views {
            let conflicts = try chain.all(ConflictList(), view)
            let expected = chain.contents.conflicts.filter { view.covers($0.value.location) }
            #expect(
                conflicts.count == expected.count
                    && conflicts.allSatisfy { expected[$0.key] == $0.conflict }
            )
            #expect(Set(conflicts.map(\.key)).count == conflicts.count)
            let locations = chain.contents.locations.sorted { $0.key < $1.key }.map(\.value).filter
            { view.covers($0.id) }
            let rows = try chain.all(LocationList(), view)
            #expect(
                rows.map(\.site)
                    == locations.map { Site(location: $0, agent: chain.contents.agents[$0.id]) }
            )
            #expect(
                rows.map(\.openConflicts)
                    == locations.map { place in expected.count { $0.value.location == place.id } }
            )
        }
    }

    @Test func `a random cursor is refused or continues within the caller's locations`() throws {
        let chain = try Chain(seed: 7)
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
                    let page = try chain.reader.page(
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
