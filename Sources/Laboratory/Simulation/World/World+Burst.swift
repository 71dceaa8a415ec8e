import Ledger
import Raft
import Replica

/// A set of holds that all expire at the same moment.
struct HoldBurst: Sendable {
    /// From the first hold to the end of all: short enough for a run to wait for them.
    static let lasts = Span.milliseconds(1_900)

    /// So many are still to be asked for.
    var missing: Int
    let endsAt: WorldTime
}

/// Worlds whose entries end holds by small portions, and have more to end than a portion.
extension World {
    var isBurstBuilding: Bool { burst.map { $0.missing > 0 && now < $0.endsAt } ?? false }

    /// The operator asks until the level is committed.
    func raiseLevel() {
        guard stage == .breaking, let every = plan.burst?.raiseEvery, !checks.committed.pacesExpiry
        else { return }
        schedule(.levelWanted, after: faults.chance.span(about: every))
        let change = MembershipChange.raise(level: FeatureVersion.pacedExpiry.rawValue)
        trace.add(now, nil, .change(change))
        ask(.change(change, expecting: nil))
    }

    /// The crowd's holds don't count among a run's operations.
    func burstIntent(of number: Int) -> ClientIntent? {
        guard let planned = plan.burst, clientPool.begun >= planned.after else { return nil }
        if burst == nil {
            burst = HoldBurst(missing: planned.holds, endsAt: after(HoldBurst.lasts))
            schedule(.burstExpires, after: HoldBurst.lasts)
        }
        guard let gathering = burst, isBurstBuilding else { return nil }
        burst?.missing -= 1
        let left = gathering.endsAt.nanoseconds - now.nanoseconds
        let hold = clientPool.source.hold(
            inBurst: gathering.missing,
            ttl: Milliseconds(left / Span.milliseconds(1) + 1),
            &clients[number],
            &clientPool.chance
        )
        return newIntent(hold, of: number)
    }

    /// Requests travel for different times, so holds are due together only if the nodes stand still a moment.
    func stallForBurst() {
        guard stage == .breaking else { return }
        let stall = Span.milliseconds(50)
        for node in nodes { pause(node, for: stall) }
        // Within about the first few ticks.
        let commit = 2 * plan.network.delay.upperBound + plan.disk.sync.upperBound
        schedule(.faultDuringBurst, after: stall + faults.chance.span(in: 0...2 * commit))
    }

    /// Clients come back as the holds run out, so that their requests fall among the ticks.
    func waitsForBurst(_ number: Int) -> Bool {
        guard stage == .breaking, let burst, burst.missing == 0, now < burst.endsAt
        else { return false }
        let left = burst.endsAt.nanoseconds - now.nanoseconds
        let late = clientPool.chance.span(in: 0...Span.milliseconds(20))
        schedule(.nextOperation(client: number), after: left + late)
        return true
    }
}
