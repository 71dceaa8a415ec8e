import Histories
import Ledger

/// The state that all simulated clients share: the work to do, and the history of their calls.
struct ClientPool: Sendable {
    let plan: SwarmPlan.ClientPlan
    let source: CommandSource
    var chance: Chance
    var history = HistoryRecorder()

    /// Operations begun under faults.
    var begun = 0
    /// Clients that are waiting for something.
    var busy = 0
    /// Commands that come first, in this order.
    var opening: [Command]
    /// The first client asks for them alone, and until each is answered.
    var isOpening: Bool
    /// Wishes whose outcome is unknown, and later whatever is asked after the faults.
    var pendingIntents: [ClientIntent] = []
    var unknown: [ClientIntent] = []
    /// What was surely not written.
    var notApplied: [RequestID] = []
    /// Where the last answer came from.
    var hint: Int?
    /// A network that loses nothing between clients and nodes.
    var isCalm = false

    init(plan: SwarmPlan, chance: Chance) {
        self.plan = plan.clients
        self.chance = chance
        source = CommandSource(plan.clients)
        opening = source.opening(burst: plan.burst?.holds ?? 0).reversed()
        isOpening = plan.opensWithoutFaults
    }

    /// Sends a reply back to a client, if the connection allows.
    mutating func reply(
        _ reply: ClientReply,
        to attempt: Attempt,
        at now: WorldTime,
        _ queue: inout EventQueue
    ) {
        guard isCalm || !chance.permille(plan.lossPermille) else { return }
        queue.schedule(.reply(attempt, reply), at: now.advanced(by: delay()))
    }

    mutating func delay() -> Nanoseconds {
        chance.span(in: Span.microseconds(20)...Span.microseconds(500))
    }
}
