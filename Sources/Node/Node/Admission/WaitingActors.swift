import Ledger

/// Whose submissions wait somewhere; one of several actors (nil) may be anybody's.
struct WaitingActors {
    private var counts: [Actor?: Int] = [:]

    func mayInclude(_ actor: Actor?) -> Bool {
        !counts.isEmpty && (actor == nil || counts[actor] != nil || counts[nil] != nil)
    }

    mutating func insert(_ actor: Actor?) { counts[actor, default: 0] += 1 }

    mutating func remove(_ actor: Actor?) {
        counts[actor] = counts[actor].flatMap { $0 > 1 ? $0 - 1 : nil }
    }
}
