/// Chooses the fewest locations that together have the lines of an order.
///
/// Among sets of the same size, one of connected locations wins, and then the one that comes first in the order of the
/// candidates. The problem is a set cover, so the search has a budget. A greedy choice stands if that runs out.
package struct ParcelPlan {
    /// A location that may send a parcel.
    package struct Candidate {
        /// The units that the location can supply of each line.
        package var units: [Quantity]
        package var isConnected: Bool

        package init(units: [Quantity], isConnected: Bool) {
            self.units = units
            self.isConnected = isConnected
        }
    }

    /// The number of lines that the search may compare, which keeps it from stalling the node.
    private static let budgetMax = 200_000

    private let candidates: [Candidate]
    private var budget = budgetMax

    /// Returns the indices of the chosen candidates in ascending order; together they must have all that is `wanted`.
    package static func choose(_ wanted: [Quantity], from candidates: [Candidate]) -> [Int] {
        var plan = ParcelPlan(candidates: candidates)
        let all = candidates.indices.filter { plan.gain(of: $0, wanted) > 0 }
        let connected = all.filter { candidates[$0].isConnected }
        let offline = all.filter { !candidates[$0].isConnected }
        let greedy = plan.greedy(wanted, among: connected + offline)
        let pools = (offline.isEmpty ? [all] : [connected, all]).map {
            (indices: $0, most: plan.largestUnits(in: $0, lines: wanted.count))
        }
        for size in 0...greedy.count where plan.budget > 0 {
            for (pool, most) in pools {
                if let found = plan.search(wanted, size, pool[...], most) { return found }
            }
        }
        return greedy.sorted()
    }

    /// Returns the first set of `size` candidates that covers `wanted`, or nil if there is none or the budget is spent.
    private mutating func search(
        _ wanted: [Quantity],
        _ size: Int,
        _ pool: ArraySlice<Int>,
        _ most: [[Quantity]]
    ) -> [Int]? {
        guard wanted.contains(where: { $0 > 0 }) else { return [] }
        for slot in pool.indices {
            budget -= wanted.count
            guard budget > 0,
                wanted.indices.allSatisfy({ most[slot][$0] * Quantity(size) >= wanted[$0] })
            else { return nil }
            let left = rest(of: wanted, after: pool[slot])
            if left != wanted, let others = search(left, size - 1, pool[(slot + 1)...], most) {
                return [pool[slot]] + others
            }
        }
        return nil
    }

    /// Returns, for each slot of the pool, the most that any candidate from that slot on has of each line.
    private func largestUnits(in pool: [Int], lines: Int) -> [[Quantity]] {
        var most = [Quantity](repeating: 0, count: lines)
        return pool.reversed().map { index in
            most = zip(most, candidates[index].units).map { max($0, $1) }
            return most
        }.reversed()
    }

    /// Repeatedly takes the candidate that supplies the most, and then drops those that later ones made unnecessary.
    private func greedy(_ wanted: [Quantity], among pool: [Int]) -> [Int] {
        var (chosen, pool, left) = ([Int](), pool, wanted)
        while left.contains(where: { $0 > 0 }) {
            let gains = pool.map { gain(of: $0, left) }
            guard let best = gains.max().flatMap(gains.firstIndex(of:)), gains[best] > 0 else {
                preconditionFailure("the candidates must have all that is wanted")
            }
            left = rest(of: left, after: pool[best])
            chosen.append(pool.remove(at: best))
        }
        var surplus = wanted.indices.map { line in
            chosen.reduce(-wanted[line]) { $0 + candidates[$1].units[line] }
        }
        return chosen.filter { index in
            let without = zip(surplus, candidates[index].units).map { $0 - $1 }
            guard without.allSatisfy({ $0 >= 0 }) else { return true }
            surplus = without
            return false
        }
    }

    /// Returns the number of lines that a candidate supplies, in thousandths, so that grams don't outweigh pieces.
    private func gain(of index: Int, _ wanted: [Quantity]) -> Quantity {
        zip(wanted, candidates[index].units).reduce(0) { sum, line in
            let (wanted, units) = line
            return wanted > 0 ? sum + (min(units, wanted) * 1_000 + wanted - 1) / wanted : sum
        }
    }

    private func rest(of wanted: [Quantity], after index: Int) -> [Quantity] {
        zip(wanted, candidates[index].units).map { max(0, $0 - $1) }
    }
}
