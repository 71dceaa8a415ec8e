import Bytes

/// Everything that happens to one store's shelves from outside, which is the same for every way of counting.
struct StoreYear: Sendable {
    struct Event: Sendable {
        enum Kind: UInt8 {
            case lookup
            case tillSale
            /// A sale at the till that is booked on the item's lookalike.
            case wrongScan
            case order
            /// One unit is stolen or broken.
            case loss
        }

        var time: Int64
        var item: Int32
        var quantity: Int16
        var kind: Kind
    }

    private static let lookupsPerLine = 10

    /// The events of each trading day, in the order of time.
    private(set) var days: [[Event]]
    /// The chance that a delivered unit isn't in the box.
    let shortDelivery: Double
    let seed: UInt64

    init(store: Int, of study: CountStudy, _ losses: UnseenLosses, seed: UInt64) {
        (shortDelivery, self.seed) = (losses.shortDelivery, seed)
        days = study.days.map { _ in [] }
        var random = SplitMix64(seed: seed)
        let lines = study.lines.filter { $0.store == store }
        // Rates are shares of what can be sold, and no customer gets more than a full shelf.
        func units(_ line: CountStudy.Line) -> Double {
            Double(min(line.quantity, study.shelves[line.item].full))
        }
        func value(_ weight: (CountStudy.Line) -> Double) -> Double {
            lines.reduce(0) { $0 + units($1) * study.items[$1.item].price * weight($1) }
        }
        func appeal(_ line: CountStudy.Line) -> Double { study.items[line.item].price.squareRoot() }
        func isConfusable(_ line: CountStudy.Line) -> Bool {
            !line.isOnline && study.shelves[line.item].lookalike != nil
        }
        let sales = value { _ in 1 }
        let theft = losses.theft * sales / max(value(appeal), .ulpOfOne)
        let wrongScan =
            losses.wrongVariant * sales / max(value { isConfusable($0) ? 1 : 0 }, .ulpOfOne)

        func add(_ kind: Event.Kind, of item: Int, on day: Int) {
            let time = Int64.random(in: study.days[day], using: &random)
            days[day].append(Event(time: time, item: Int32(item), quantity: 1, kind: kind))
        }
        for line in lines {
            let day = study.dayIndex(of: line.time)
            let isWrong = isConfusable(line) && random.happens(wrongScan)
            days[day].append(
                Event(
                    time: line.time,
                    item: Int32(line.item),
                    quantity: Int16(clamping: line.quantity),
                    kind: line.isOnline ? .order : isWrong ? .wrongScan : .tillSale
                )
            )
            for _ in 0..<Self.lookupsPerLine { add(.lookup, of: line.item, on: day) }
            for _ in 0..<random.times(theft * units(line) * appeal(line)) {
                add(.loss, of: line.item, on: day)
            }
        }

        let shelved = zip(study.items, study.shelves).reduce(0.0) {
            $0 + $1.0.price * Double($1.1.full) * Double(days.count - $1.1.firstDay)
        }
        let breakage = losses.breakage * sales / max(shelved, .ulpOfOne)
        for (item, shelf) in study.shelves.enumerated() {
            for day in shelf.firstDay..<days.count
            where random.happens(breakage * Double(shelf.full)) {
                add(.loss, of: item, on: day)
            }
        }
        for day in days.indices { days[day].sort { $0.time < $1.time } }
    }
}

extension SplitMix64 {
    mutating func happens(_ chance: Double) -> Bool {
        Double.random(in: 0..<1, using: &self) < chance
    }

    /// Returns one of the two whole numbers around `mean`, so that the results average `mean`.
    mutating func times(_ mean: Double) -> Int {
        Int(mean) + (happens(mean - mean.rounded(.down)) ? 1 : 0)
    }
}
