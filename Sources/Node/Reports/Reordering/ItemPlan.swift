import Ledger
import LedgerAPI
import Reordering

/// The shelves of one item across the chain, with the refills that they need.
struct ItemPlan {
    private struct Level {
        let place: Int
        let facts: LevelFacts
        let forecast: Forecast?
        let suggested: StockBounds?
        var overdue: Quantity = 0
        var distant: Quantity = 0
    }

    private let item: Item
    private let source: Supply.Source?
    private let places: [LevelFactsReader.Place]
    private let leadDays: Int64
    private var levels: [Level] = []
    private var shelves: [Shelf] = []
    private var refills: [Int: [Refill]] = [:]

    /// Plans an item, given its facts at each index of `places`.
    init(
        _ item: Item,
        key: ItemKey,
        _ places: [LevelFactsReader.Place],
        _ supply: Supply,
        _ goal: ReorderGoal,
        facts factsAt: (Int) -> LevelFacts
    ) {
        (self.item, self.places, source) = (item, places, supply.sources[key])
        leadDays = source.map { Int64($0.supplier.leadDays) } ?? Supply.leadDaysDefault
        let unit = item.measure.one
        for place in places.indices {
            let facts = factsAt(place)
            guard facts.exists else { continue }
            let isWarehouse = places[place].location.kind == .warehouse
            let isActive = places[place].location.state == .active
            var forecast = isActive ? facts.history.forecast : nil
            // A warehouse that sells nothing itself may still have to supply stores.
            if isWarehouse, forecast?.dailyDemand == 0 { forecast = nil }
            let suggested = forecast?.bounds(leadDays: leadDays, goal, unit: unit)
            var shelf = Shelf(
                sellable: facts.sellable,
                bounds: isActive ? facts.stored ?? suggested : nil
            )
            shelf.incoming = facts.incoming
            // A draining location gives all that it has, like a warehouse without a minimum.
            shelf.isWarehouse = isWarehouse || !isActive
            let plans = supply.plans(for: item, at: places[place].location.id)
            (shelf.draftedIn, shelf.draftedOut) = (plans.draftedIn, plans.draftedOut)
            var level = Level(place: place, facts: facts, forecast: forecast, suggested: suggested)
            for order in plans.orders {
                let days = order.due - places[place].today
                switch OrderTiming(dueIn: days, isPlaced: order.isPlaced, leadDays: leadDays) {
                case .timely: break
                case .overdue: level.overdue += order.quantity
                case .distant: level.distant += order.quantity
                }
            }
            shelf.doubtful = level.overdue + level.distant
            shelves.append(shelf)
            levels.append(level)
        }
        refills = shelves.refills(packSize: source?.item.packSize ?? 1)
    }

    /// Returns the shelves that pass a filter, each with the key of its location.
    func shelves(passing filter: ReorderSuggestion.Filter) -> [(index: Int, at: LocationKey)] {
        let none = StockBounds(minimum: 0, maximum: 0)
        let indices = levels.indices.filter { index in
            switch filter {
            case .needed: refills[index] != nil
            case .changed:
                levels[index].suggested.map { $0 != levels[index].facts.stored ?? none } == true
            case .all: true
            }
        }
        return indices.map { ($0, places[levels[$0].place].key) }
    }

    func suggestion(for index: Int) -> ReorderSuggestion {
        let (level, shelf) = (levels[index], shelves[index])
        var row = ReorderSuggestion(
            sku: item.sku,
            title: item.displayName,
            measure: item.measure,
            location: location(of: index).id
        )
        (row.sellable, row.incoming) = (shelf.sellable, shelf.incoming)
        row.drafted = shelf.draftedIn - shelf.draftedOut
        (row.overdue, row.distant) = (level.overdue, level.distant)
        row.stored = level.facts.stored.map { .init(minimum: $0.minimum, maximum: $0.maximum) }
        row.suggested = level.suggested.map { .init(minimum: $0.minimum, maximum: $0.maximum) }
        if let forecast = level.forecast {
            (row.sold, row.daysInStock) = (forecast.sold, Int64(forecast.daysInStock.rounded()))
            row.forecastDays = Int64(forecast.days.rounded())
        }
        row.leadDays = leadDays
        (row.supplier, row.packSize) = (source?.supplier.id, source?.item.packSize ?? 1)
        var steps: [String] = []
        for refill in refills[index] ?? [] {
            let quantity = item.measure.label(refill.quantity)
            switch refill.source {
            case .transfer(let donor):
                let from = location(of: donor)
                row.transfers.append(.init(from: from.id, quantity: refill.quantity))
                steps.append(
                    "transfer \(quantity) from \(from.name.isEmpty ? from.id.text : from.name)"
                )
            case .purchase:
                row.purchase = refill.quantity
                let seller = source.map { "from \($0.supplier.name)" } ?? "once it has a supplier"
                steps.append("buy \(quantity) \(seller)")
            }
        }
        row.reason = row.sentence(ending: steps)
        return row
    }

    private func location(of index: Int) -> Location { places[levels[index].place].location }
}

extension ReorderSuggestion {
    /// Explains the steps, or else the suggested bounds; office/reorder.js says the same in the reader's language.
    fileprivate func sentence(ending steps: [String]) -> String {
        func days(_ count: Int64) -> String { count == 1 ? "1 day" : "\(count) days" }
        let caution =
            forecastDays > daysInStock
            ? ", counted as \(days(forecastDays)) because so few sales say little," : ""
        let basis = """
            \(measure.label(sold)) sold in \(days(daysInStock)) with stock\(caution) and a lead time of \
            \(days(leadDays))
            """
        guard !steps.isEmpty, let bounds = stored ?? suggested else {
            guard let suggested else { return "There are too few sales to suggest a minimum." }
            return """
                With \(basis), the minimum should be \(measure.label(suggested.minimum)) and the maximum \
                \(measure.label(suggested.maximum)).
                """
        }
        let planned = incoming + drafted - overdue - distant
        let stock =
            "\(measure.label(sellable)) for sale"
            + (planned == 0 ? "" : " and \(measure.label(abs(planned)))")
            + (planned == 0 ? "" : planned > 0 ? " coming" : " to ship")
        let minimum =
            stored == nil
            ? "suggested minimum of \(measure.label(bounds.minimum)) (\(basis))"
            : "minimum of \(measure.label(bounds.minimum))"
        let doubts = [(overdue, "overdue"), (distant, "not due soon")].filter { $0.0 > 0 }
            .map { "\(measure.label($0.0)) \($0.1)" }
        let uncounted =
            doubts.isEmpty
            ? "" : " Not counted from purchase orders: \(doubts.joined(separator: " and "))."
        return
            "With \(stock), stock has reached the \(minimum), so \(steps.joined(separator: " and "))."
            + uncounted
    }
}
