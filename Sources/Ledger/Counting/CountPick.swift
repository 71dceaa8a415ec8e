import Bytes

/// An item on a store's count list.
package struct CountPick: Equatable, Sendable {
    package let item: UInt32
    package let reason: CountReason

    package init(item: UInt32, reason: CountReason) { (self.item, self.reason) = (item, reason) }
}

extension CountReason {
    /// The rank of a sign that the ledger is wrong, or 0 for a reason that is just a chance.
    var urgency: Int {
        switch self {
        case .notFound: 3
        case .negative: 2
        case .soldAfterCount: 1
        case .random, .stoppedSelling, .lastUnits, .value: 0
        }
    }

    var isDoubt: Bool { urgency > 0 }
}

extension [CountCandidate] {
    /// Returns the items that remain to be counted on a list of `size` items, of which `done` are counted already.
    ///
    /// Doubts come first, then the random items, and then the others by their score. The lot is drawn among all
    /// candidates before any is chosen for a reason, which makes the random items a fair sample. It depends only on
    /// `seed` and the item, so all nodes draw the same items throughout the day.
    package func picks(size: Int, seed: UInt64, done: [CountPick] = []) -> [CountPick] {
        let counted = Set(done.map(\.item))
        // Three in twenty are drawn, and at least one.
        let lots = Swift.max(1, (3 * size + 10) / 20) - done.count { $0.reason == .random }
        let drawn = best(Swift.min(lots, size - done.count), except: counted) { candidate in
            var random = SplitMix64(seed: seed ^ UInt64(candidate.item) &* 0xD6E8_FEB8_6659_FD93)
            return (1, Double(random.next()))
        }
        let taken = counted.union(drawn.map(\.item))
        let chosen = best(size - done.count - drawn.count, except: taken) {
            ($0.reason.urgency, $0.score)
        }
        // A doubt that arose after today's count asks for another one, in the place that the item has already.
        let again = counted.isEmpty ? [] : filter { $0.reason.isDoubt && counted.contains($0.item) }
        let picks = (again + chosen).map { CountPick(item: $0.item, reason: $0.reason) }
        return picks.filter(\.reason.isDoubt).sorted { $0.reason.urgency > $1.reason.urgency }
            + drawn.map { CountPick(item: $0.item, reason: .random) }
            + picks.filter { !$0.reason.isDoubt }
    }

    /// Returns the candidates as they will be once these items are counted.
    package func afterCounting(_ picks: [CountPick]) -> Self {
        let counted = Set(picks.map(\.item))
        return map { candidate in
            var later = candidate
            if counted.contains(candidate.item) { (later.score, later.reason) = (0, .value) }
            return later
        }
    }

    /// Returns the `count` candidates with the highest rank, in one pass; those with the rank zero are left out.
    private func best(
        _ count: Int,
        except excluded: Set<UInt32>,
        by rank: (CountCandidate) -> (Int, Double)
    ) -> Self {
        guard count > 0 else { return [] }
        var best: [(rank: (Int, Double), candidate: CountCandidate)] = []
        for candidate in self {
            let rank = rank(candidate)
            guard rank > (best.count == count ? best[count - 1].rank : (0, 0)),
                !excluded.contains(candidate.item)
            else { continue }
            if best.count == count { best.removeLast() }
            best.insert((rank, candidate), at: best.firstIndex { $0.rank < rank } ?? best.count)
        }
        return best.map(\.candidate)
    }
}
