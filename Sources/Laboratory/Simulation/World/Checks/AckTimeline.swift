import Ledger

/// Records, over time, the highest log position that has been acknowledged to any client.
struct AckTimeline: Sendable {
    private var steps: [(time: WorldTime, position: Position)] = []

    /// The highest position acknowledged so far.
    var highest: Position { steps.last?.position ?? Position(0) }

    /// Records an acknowledgement, whose time must not be earlier than the previous one's.
    mutating func acknowledge(_ position: Position, at time: WorldTime) {
        guard position > highest else { return }
        steps.append((time, position))
    }

    /// Returns the highest position that had been acknowledged before `time`.
    func highest(before time: WorldTime) -> Position {
        var low = 0
        var high = steps.count
        while low < high {
            let middle = (low + high) / 2
            if steps[middle].time < time { low = middle + 1 } else { high = middle }
        }
        return low > 0 ? steps[low - 1].position : Position(0)
    }
}
