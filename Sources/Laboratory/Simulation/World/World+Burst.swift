import Ledger
import Raft
import Replica

/// A set of holds that all expire at the same moment.
struct HoldBurst: Sendable {
    /// The time from the first hold until all expire, which is short enough for a run to wait for them.
    static let lasts = Span.milliseconds(1_900)

    /// The number of holds that are still to be requested.
    var missing: Int
    let endsAt: WorldTime
}

/// Simulates paced expiry, with a burst of more due holds than one entry may expire.
extension World {
    var isBurstBuilding: Bool { burst.map { $0.missing > 0 && now < $0.endsAt } ?? false }

    /// Requests a feature version with paced expiry, and repeats that until the version is committed.
    func raiseLevel() {
        guard stage == .breaking, let planned = plan.burst, !checks.committed.pacesExpiry
        else { return }
        schedule(.levelWanted, after: faults.chance.span(about: planned.raiseEvery))
        let change = MembershipChange.raise(level: planned.version.rawValue)
        trace.add(now, nil, .change(change))
        ask(.change(change, expecting: nil))
    }

    /// Returns the next hold of the burst for a client, which doesn't count towards the run's operations.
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

    /// Pauses all nodes briefly, so that the burst's holds are due together although their requests had different
    /// delays.
    func stallForBurst() {
        guard stage == .breaking else { return }
        let stall = Span.milliseconds(50)
        for node in nodes { pause(node, for: stall) }
        // Inject a fault during roughly the first few expiry ticks.
        let commit = 2 * plan.network.delay.upperBound + plan.disk.sync.upperBound
        schedule(.faultDuringBurst, after: stall + faults.chance.span(in: 0...2 * commit))
    }

    /// Delays a client until the burst expires, so that its requests fall between the expiry ticks, and returns true if
    /// it did.
    func waitsForBurst(_ number: Int) -> Bool {
        guard stage == .breaking, let burst, burst.missing == 0, now < burst.endsAt
        else { return false }
        let left = burst.endsAt.nanoseconds - now.nanoseconds
        let late = clientPool.chance.span(in: 0...Span.milliseconds(20))
        schedule(.nextOperation(client: number), after: left + late)
        return true
    }
}
