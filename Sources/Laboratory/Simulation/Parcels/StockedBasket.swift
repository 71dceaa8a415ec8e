import Ledger
import LedgerModel

/// A basket, and the random shelves of its items at each location.
struct StockedBasket {
    /// One shelf in this many is empty.
    private static let emptyOnceIn = 4

    /// The basket's lines, cut down to what the locations have together.
    let lines: [ItemLine]
    /// The units of each line's item at each location.
    let shelves: [[Quantity]]
    /// The number of locations that the ledger considers for a basket of this size.
    let routableLocations: Int

    /// Draws the shelves, or returns nil if all are empty.
    init?(_ wanted: [ItemLine], averages: [SKU: Quantity], locations: Int, seed: UInt64) {
        var chance = Chance(seed: seed)
        let routable = min(locations, LedgerLimits.placementLevelsMax / wanted.count)
        var (lines, columns) = ([ItemLine](), [[Quantity]]())
        for line in wanted {
            let most = 2 * Int(averages[line.sku] ?? 1) - 1
            let column = (0..<locations).map { _ in
                chance.once(in: Self.emptyOnceIn) ? 0 : Quantity(chance.number(in: 1...most))
            }
            let quantity = min(line.quantity, column.prefix(routable).reduce(0, +))
            guard quantity > 0 else { continue }
            lines.append(ItemLine(sku: line.sku, quantity: quantity))
            columns.append(column)
        }
        guard !lines.isEmpty else { return nil }
        self.lines = lines
        shelves = (0..<locations).map { location in columns.map { $0[location] } }
        routableLocations = routable
    }

    /// The size of the smallest set of locations that has the whole basket, found by trying every set.
    var fewestParcels: Int {
        var fewest = shelves.count
        for set in 1..<(1 << shelves.count) where set.nonzeroBitCount < fewest {
            let hasAll = lines.indices.allSatisfy { line in
                let units = shelves.indices.reduce(Quantity(0)) { sum, location in
                    set >> location & 1 == 1 ? sum + shelves[location][line] : sum
                }
                return units >= lines[line].quantity
            }
            if hasAll { fewest = set.nonzeroBitCount }
        }
        return fewest
    }

    /// Returns the number of locations that a hold uses, after checking that it takes the basket from the shelves.
    func parcels(of hold: Reservation) -> Int {
        for (index, line) in lines.enumerated() {
            let taken = shelves.indices.map { number in
                let location = ParcelChain.location(number)
                return hold.lines.filter { $0.sku == line.sku && $0.location == location }
                    .reduce(Quantity(0)) { $0 + $1.open }
            }
            precondition(taken.reduce(0, +) == line.quantity, "a hold must have the whole basket")
            precondition(
                zip(taken, shelves).allSatisfy { $0 <= $1[index] },
                "a hold must not take more than a shelf has"
            )
        }
        return Set(hold.lines.map(\.location)).count
    }
}
