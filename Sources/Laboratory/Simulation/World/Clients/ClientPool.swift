import Histories
import Ledger
import LedgerModel

/// The state that all simulated clients share: the work to do, and the history of their calls.
struct ClientPool: Sendable {
    let plan: SwarmPlan.ClientPlan
    let source: CommandSource
    /// The source of commands in a run whose clients send every kind.
    var generator: CommandGenerator?
    var chance: Chance
    var history = HistoryRecorder()

    /// The number of operations started during the fault phase.
    var begun = 0
    /// The number of clients with an operation in progress.
    var busy = 0
    /// The remaining commands that set up the catalogue and the stock, in reverse order.
    var opening: [Command]
    /// Whether the first client is still sending the opening commands alone, retrying each until it is answered.
    var isOpening: Bool
    /// The operations still to run after the faults: retries of unknown outcomes, and then the final reads.
    var pendingIntents: [ClientIntent] = []
    var unknown: [ClientIntent] = []
    /// The requests that were certainly not written.
    var notApplied: [RequestID] = []
    /// The node that gave the last answer, which clients prefer.
    var hint: Int?
    /// Whether the network between clients and nodes has stopped losing messages.
    var isCalm = false

    init(plan: SwarmPlan, chance: Chance) {
        self.plan = plan.clients
        self.chance = chance
        source = CommandSource(plan.clients)
        if plan.clients.sendsEverything {
            generator = CommandGenerator(
                skus: source.skus,
                places: source.places,
                chance: self.chance.fork()
            )
        }
        let units = Quantity(
            20 + 4 * (plan.burst?.holds ?? 0) / (source.skus.count * source.places.count)
        )
        opening = (generator?.opening(units: units) ?? source.opening(units: units)).reversed()
        isOpening = plan.opensWithoutFaults
    }

    /// Sends a reply to a client, unless the network loses it.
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
