import Bytes
import Counting

/// One store's real shelves, the ledger's numbers for them, and the counts that bring the two together.
struct CountedStore {
    private struct Level {
        /// The units that are really there, which no policy sees.
        var shelf: Int64 = 0
        var onHand: Int64 = 0
        /// The part of `onHand` that is off sale until a count, because an order wasn't found.
        var missing: Int64 = 0
        var delivery: (day: Int, units: Int64)?
        var unitsSold: Int64 = 0
        /// Nil until the store first gets the item.
        var evidence: LevelEvidence?

        var sellable: Int64 { onHand - missing }
        var stock: LevelEvidence.Stock { .init(onHand: Double(onHand), usable: Double(sellable)) }
    }

    /// The trading days that a delivery takes.
    private static let leadDays = 2

    private let study: CountStudy
    private let year: StoreYear
    private let policy: CountStudy.Policy
    private let countsPerDay: Int
    private let medianPrice: Double
    private var levels: [Level]
    private var now = LevelEvidence.Moment(time: 0, storeSales: 0)

    init(_ study: CountStudy, _ year: StoreYear, _ policy: CountStudy.Policy, countsPerDay: Int) {
        (self.study, self.year, self.policy) = (study, year, policy)
        self.countsPerDay = countsPerDay
        medianPrice = study.items.map(\.price).sorted()[study.items.count / 2]
        levels = study.items.map { _ in Level() }
    }

    mutating func play(_ day: Int, into result: inout CountStudy.Result) {
        // Staff count and unpack an hour before the first customer.
        now.time = study.days[day].lowerBound - 3_600
        for pick in picks(on: day) { count(pick, &result) }
        for item in levels.indices where study.shelves[item].firstDay <= day {
            refill(item, on: day, &result)
        }
        for event in year.days[day] {
            now.time = event.time
            play(event, &result)
        }
        for level in levels where isCarried(level) {
            result.records += 1
            if level.onHand != level.shelf { result.wrongRecords += 1 }
        }
    }

    private func isCarried(_ level: Level) -> Bool {
        level.evidence?.isCarried(at: now.time) == true
    }

    /// Unpacks the item's delivery, and orders a full shelf if the ledger shows half of one or less.
    private mutating func refill(_ item: Int, on day: Int, _ result: inout CountStudy.Result) {
        let full = study.shelves[item].full
        if levels[item].evidence == nil {
            levels[item].evidence = LevelEvidence(first: now.time)
            levels[item].delivery = (day, full)
        }
        if let (due, units) = levels[item].delivery, due <= day {
            // The same delivery is short under every policy.
            var random = SplitMix64(seed: year.seed << 40 ^ UInt64(item) << 16 ^ UInt64(day))
            let lacking = min(units, Int64(random.times(year.shortDelivery * Double(units))))
            levels[item].shelf += units - lacking
            levels[item].delivery = nil
            result.lostValue += Double(lacking) * study.items[item].price
            book(units, of: item, isSale: false)
        }
        if levels[item].delivery == nil, 2 * levels[item].sellable <= full {
            levels[item].delivery = (day + Self.leadDays, full - levels[item].sellable)
        }
    }

    private mutating func play(_ event: StoreYear.Event, _ result: inout CountStudy.Result) {
        let item = Int(event.item)
        let (shelf, sellable) = (levels[item].shelf, levels[item].sellable)
        if event.kind == .lookup || event.kind == .order {
            result.lookups += 1
            if (sellable > 0) != (shelf > 0) { result.wrongLookups += 1 }
        }
        let wanted = Int64(event.quantity)
        let ordered = event.kind == .order ? min(wanted, max(0, sellable)) : wanted
        let taken = min(ordered, shelf)
        guard event.kind != .lookup, ordered > 0 else { return }
        levels[item].shelf -= taken
        let value = Double(taken) * study.items[item].price
        if event.kind != .loss { result.soldValue += value }
        if event.kind == .loss || event.kind == .wrongScan { result.lostValue += value }
        switch event.kind {
        case .lookup, .loss: break
        case .tillSale: sell(taken, of: item)
        case .wrongScan:
            let other = study.shelves[item].lookalike ?? item
            sell(taken, of: levels[other].evidence == nil ? item : other)
        case .order:
            result.orders += 1
            sell(taken, of: item)
            guard taken < ordered else { return }
            result.ordersNotFound += 1
            // As in the ledger, a report of missing goods takes the level's other units off sale.
            levels[item].missing = levels[item].onHand
            levels[item].evidence?.suspect(.notFound)
            book(0, of: item, isSale: false)
        }
    }

    /// Books a sale; a till sells what is in the customer's hand, and such units stop counting as missing.
    private mutating func sell(_ units: Int64, of item: Int) {
        guard units > 0 else { return }
        let beyond = max(0, units - max(0, levels[item].sellable))
        levels[item].missing -= min(beyond, levels[item].missing)
        levels[item].unitsSold += units
        now.storeSales += 1
        book(-units, of: item, isSale: true)
    }

    private mutating func book(_ change: Int64, of item: Int, isSale: Bool) {
        levels[item].onHand += change
        let stock = levels[item].stock
        levels[item].evidence?.move(to: stock, isSale: isSale, at: now)
    }

    private mutating func count(_ pick: CountPick, _ result: inout CountStudy.Result) {
        let item = Int(pick.item)
        let (shelf, difference) = (levels[item].shelf, levels[item].shelf - levels[item].onHand)
        (levels[item].onHand, levels[item].missing) = (shelf, 0)
        let stock = levels[item].stock
        levels[item].evidence?.count(finding: stock, at: now)
        result.counts += 1
        guard pick.reason == .random else { return }
        result.randomCounts += 1
        if difference != 0 { result.wrongRandomCounts += 1 }
    }

    /// Chooses the morning's counts from what the ledger knows.
    private func picks(on day: Int) -> [CountPick] {
        switch policy {
        case .noCounts: return []
        case .rotation: return longestWaiting { _ in 1 }
        case .byValue: return longestWaiting { $0 }
        case .byRootOfValue: return longestWaiting { $0.squareRoot() }
        case .list:
            let carried = levels.indices.filter { isCarried(levels[$0]) }
            let candidates = carried.compactMap { item in
                levels[item].evidence.map {
                    CountCandidate(
                        item: UInt32(item),
                        $0,
                        price: study.items[item].price / medianPrice,
                        isOnline: true,
                        assortment: carried.count,
                        at: now
                    )
                }
            }
            return candidates.picks(size: countsPerDay, seed: year.seed << 32 | UInt64(day))
        }
    }

    /// Returns the items whose time since the last count is greatest, weighted by a function of their sales in money.
    private func longestWaiting(_ weight: (Double) -> Double) -> [CountPick] {
        var waits: [(wait: Double, item: Int)] = []
        for (item, level) in levels.enumerated() {
            guard let evidence = level.evidence, isCarried(level) else { continue }
            // An item's first four weeks say little about its sales, so they are spread over at least that time.
            let age = max(now.time - evidence.first, 28 * CountStudy.daySeconds)
            let sales = Double(level.unitsSold) * study.items[item].price / Double(age)
            let wait = Double(now.time - max(evidence.counted, evidence.first)) * weight(sales)
            waits.append((wait, item))
        }
        return waits.sorted { $0.wait > $1.wait }.prefix(countsPerDay)
            .map { CountPick(item: UInt32($0.item), reason: .value) }
    }
}
